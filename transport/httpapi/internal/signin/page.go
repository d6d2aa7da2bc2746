package signin

import (
	_ "embed"
	"html/template"
	"net/http"
	"net/url"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS string
)

var pageTemplate = sync.OnceValues(func() (*template.Template, error) { return template.New("login").Parse(pageHTML) })

// page is the content of the login page, which needs no scripts and loads no other files.
type page struct {
	Next, Notice, Error string
	// Person, Code and Loopback are set on the page that ends the sign-in of "rota login".
	Person, Code, Loopback string

	// sendPage sets the remaining fields.
	Text                  *texts
	Style                 template.CSS
	Root                  string
	Provider, ProviderURL string
}

func (a *API) sendPage(w http.ResponseWriter, r *http.Request, status int, content page) error {
	content.Text, content.Root, content.Style = textsFor(r), respond.Root(r), template.CSS(pageCSS) //nolint:gosec // the style is embedded
	if a.Provider != nil {
		content.Provider = a.Provider.Name()
		content.ProviderURL = a.Provider.StartURL() + "?" + url.Values{"next": {content.Next}}.Encode()
	}
	w.Header().Set("Referrer-Policy", "same-origin")
	return respond.HTML(w, status, pageTemplate, content, pageCSS, "'self'")
}

// texts are the messages of the page in one language.
type texts struct {
	Language, Title, Token, TokenHelp, Submit, WithProvider, Or, Failed string
	CLITitle, CLIWarning, CLIContinue, CLIPaste, CLIStop                string
	// Notices are selected by the parameter notice.
	Notices map[string]string
	// Reasons are selected by the reason or the code of an error. English uses the messages of the errors instead.
	Reasons map[string]string
}

// textsFor returns the messages in the browser's first language.
func textsFor(r *http.Request) *texts {
	if decode.AcceptedLanguage(r) == model.LanguageChinese {
		return &chinese
	}
	return &english
}

var english = texts{
	Language: "en", Title: "Sign in to rota", Token: "Token", Submit: "Sign in", WithProvider: "Sign in with %s", Or: "or", Failed: "Sign-in failed:",
	TokenHelp:   "An admin creates a token with “rota token create”.",
	CLITitle:    "Sign in on the command line",
	CLIWarning:  "Continue only if you have just run “rota login” yourself. The command will act as:",
	CLIContinue: "Continue",
	CLIPaste:    "Paste this code into the terminal. Do not give it to anyone else.",
	CLIStop:     "If “rota login” is still waiting, press Ctrl-C in its terminal.",
	Notices: map[string]string{
		"ended":       "Your session has ended. Sign in again.",
		"signed-out":  "You are signed out.",
		"unconfirmed": "This browser is signed out, but the cluster could not record it. A copy of the session would stay valid until it expires.",
	},
}

var chinese = texts{
	Language: "zh-Hans", Title: "登录 rota", Token: "令牌", Submit: "登录", WithProvider: "使用 %s 登录", Or: "或", Failed: "登录失败：",
	Reasons:     chineseReasons,
	TokenHelp:   "管理员可用“rota token create”创建令牌。",
	CLITitle:    "登录命令行",
	CLIWarning:  "仅当你刚刚亲自运行了“rota login”时才继续。该命令将使用以下身份：",
	CLIContinue: "继续",
	CLIPaste:    "请将此代码粘贴到终端，不要交给他人。",
	CLIStop:     "如果“rota login”仍在等待，请在其终端中按 Ctrl-C。",
	Notices: map[string]string{
		"ended":       "会话已结束，请重新登录。",
		"signed-out":  "你已退出登录。",
		"unconfirmed": "此浏览器已退出登录，但集群未能记录。会话的副本在过期前仍然有效。",
	},
}
