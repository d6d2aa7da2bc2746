name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      long:
        description: Run make test-long instead of the checks of a merge.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    name: Lint and test
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.long && 240 || 90 }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility tests build earlier releases
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false # the tests run as root, with root's caches
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      # "make deps" takes the programs that Ubuntu lacks from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Allow user namespaces without root
        # Ubuntu 24.04 restricts them with AppArmor. The tests of isolated tasks and rootless containers need them.
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run .ci/run as root
        # Ubuntu ships Chromium only as a snap, so the tests use the runner's Chrome.
        run: |
          sudo git config --system --add safe.directory '*'
          sudo --set-home env "PATH=$PATH" CI=true ROTA_CHROMIUM=google-chrome .ci/run ${{ inputs.long && 'long' || '' }}

  dist:
    name: Build the release files for all systems
    if: ${{ !inputs.long }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version comes from the tags
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - run: make dist
