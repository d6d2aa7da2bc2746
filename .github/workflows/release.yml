name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  long:
    uses: ./.github/workflows/ci.yml
    with:
      long: true

  publish:
    name: Publish the files and the image
    needs: [ci, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
      packages: write
    env:
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
          cache: false # a release uses nothing that another run has written
      - name: Take the release notes from the changelog
        run: |
          section=${TAG#v}
          section=${section%%-*} # a pre-release uses the section of its version
          awk -v heading="## [$section]" '/^## / { found = index($0, heading) == 1; next } found' CHANGELOG.md >"$RUNNER_TEMP/notes.md"
          if ! grep -q '[^[:space:]]' "$RUNNER_TEMP/notes.md"; then
            echo "CHANGELOG.md has no text under \"## [$section]\": add it, and move the tag" >&2
            exit 1
          fi
      - name: Install the current time zones for the image
        run: sudo apt-get update && sudo apt-get install --yes tzdata
      - name: Build
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          echo "IMAGE=$image" >>"$GITHUB_ENV"
          make dist VERSION="$TAG" IMAGE="$image"
      - name: Push the image for all architectures
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          podman manifest create release
          for archive in dist/*.image.tar; do
            podman manifest add release "oci-archive:$archive"
          done
          podman manifest push --all release "docker://$IMAGE:${TAG#v}"
          if [[ $TAG != *-* ]]; then # not a pre-release
            podman manifest push --all release "docker://$IMAGE:latest"
          fi
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          flags=(--verify-tag --title "rota ${TAG#v}" --notes-file "$RUNNER_TEMP/notes.md")
          if [[ $TAG == *-* ]]; then
            flags+=(--prerelease)
          fi
          gh release create "$TAG" "${flags[@]}" dist/*
