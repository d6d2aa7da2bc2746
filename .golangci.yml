# "make lint" runs the version of golangci-lint that the Makefile pins. Enable a linter only if its
# findings are worth a reviewer's time, and give the reason for every exclusion.
#
# The linters read the whole tree, tests included, but code from commit f4a0ae80 or earlier is not
# rewritten to satisfy them. Its findings are excluded by name at the end of this file, so they stay
# excluded when that code moves.
version: "2"

run:
  timeout: 30m
  tests: true

linters:
  default: none
  enable:
    - bodyclose     # a leaked response body is a leaked connection
    - copyloopvar
    - depguard
    - errcheck
    - errorlint     # errors.Is and %w, since callers switch on sentinels
    - forbidigo
    - funlen
    - gocyclo
    - govet
    - ineffassign
    - lll
    - misspell
    - revive
    - sloglint
    - staticcheck
    - unconvert
    - unused
    - usestdlibvars
    - wastedassign

  settings:
    errcheck:
      exclude-functions:
        # Printing to a terminal or a pipe that is gone has nobody to tell.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        # Their error comes again from Flush.
        - (*bufio.Writer).WriteString
        - (*bufio.Writer).WriteByte
        # A file that was only read, or a response that was read to its end.
        - (*os.File).Close
        - (io.Closer).Close
        - (io.ReadCloser).Close
        - (net.Listener).Close
    funlen:
      # The habit is under 20 lines; this is where it becomes a finding.
      lines: 55
      statements: 45
      ignore-comments: true
    gocyclo:
      # A flat list of checks or of steps counts high and reads well.
      min-complexity: 22
    lll:
      # Code is wrapped by sense, mostly under 120. Tables of an error's status,
      # code and advice read better on one line.
      line-length: 200
      tab-width: 1
    govet:
      enable-all: true
      disable:
        - fieldalignment # fields are ordered for the reader
        - shadow         # err in an inner scope is ordinary Go
    sloglint:
      no-global: all     # a logger is passed in
      kv-only: true
    depguard:
      # test/arch holds the directions between our own packages, and which of them
      # may use raft and hcl.
      rules:
        gronx:
          files: ["!**/scheduling/timetable/cron/*_test.go", "!**/scheduling/timetable/cron/special.go"]
          deny:
            - pkg: github.com/adhocore/gronx
              desc: gronx is asked about L, W and # alone; see docs/adr/0032
        logging:
          deny:
            - pkg: log$
              desc: log/slog, passed in; adapters of libraries that want a log.Logger are excluded below
    forbidigo:
      forbid:
        - pattern: ^time\.Sleep$
          msg: wait for a condition, or for a context
    staticcheck:
      # The quick fixes (QF) are matters of taste. Comments on what is exported
      # take the forms "ErrX: what it means" and "X, Y: ...", which ST1020 to
      # ST1022 do not know. ST1000 and ST1003 are revive's.
      checks: ["all", "-QF*", "-ST1000", "-ST1003", "-ST1016", "-ST1020", "-ST1021", "-ST1022"]
    revive:
      rules:
        - name: atomic
        - name: blank-imports
        - name: context-as-argument
        - name: defer
          arguments: [["immediate-recover", "return"]]
        - name: dot-imports
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: exported
          # Sentinels and constants are described as "ErrX: what it means", and a
          # group of constants by one comment.
          arguments: ["disableChecksOnConstants", "disableChecksOnVariables"]
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: receiver-naming
        - name: superfluous-else
        - name: unexported-return
        - name: var-declaration

  exclusions:
    generated: lax
    presets: [std-error-handling]
    rules:
      # A table of cases is long and flat; its lines are read one by one.
      - path: _test\.go$
        linters: [funlen, gocyclo, lll, bodyclose]
      # So are the jobs of the simulator, attribute by attribute.
      - path: test/sim/(generate|jobs)\.go$
        linters: [funlen]
      # Lists of cases whose order matters, and which are read as a whole.
      - text: (decideFire|loseAttempt|sendToOne)
        linters: [gocyclo]
      # A test says with t.Fatal what went wrong; a close that fails is not it.
      - path: _test\.go$
        linters: [errcheck, errorlint, sloglint, usestdlibvars]
      # Inside a testing/synctest bubble a sleep is virtual time, and exact.
      - path: (membership|membership/raftnode|test/sim)/.*\.go$
        linters: [forbidigo]
      - path: (raftnode/proposer/proposer|executor/sweep|proc/processscan|tick/tick|trigger/path)_test\.go$
        linters: [forbidigo]
      # memberlist logs through log.Logger.
      - path: membership/(logging|nettransport)\.go$
        linters: [depguard]
        text: "'log'"
      # Retries of a system call that has no wakeup, milliseconds long and bounded.
      - path: (scheduling/executor/proc/(exit|journal|orphans|processscan|cgroup/kill)|cmd/rota/cli/internal/dev/cluster)\.go
        linters: [forbidigo]
      # Findings in code from commit f4a0ae80. They are reported again if the complexity grows.
      - text: complexity 23 of func `\(\*Autoscale\)\.validate`
        linters: [gocyclo]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable: [gofmt]
