package app

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/user"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// TokenVariable names the environment variable with the token that the commands show.
const TokenVariable = "ROTA_TOKEN"

// credential returns the token from the environment, the credential of the context, or the key file if this user may
// read it, in that order. A token names the key of its cluster, so that a token of
// another cluster is refused here, and never sent.
func (a *App) credential() (api.Credential, error) {
	c := api.Credential{Token: cmp.Or(os.Getenv(TokenVariable), a.used.Token), User: LocalUser()}
	var err error
	c.Roots, err = LoadRoots(cmp.Or(os.Getenv(CAVariable), a.used.CAFile))
	if err != nil || c.Token != "" {
		return c, err
	}
	_, named := clusterkey.Path(a.used.KeyFile)
	c.Keys, err = clusterkey.Load(a.used.KeyFile)
	if errors.Is(err, fs.ErrPermission) && !named {
		err = nil // the file is for others; an open cluster wants none
	}
	return c, err
}

// tokenSource says where the token is from.
func (a *App) tokenSource() string {
	if os.Getenv(TokenVariable) != "" {
		return "$" + TokenVariable
	}
	return "the token of context " + a.used.name
}

// LocalUser is who asks, as far as this machine knows: "ann@ops1".
func LocalUser() string {
	name := fmt.Sprint(os.Getuid())
	if u, err := user.Current(); err == nil {
		name = u.Username
	}
	if person := os.Getenv("SUDO_USER"); person != "" && os.Getuid() == 0 {
		name = person
	}
	if host, err := os.Hostname(); err == nil {
		name += "@" + host
	}
	return strings.ToValidUTF8(name[:min(len(name), model.MaxStatusBy)], "")
}

// LoadRoots reads a file of certificate authorities. Without a path it returns nil, which means the system's.
func LoadRoots(path string) (*x509.CertPool, error) {
	if path == "" {
		return nil, nil
	}
	roots, err := api.LoadRoots(path)
	if err != nil {
		return nil, fmt.Errorf("reading the certificate authority of --ca-file, $%s or the context: %w", CAVariable, err)
	}
	return roots, nil
}

// CAVariable names the environment variable with the file of certificate authorities.
const CAVariable = "ROTA_CA_FILE"

// ReadHidden reads at most limit bytes of standard input. On a terminal it prompts for one line instead, which is not
// echoed. It restores the terminal even if the command is interrupted.
func ReadHidden(cmd *cobra.Command, prompt string, limit int64) ([]byte, error) {
	f, ok := cmd.InOrStdin().(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return io.ReadAll(io.LimitReader(cmd.InOrStdin(), limit))
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "%s: ", render.Clean(prompt))
	defer fmt.Fprintln(cmd.ErrOrStderr())
	fd := int(f.Fd())
	state, err := term.GetState(fd)
	if err != nil {
		return nil, err
	}
	defer context.AfterFunc(cmd.Context(), func() { _ = term.Restore(fd, state) })() // nothing more can be done
	return term.ReadPassword(fd)
}
