# Everything that is done to this repository is a target here; .ci/run calls the
# same ones. A machine needs Go, git and make, and gcc for the race detector. All
# else is fetched by the go command, at versions that are pinned below or in
# go.mod. Changing the web page takes Node.js 26, and testing it chromium.

SHELL       := bash
.SHELLFLAGS := -euo pipefail -c
.ONESHELL:
.DEFAULT_GOAL := help

GO          ?= go
GOLANGCI    := github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0
NFPM        := github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.49.1
ACTIONLINT  := github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
GOVULNCHECK := golang.org/x/vuln/cmd/govulncheck@v1.11.0
# Programs for the system tests that Debian lacks or has in too old a version, as PACKAGE:PROGRAM of conda-forge.
# PROGRAM may end with a version, so that it does not replace the system's own.
CONDA_TOOLS := seaweedfs:weed docker-compose:docker-compose bash=4.4.18:bash-4.4
# A copy of the database may be a folder: file:///srv/vulndb.
VULNDB      ?= https://vuln.go.dev

# The go command knows the version from the tags of git; this is for a tree without its history.
VERSION     ?=
# What "make dist" builds: the FORMATS for each Linux architecture in ARCHS, and the CLIENTS.
ARCHS       ?= amd64 arm64
FORMATS     ?= deb rpm tar image
CLIENTS     ?= darwin/arm64 darwin/amd64 windows/amd64
IMAGE       ?= ghcr.io/rota-scheduler/rota
DIST        ?= dist
# The time zone database that is copied into the image.
TZDATA      ?= /usr/share/zoneinfo
# The web page. npm writes NPM_STAMP last when it installs.
UI          := transport/httpapi/ui
NPM_STAMP   := $(UI)/node_modules/.package-lock.json
# The application with a real XXL-JOB executor that the system tests run.
XXL_STAMP   := test/e2e/testdata/xxljob/node_modules/.package-lock.json
# At full length, the kills of agents at chosen places have a target of their own.
KILLS       := ^TestKillAtEachPoint$$
# Flags for go test, and for test/suite: -strict, -v, or -only with the name of a stage.
TESTFLAGS   ?=
SUITEFLAGS  ?=
TESTTIMEOUT ?= 60m
FUZZTIME    ?= 30s
BENCH       ?= .
COUNT       ?= 6
BENCHTIME   ?= 1s

# All targets compile as a release does, so that they share the entries of Go's build cache.
# Only the race detector needs cgo. A release has no DWARF data for debuggers, and generating
# it would take a fifth of the compiler's time.
BUILDFLAGS         := -trimpath -gcflags=all=-dwarf=false
export CGO_ENABLED := $(if $(filter -race,$(TESTFLAGS)),1,0)
export GOFLAGS     := $(BUILDFLAGS) $(filter-out $(BUILDFLAGS),$(shell $(GO) env GOFLAGS))

##@ Build and run

.PHONY: help
help: ## show this list of targets
	@awk 'BEGIN {FS = ":.*## "} /^##@/ {printf "\n%s\n", substr($$0, 5)} \
	  /^[a-z0-9-]+:.*## / {printf "  %-12s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: demo
demo: build ## run three servers with example jobs until you press Ctrl-C
	@exec bin/rota dev --demo

# The suites depend on "compile", which only fills the build cache. Their concurrent stages would
# otherwise compile the same packages.
.PHONY: build compile
build: ## build bin/rota, a static binary
build: OUTPUT := bin/rota
compile: OUTPUT := /dev/null

# The compiler is a quarter faster if it collects its garbage less often. "go build -v" names each
# package that it compiles; the loop prints a dot for every tenth name, and all other lines unchanged.
build compile:
	@echo "Compiling rota. With an empty build cache, this step takes one to three minutes on two cores."
	vcs=auto
	git rev-parse HEAD >/dev/null 2>&1 || vcs=false # git refuses a clone that belongs to another user
	CGO_ENABLED=0 GOGC=400 GOMEMLIMIT=600MiB $(GO) build -v -buildvcs=$$vcs \
	  -ldflags '-w $(if $(VERSION),-X main.version=$(VERSION))' -o $(OUTPUT) ./cmd/rota 2>&1 | {
	  packages=0 newline=
	  while IFS= read -r line; do
	    if [[ $$line == *[[:space:]:]* ]]; then
	      printf '%b%s\n' "$$newline" "$$line" >&2
	      newline=
	    elif ((packages++ % 10 == 0)); then
	      printf .
	      newline='\n'
	    fi
	  done
	  printf %b "$$newline"
	}

