package doctor

import (
	"context"
	"errors"
	"io/fs"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxProviderError bounds an error that may quote the provider's response.
const maxProviderError = 300

// checkOIDC reads the files that the oidc block names, and contacts the provider. An unreachable provider is only a
// warning, because jobs and tokens do not depend on it.
func checkOIDC(ctx context.Context, m *machine) []Finding {
	if m.cfg.OIDC == nil {
		return []Finding{ok("none: this node has no oidc block")}
	}
	signIn, err := m.cfg.SignIn()
	provider := signIn.OIDC
	if errors.Is(err, fs.ErrPermission) && !m.root {
		return []Finding{skip("run this as root: %s", reason(err))}
	}
	if err != nil {
		return []Finding{fail("correct the oidc block in "+m.file, "%s", reason(err))}
	}
	if err := provider.Check(ctx); err != nil {
		return []Finding{warn("check issuer and ca_file in "+m.file+", and that this machine can reach the provider",
			"nobody can sign in with the provider: %s", model.ClipWhole(err.Error(), maxProviderError))}
	}
	return []Finding{ok("the provider at %s is reachable; the client ID and secret are not checked until someone signs in", provider.Issuer)}
}
