package browser

import (
	"sync"

	"github.com/chromedp/cdproto/fetch"
)

// loginBox stands in for the box in which the browser asks for a password. The browser keeps an answer
// that the server accepts, for all its tabs and workers.
type loginBox struct {
	mu         sync.Mutex
	password   string
	challenges int
	// answered is the last request that was given the password.
	answered fetch.RequestID
}

// answer cancels without a password, and if the server has just refused it.
func (l *loginBox) answer(id fetch.RequestID) *fetch.AuthChallengeResponse {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.challenges++
	if l.password == "" || l.answered == id {
		return &fetch.AuthChallengeResponse{Response: fetch.AuthChallengeResponseResponseCancelAuth}
	}
	l.answered = id
	return &fetch.AuthChallengeResponse{Response: fetch.AuthChallengeResponseResponseProvideCredentials, Username: "test", Password: l.password}
}

// Login sets the password with which the tab answers HTTP Basic challenges from now on. Without one it cancels
// them, as it does the second challenge of a request.
func (tab *Tab) Login(password string) {
	tab.login.mu.Lock()
	defer tab.login.mu.Unlock()
	tab.login.password = password
}

// Challenges returns how often the browser has asked for a password in this tab.
func (tab *Tab) Challenges() int {
	tab.login.mu.Lock()
	defer tab.login.mu.Unlock()
	return tab.login.challenges
}
