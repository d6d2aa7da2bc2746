package machines

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/guest"
)

const (
	busyboxImage = "localhost/busybox:test"
	// packBusybox writes the files of that image to standard output. Guests can reach no registry.
	packBusybox = `(cd "$(mktemp -d)"; chmod 755 .; mkdir bin; cp /bin/busybox bin; bin/busybox --list | grep -vx busybox |
  perl -lne 'symlink "busybox", "bin/$_"'; tar -c .)`
)

// prepareRootless follows the manual to let the default user run containers.
func prepareRootless(t *testing.T, g *guest.Guest) {
	t.Helper()
	g.Run(t, "ip route add default via "+guest.HostIP) // pasta needs a gateway, even if that leads nowhere
	steps := manual(t, "jobs/containers.md", "Run containers without root", 1)[0]
	g.Run(t, strings.ReplaceAll(steps, "FIRST-LAST", "200000-265535"))
}

// checkPodman runs containers as a user. An empty user means the node's default.
func checkPodman(t *testing.T, s *site, g *guest.Guest, user string) {
	t.Helper()
	podman := "sudo --set-home --user " + cmp.Or(user, "rota") + " podman "
	g.Run(t, "cd /; "+packBusybox+" | "+podman+"import - "+busyboxImage)
	job := func(name string, argv ...string) model.JobSpec {
		return model.JobSpec{Namespace: model.DefaultNamespace, Name: name, Tasks: []model.Task{{
			Name: "main", Driver: model.DriverPodman, User: user, Command: argv[0], Args: argv[1:], Memory: 128 << 20,
			Container: &model.Container{Image: busyboxImage},
		}}}
	}
	if _, err := s.client.PutJobs(t.Context(), []model.JobSpec{
		job("container", "sh", "-c", "test -e /run/.containerenv && echo $ROTA_JOB is inside"),
		job("container-above-memory", "dd", "if=/dev/zero", "of=/dev/null", "bs=200M", "count=1"),
		job("container-child-above-memory", "sh", "-c", "dd if=/dev/zero of=/dev/null bs=200M count=1; true"),
		job("container-long", "sleep", "4242"),
	}, false); err != nil {
		t.Fatal(err)
	}
	s.succeeds(t, "container", "container is inside")
	s.fails(t, "container-above-memory", "out of memory (limit 128 MiB)")
	s.fails(t, "container-child-above-memory", "a process was killed: out of memory (limit 128 MiB)")
	run := s.rota(t, "run", "--quiet", "container-long")
	pid := waitFor(t, g, findLongJob)
	wantText(t, "the container's cgroup", g.Run(t, "cat /proc/"+pid+"/cgroup"), "/rota.service/", "/limited/")
	s.rota(t, "cancel", run)
	waitFor(t, g, "test ! -e /proc/"+pid+"; cd /; left=$("+podman+`ps --all --quiet); test -z "$left"`)
}

// umaskJob sets a shell, as the manual advises for a worker's image without bash.
const umaskJob = `
job "umask" {
  shell = "/bin/sh -eu"
  task "default" {
    driver  = "shell"
    command = "echo default is $(umask)"
  }
  task "own" {
    driver  = "shell"
    command = "echo own is $(umask)"
    umask   = "077"
  }
}
`

// TestCompose follows the manual to run the image and the Compose file under Debian's Docker and podman.
func TestCompose(t *testing.T) {
	long(t)
	dist := cluster.Dist(t, root, version, "FORMATS=image")
	for _, engine := range []string{"docker", "podman"} {
		t.Run(engine, func(t *testing.T) {
			onEach(t, []guest.Image{guest.Debian13Containers}, func(t *testing.T, g *guest.Guest) {
				g.Copy(t, cluster.OnlyFile(t, dist, "*.image.tar"), "image.tar")
				g.Copy(t, filepath.Join(dist, "compose.yaml"), "compose.yaml")
				g.Write(t, ".env", "ROTA_WORKER_BASE="+busyboxImage+"\n")
				g.Write(t, "hello.hcl", umaskJob)
				g.Run(t, "systemctl start "+engine+".socket")
				g.Run(t, fmt.Sprintf("%[1]s load -i image.tar; %s | %[1]s import - %[3]s", engine, packBusybox, busyboxImage))
				for _, steps := range manual(t, "cluster/container-image.md", "Start a cluster with Compose", 2) {
					if engine == "podman" {
						steps = strings.Replace(steps, "docker compose up --detach\n", manual(t, "cluster/container-image.md", "With podman", 1)[0], 1)
					}
					g.Run(t, strings.ReplaceAll(steps, "docker compose", engine+" compose"))
				}
				rota := engine + " compose exec -T server1 rota "
				out := g.Run(t, rota+"run --follow umask || "+rota+"status umask")
				wantText(t, "the job's output", out, "default is 0022", "own is 0077")
			})
		})
	}
}
