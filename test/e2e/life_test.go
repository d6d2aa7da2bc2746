package e2e

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// procedure is a procedure of the manual.
type procedure struct {
	name string
	// minServers is the number of servers that it needs.
	minServers int
	perform    func(*clusterLife)
}

var procedures = []procedure{
	{"add", 1, (*clusterLife).addServer},
	{"replace", 3, (*clusterLife).replaceInPlace},
	{"replace-elsewhere", 3, (*clusterLife).replaceElsewhere},
	{"remove", 2, (*clusterLife).removeServer},
	{"drain", 1, (*clusterLife).drainNode},
	{"rotate", 1, (*clusterLife).rotateKey},
	{"reload", 1, (*clusterLife).reloadAll},
	{"restart", 1, (*clusterLife).restartAll},
	{"restore", 1, (*clusterLife).restoreToNewCluster},
	{"restore-in-place", 1, (*clusterLife).restoreInPlace},
}

// TestLifeOfACluster starts with one server and a worker, and performs the manual's procedures in a random order. The
// procedures have no waits that the manual does not have. After each one, the whole cluster must work.
//
// ROTA_LIFE_SEED repeats one sequence. ROTA_LIFE_STEPS replaces the random order by a list such as "add,rotate".
//
//rota:suite long
func TestLifeOfACluster(t *testing.T) {
	t.Parallel()
	seeds := []uint64{162} // it replaces the key of a single server, and restarts the cluster after a server has moved
	if text := os.Getenv("ROTA_LIFE_SEED"); text != "" {
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		seeds = []uint64{seed}
	} else if long() {
		seeds = []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}
	}
	for _, seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			steps := lifeSteps(t, random)
			l := newClusterLife(t, random)
			for _, p := range steps {
				for len(l.servers) < p.minServers {
					l.step(procedures[0])
				}
				l.step(p)
			}
		})
	}
}

// lifeSteps returns every procedure in a random order. The long suite adds further random ones.
func lifeSteps(t *testing.T, random *rand.Rand) (steps []procedure) {
	if names := os.Getenv("ROTA_LIFE_STEPS"); names != "" {
		for name := range strings.SplitSeq(names, ",") {
			i := slices.IndexFunc(procedures, func(p procedure) bool { return p.name == name })
			if i < 0 {
				t.Fatalf("ROTA_LIFE_STEPS: there is no procedure %q", name)
			}
			steps = append(steps, procedures[i])
		}
		return steps
	}
	steps = slices.Clone(procedures)
	random.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	for i := 0; long() && i < 5; i++ {
		steps = append(steps, procedures[random.IntN(len(procedures))])
	}
	return steps
}

// clusterLife is a cluster, and what its operator knows about it.
type clusterLife struct {
	t      *testing.T
	random *rand.Rand
	subnet string
	// machines counts the machines that were ever set up, and names the names that were ever given to servers.
	machines, names int
	servers         []*cluster.Machine
	worker          *cluster.Machine
	// labels holds the value of the label "rack" in each server's settings.
	labels map[*cluster.Machine]string
	// token is an admin's token, and joinToken the file with the worker's token.
	token, joinToken string
	records          *cluster.Records
	// checkedUntil is the time up to which the scheduled times have been checked, and restoredAt that of the latest restore.
	checkedUntil, restoredAt model.Time
	// outages counts the failures and full restarts, each of which may cause an election.
	outages int
	// broken holds the names of the checks that have failed. They are not repeated, so that others can fail later.
	broken map[string]bool
}

// lifeJobs defines a job that is due every two seconds, two like it that get paused, and a probe of every node.
const lifeJobs = `
job "tick" {
  schedule { cron = "*/2 * * * * *" }
  %[1]s
}
job "paused" {
  schedule { cron = "*/2 * * * * *" }
  %[1]s
}
job "frozen" {
  namespace = "frozen"
  schedule { cron = "*/2 * * * * *" }
  %[1]s
}
job "probe" {
  task "secret" {
    driver  = "shell"
    command = "test \"$PASSWORD\" = correct-horse"
    env     = { PASSWORD = secret("password") }
    shards { per_node = true }
  }
}`

func newClusterLife(t *testing.T, random *rand.Rand) *clusterLife {
	l := &clusterLife{
		t: t, random: random, subnet: cluster.ClaimSubnet(t), records: cluster.NewRecords(t),
		labels: map[*cluster.Machine]string{}, broken: map[string]bool{},
	}
	first := l.newMachine(l.newName())
	l.servers = []*cluster.Machine{first}
	l.initServer(first, "--machines", first.IP)
	l.customize(first)
	l.start(first)

	l.token = strings.TrimSpace(l.rota(first, "token", "create", "ann", "--role", "admin").Stdout)
	l.joinToken = l.write(t.TempDir()+"/token", l.rota(first, "token", "create", "farm", "--role", "worker", "--namespace", "*").Stdout)
	l.worker = l.newMachine("w1")
	l.initWorker()
	l.customize(l.worker)
	l.start(l.worker)

	command := l.records.Command(0, 0)
	task := fmt.Sprintf("task \"t\" {\n command = %q\n args = [\"%s\"]\n}", command[0], strings.Join(command[1:], `", "`))
	if r := first.Run("correct-horse", "secret", "put", "password"); r.Code != 0 {
		t.Fatalf("rota secret put: %+v", r)
	}
	l.rota(first, "apply", l.write(t.TempDir()+"/jobs.hcl", fmt.Sprintf(lifeJobs, task)))
	l.rota(first, "pause", "paused")
	l.rota(first, "pause", "--all", "--namespace", "frozen", "--binding")
	l.checkedUntil = model.At(time.Now())
	l.check("the setup")
	return l
}

// step performs a procedure, and checks the cluster.
func (l *clusterLife) step(p procedure) {
	l.t.Logf("%s, with %d servers", p.name, len(l.servers))
	p.perform(l)
	l.check(p.name)
}