.PHONY: env
env: ## print CGO_ENABLED and GOFLAGS, with which go commands reuse the builds of make; use as eval "$(make env)"
	@echo "export CGO_ENABLED=$$CGO_ENABLED GOFLAGS='$$GOFLAGS'"

.PHONY: ui
ui: $(NPM_STAMP) ## bundle the web UI into transport/httpapi/ui/dist; commit the result
	cd $(UI) && $(GO) run ./build

%/node_modules/.package-lock.json: %/package-lock.json
	@command -v npm >/dev/null || { echo "the packages in $* need npm: install Node.js 26" >&2; exit 1; }
	cd $* && npm ci --engine-strict --ignore-scripts --no-audit --no-fund

.PHONY: packages
packages: ## build the deb and rpm packages for this machine in dist/; FORMATS=tar or FORMATS=image builds that instead
packages: ARCHS := $(shell $(GO) env GOARCH)
packages: FORMATS := deb rpm
packages: CLIENTS :=
packages: dist

.PHONY: dist
dist: ## build all files of a release in dist/: packages, images, clients, compose.yaml and checksums
	@GO='$(GO)' NFPM='$(NFPM)' VERSION='$(VERSION)' ARCHS='$(ARCHS)' FORMATS='$(FORMATS)' CLIENTS='$(CLIENTS)' \
	  IMAGE='$(IMAGE)' DIST='$(DIST)' TZDATA='$(TZDATA)' cmd/rota/dist/build.sh

.PHONY: screenshots
screenshots: ## take the screenshots in docs/images from rota dev --demo; needs Chromium
	ROTA_SCREENSHOTS=$(CURDIR)/docs/images $(GO) test -count=1 -v -run '^TestDemo$$' ./test/browser

.PHONY: golden
golden: ## regenerate the expected outputs of tests and docs/reference/cli.md; review the diff before you commit it
	@for pkg in $$(grep -rl --exclude-dir=node_modules --include='*_test.go' 'flag.Bool("update"' . | xargs -n1 dirname | sort -u); do
	  $(GO) test "$$pkg" -update
	done

.PHONY: clean
clean: ## remove bin, dist and cover.out
	rm -rf bin dist cover.out

##@ Test and check

SUITE = test/suite/delegate.sh $(GO) run ./test/suite $(SUITEFLAGS)

# test/suite/plan.go lists the stages of each suite.
.PHONY: test
test: compile ## run the unit tests, short simulations and one real cluster; needs no root
	@$(SUITE) quick -timeout $(TESTTIMEOUT) $(TESTFLAGS)

.PHONY: test-race
test-race: ## run the concurrent tests under the race detector; needs gcc
	$(SUITE) race -timeout $(TESTTIMEOUT) $(TESTFLAGS)

.PHONY: test-system
test-system: compile ## run a sample of the tests with real clusters, faults and the browser, and the upgrade; run make deps first
	$(SUITE) system -timeout $(TESTTIMEOUT) $(TESTFLAGS)

# The simulator gets new seeds every day. A failed test prints its seed.
.PHONY: test-long
test-long: TESTTIMEOUT := 120m
test-long: compile ## run the tests of all suites, with older releases, packages, a virtual machine and new seeds; takes over an hour
	ROTA_SIM_FIRST=$${ROTA_SIM_FIRST:-$$(date -u +%y%j000)} $(SUITE) long -timeout $(TESTTIMEOUT) $(TESTFLAGS)

.PHONY: e2e
e2e: ## run the tests of real clusters with the large sizes that make test-long omits; takes up to two hours
	ROTA_LONG=1 $(SUITE) custom -p 1 -count=1 -timeout 120m $(TESTFLAGS) -skip '$(KILLS)' ./test/e2e ./test/install

.PHONY: browser
browser: ## run the tests of the web UI in Chromium, with the large sizes that make test-long omits
	ROTA_LONG=1 $(SUITE) custom -count=1 -timeout 120m $(TESTFLAGS) ./test/browser

.PHONY: machines
machines: ## test the package on Debian virtual machines under QEMU; run make deps first
	$(SUITE) custom -count=1 -timeout 4h $(TESTFLAGS) ./test/machines

.PHONY: model
model: ## check the formal model of the protocol, and check that it fails without each of its rules
	$(GO) run ./test/model/check -seconds 6
	$(GO) test -count=1 -v -run TestEachRuleIsNeeded ./test/model

.PHONY: sim
sim: ## simulate clusters in virtual time: the long scenarios, and 2,000 random sequences of faults
	ROTA_SIM=long ROTA_SIM_SEEDS=$${ROTA_SIM_SEEDS:-2000} $(GO) test -count=1 -timeout 6h $(TESTFLAGS) ./test/sim

.PHONY: mutants
mutants: ## insert deliberate bugs one at a time, and check that a test catches each
	GOGC=400 $(GO) run ./test/mutants $(MUTANTS)

