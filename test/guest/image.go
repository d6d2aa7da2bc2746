package guest

import (
	_ "embed" // for the scripts
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

var (
	//go:embed image.sh
	imageScript string
	//go:embed boot.sh
	bootScript string
)

const (
	basePackages = "systemd,systemd-sysv,udev,dbus,dbus-user-session,libpam-systemd,linux-image-cloud-amd64,tiny-initramfs," +
		"kmod,openssh-server,iproute2,procps,sudo,cron,tzdata,ca-certificates,e2fsprogs"
	podmanPackages = ",podman,crun,catatonit,uidmap,slirp4netns,passt,fuse-overlayfs,netavark,aardvark-dns,iptables,nftables,busybox-static"
	dockerPackages = ",docker.io,docker-cli,docker-buildx,docker-compose"
)

// Image describes an installation of Debian. It has the users root and [User].
type Image struct {
	// Name is suitable as the name of a subtest.
	Name     string
	release  string
	packages string
}

// The available images.
var (
	Debian12 = Image{"debian12", "bookworm", basePackages}
	Debian13 = Image{"debian13", "trixie", basePackages}
	// Debian12Podman also has podman 4.
	Debian12Podman = Image{"debian12-podman", "bookworm", basePackages + podmanPackages}
	// Debian13Containers also has podman 5, Docker and Docker Compose.
	Debian13Containers = Image{"debian13-containers", "trixie", basePackages + podmanPackages + dockerPackages}
)

// build returns the directory with the image's files, which it creates unless they are cached.
func (i Image) build(t *testing.T) string {
	t.Helper()
	dir, err := cluster.BuildCached("rota-guests", i.Name, imageScript+bootScript+i.release+i.packages, func(dir string) error {
		if err := os.Mkdir(dir, 0o700); err != nil {
			return err
		}
		cmd := exec.CommandContext(t.Context(), "unshare", "--mount", "bash", "-c", imageScript, "image.sh", i.release, i.packages, bootScript)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%w\n%s", err, out)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
