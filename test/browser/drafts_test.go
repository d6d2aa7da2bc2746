package browser

import (
	"fmt"
	"testing"
)

const editor = ".cm-content"

func typeDraft(tab *Tab, text string) {
	tab.t.Helper()
	tab.Click(editor)
	tab.Type(text)
	tab.WaitText(editor, text)
}

func expectNoDraft(t *testing.T, tab *Tab, text string) {
	t.Helper()
	tab.WaitText(editor, "hello")
	expectEval(t, tab, fmt.Sprintf(`(document.body.textContent + JSON.stringify([sessionStorage, localStorage])).includes(%q)`, text), false)
}

// expectDraftsBelongToTheirUser begins on the login page, and ends there.
func (s *site) expectDraftsBelongToTheirUser(t *testing.T, tab *Tab) {
	dora, bob := s.token("dora", "--role", "admin"), s.token("bob", "--role", "admin")
	enterToken(tab, dora)
	tab.ClickText("nav a", "Apply")
	typeDraft(tab, "# by dora")
	tab.ClearCookies() // as when the session expires
	s.rota("logout", "--all")
	tab.WaitText(".notice", "Your session has ended")
	enterToken(tab, dora)
	tab.WaitText(editor, "# by dora")

	s.rota("logout", "--all")
	tab.WaitText(".notice", "Your session has ended")
	enterToken(tab, bob)
	expectNoDraft(t, tab, "by dora")

	typeDraft(tab, "# by bob")
	other := s.browser.NewTab(t)
	other.Open(s.base + "/ui/apply")
	typeDraft(other, "# by bob")
	signOut(tab)
	other.WaitText(".notice", "Your session has ended")
	enterToken(tab, bob)
	tab.ClickText("nav a", "Apply")
	expectNoDraft(t, tab, "by bob")
	other.Open(s.base + "/ui/apply")
	expectNoDraft(t, other, "by bob")
	other.Close()
	signOut(tab)
	tab.WaitText(".notice", "You are signed out")
}
