package access

import "testing"

func TestLoginAddress(t *testing.T) {
	for given, want := range map[string]string{
		"https://h/ui":                        "https://h",
		"https://h/rota/ui/jobs/web/ui?ns=a":  "https://h/rota",
		"https://h:7700/login?next=ui%2Fjobs": "https://h:7700",
		"https://ui/uild":                     "https://ui/uild",
		"":                                    "",
		"h":                                   "https://h:7700",
		"h:8443/rota":                         "https://h:8443/rota",
		"h/rota/ui/runs?state=failed,running": "https://h/rota",
		"h/ui/":                               "https://h",
		"http://a:1/, b":                      "https://a:1,https://b:7700",
		"_rota._tcp.example.com":              "https://_rota._tcp.example.com",
		"ftp://h":                             "ftp://h",
		"https://ui":                          "https://ui",
	} {
		if got := loginAddress(given); got != want {
			t.Errorf("%s: got %s, want %s", given, got, want)
		}
	}
}