.PHONY: failpoints
failpoints: ## kill agents at chosen points in the code, and check that they recover; takes several minutes
	$(GO) test -count=1 -timeout 60m -run '$(KILLS)' $(TESTFLAGS) ./test/e2e

# Rounds of all scenarios begin until CHAOS has passed. The scenario "upgrade" starts from the program of CHAOS_BACK commits ago.
CHAOS       ?= 1s
CHAOS_BACK  ?= 20

.PHONY: chaos
chaos: ## inject every kind of fault into real clusters once, or repeatedly with CHAOS=6h; CHAOS_SEED repeats a run
	old=$$(mktemp -d)
	trap 'rm -rf "$$old"' EXIT
	if git rev-parse -q --verify HEAD~$(CHAOS_BACK) >/dev/null; then
	  git archive HEAD~$(CHAOS_BACK) | tar -x -C "$$old"
	  (cd "$$old" && $(GO) build -o "$$old/rota-old" ./cmd/rota)
	  export ROTA_OLD_BIN="$$old/rota-old"
	fi
	CHAOS=$(CHAOS) $(GO) test -count=1 -v -timeout 12h -run TestChaos $(TESTFLAGS) ./test/chaos

.PHONY: cover
cover: ## write the test coverage to cover.out, excluding the suites that start processes
	$(GO) test -short -coverpkg=./... -coverprofile=cover.out $$($(GO) list ./... | grep -vE '/test/(e2e|chaos|bench|install|browser|machines)$$')
	$(GO) tool cover -func=cover.out | tail -1

# golangci-lint includes go vet and staticcheck; see .golangci.yml.
.PHONY: lint
lint: ## run gofmt, golangci-lint, actionlint and go mod tidy; also tsc, eslint and prettier if npm is installed
	@echo "== gofmt"
	unformatted=$$(find . -name node_modules -prune -o -name '*.go' -type f -exec gofmt -l {} +)
	if [ -n "$$unformatted" ]; then echo "not formatted, run gofmt -w:"; echo "$$unformatted"; exit 1; fi
	echo "== golangci-lint"
	GOGC=400 GOMEMLIMIT=4GiB $(GO) run $(GOLANGCI) run
	echo "== actionlint"
	$(GO) run $(ACTIONLINT) -shellcheck= -pyflakes= # the same result whether or not these are installed
	echo "== go mod tidy"
	$(GO) mod tidy -diff
	if command -v npm >/dev/null; then
	  echo "== tsc, eslint, prettier"
	  $(MAKE) --no-print-directory -s $(NPM_STAMP)
	  (cd $(UI) && npm run --silent lint)
	else
	  echo "== npm is not installed: skipping tsc, eslint and prettier for the web UI"
	fi

# It exits with 3 for a finding, and with 1 for whatever else went wrong.
.PHONY: vuln
vuln: ## check the code for known vulnerabilities, using the database at VULNDB (default https://vuln.go.dev)
	@echo "== govulncheck"
	dir=$$(mktemp -d)
	trap 'rm -rf "$$dir"' EXIT
	GOBIN=$$dir $(GO) install $(GOVULNCHECK)
	status=0
	timeout 5m "$$dir/govulncheck" -db "$(VULNDB)" ./... 2>"$$dir/errors" || status=$$?
	cat "$$dir/errors" >&2
	if [ $$status = 124 ] || grep -q '^govulncheck: fetching vulnerabilities' "$$dir/errors"; then
	  echo "NOT CHECKED for known vulnerabilities: $(VULNDB) cannot be reached from here. Set VULNDB to a local copy." >&2
	  exit 0
	fi
	exit $$status

.PHONY: fuzz
fuzz: ## run every fuzz target for FUZZTIME each (default 30s)
	@for pkg in $$(grep -rl --exclude-dir=node_modules --include='*_test.go' '^func Fuzz' . | xargs -n1 dirname | sort -u); do
	  for target in $$($(GO) test -list '^Fuzz' "$$pkg" | grep '^Fuzz'); do
	    echo "== $$pkg $$target"
	    $(GO) test -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) "$$pkg"
	  done
	done

.PHONY: bench
bench: ## measure whole clusters and compare them with the previous release; BENCH=REGEXP selects tests
	ROTA_BENCH=full $(GO) test -count=1 -v -timeout 4h -run '$(BENCH)' $(TESTFLAGS) ./test/bench

