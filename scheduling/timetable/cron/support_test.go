package cron

// Hashed reports whether the expression contains H or ~, in which case its times depend on the name that was passed to
// ParseFor.
func (e Expr) Hashed() bool { return e.hashed }
