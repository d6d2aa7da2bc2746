package respond

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
)

// HTML sends a page without scripts. The browser applies only the given inline style, and sends forms only to
// formAction, which is a source of a Content-Security-Policy. After an error, nothing has been sent.
func HTML(w http.ResponseWriter, status int, page func() (*template.Template, error), content any, style, formAction string) error {
	var body bytes.Buffer
	tmpl, err := page()
	if err == nil {
		err = tmpl.Execute(&body, content)
	}
	if err != nil {
		return fmt.Errorf("rendering the page: %w", err)
	}
	h, sum := w.Header(), sha256.Sum256([]byte(style))
	h.Set("Content-Security-Policy", "default-src 'none'; style-src 'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+
		"'; base-uri 'none'; form-action "+formAction+"; frame-ancestors 'none'")
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_, _ = w.Write(body.Bytes()) // the client is gone if this fails
	return nil
}