# The network namespace has only loopback. The PID namespace ends the processes that a killed Nomad agent leaves behind.
.PHONY: bench-peers
bench-peers: build ## compare rota with Nomad; needs root and nomad; BENCH=REGEXP selects measurements
	@[ "$$(id -u)" = 0 ] || { echo "make bench-peers creates namespaces, so run it as root" >&2; exit 1; }
	ROTA_BENCH=peers ROTA_BIN=$(CURDIR)/bin/rota $(GO) test -count=1 -v -timeout 2h -run '^TestPeers$$/($(BENCH))' \
	  -exec 'unshare --net --pid --mount-proc --kill-child' $(TESTFLAGS) ./test/bench

.PHONY: microbench
microbench: ## run the Go benchmarks COUNT times (default 6), for benchstat; ROTA_BENCH=million adds the largest sizes
	$(GO) test -run '^$$' -bench '$(BENCH)' -count $(COUNT) -benchtime $(BENCHTIME) -timeout 6h ./fsm ./scheduling/leader ./scheduling/leader/placement ./scheduling/timetable/cron ./scheduling/language/jobspec

.PHONY: deps
deps: ## download Go modules and npm packages; as root, also install the programs that the tests need
	@$(GO) mod download
	# Some tests make network namespaces, install packages, play an Ansible role, run the manual's
	# scripts, drive a browser and run Prometheus and nginx: a bare machine may lack the tools.
	chromium=$${ROTA_CHROMIUM:-chromium}
	if [ "$$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
	  tools=
	  type ip rpm ansible-playbook curl openssl python3 >/dev/null 2>&1 || tools+=" iproute2 rpm ansible-core python3-apt curl openssl"
	  type podman crun runc catatonit >/dev/null 2>&1 && dpkg -s busybox-static >/dev/null 2>&1 || tools+=" podman crun runc catatonit busybox-static"
	  type qemu-system-x86_64 qemu-img mmdebstrap mkfs.ext4 ssh-keygen zstd xz lz4 >/dev/null 2>&1 ||
	    tools+=" qemu-system-x86 qemu-utils mmdebstrap debian-archive-keyring e2fsprogs openssh-client zstd xz-utils lz4"
	  type "$$chromium" >/dev/null 2>&1 || tools+=" chromium"
	  type certutil >/dev/null 2>&1 || tools+=" libnss3-tools"
	  type nvim >/dev/null 2>&1 || tools+=" neovim"
	  [ -n "$$(fc-list :lang=zh-cn 2>/dev/null)" ] || tools+=" fontconfig fonts-noto-cjk"
	  servers=
	  for name in prometheus prometheus-alertmanager nginx; do # not where the machine has a service of that name
	    type $$name >/dev/null 2>&1 || [ -e /etc/init.d/$$name ] || systemctl cat $$name >/dev/null 2>&1 || servers+=" $$name"
	  done
	  # The tests start their own servers: the packages' services are not to start, now or at boot.
	  policy=/usr/sbin/policy-rc.d
	  if [ -n "$$servers" ] && [ ! -e $$policy ]; then
	    trap 'rm -f $$policy' EXIT
	    printf '#!/bin/sh\nexit 101\n' >$$policy && chmod +x $$policy
	  fi
	  if [ -n "$$tools$$servers" ]; then
	    apt-get update -qq && apt-get install -y -qq --no-install-recommends $$tools $$servers || echo "some of these packages could not be installed:$$tools$$servers"
	  fi
	  for name in $$servers; do
	    update-rc.d $$name disable || true
	    rm -f /etc/systemd/system/*.wants/$$name.service
	    service $$name stop >/dev/null 2>&1 || true # if the machine's own policy let it start
	  done
	fi
	for tool in $(CONDA_TOOLS); do
	  package=$${tool%:*} program=$${tool#*:}
	  if [ "$$(id -u)" = 0 ] && ! type $$program >/dev/null 2>&1 && command -v micromamba >/dev/null; then
	    micromamba create -q -y -p /usr/local/lib/rota-$${package%=*} -c conda-forge --override-channels $$package &&
	      ln -sf /usr/local/lib/rota-$${package%=*}/bin/$${program%-[0-9]*} /usr/local/bin/$$program || true
	  fi
	  type $$program >/dev/null 2>&1 || echo "$$program is not installed: the tests that need it are skipped; install $$package, or install micromamba and run make deps as root"
	done
	type "$$chromium" >/dev/null 2>&1 || echo "chromium is not installed: the browser tests of the web UI are skipped"
	type prometheus promtool >/dev/null 2>&1 || echo "prometheus is not installed: the tests of the alert rules are skipped"
	if command -v npm >/dev/null; then
	  $(MAKE) --no-print-directory -s $(NPM_STAMP) $(XXL_STAMP)
	else
	  echo "npm is not installed: the tests that need it are skipped (the XXL-JOB executor, and the web UI's unit tests, size budget, accessibility and bundle)"
	fi
