package xxljob

import "strings"

// WithoutWrappers removes the exceptions in which Java's reflection wraps a handler's exception from the start of a stack
// trace, so that the first line names the cause. It returns any other message unchanged.
func WithoutWrappers(message string) string {
	for {
		first, _, _ := strings.Cut(message, "\n")
		name := strings.TrimPrefix(strings.TrimSpace(first), "java.lang.reflect.")
		isWrapper := name == "InvocationTargetException" || name == "UndeclaredThrowableException"
		_, cause, found := strings.Cut(message, "\nCaused by: ")
		if !isWrapper || !found {
			return message
		}
		message = cause
	}
}
