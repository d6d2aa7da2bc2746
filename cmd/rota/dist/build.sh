#!/usr/bin/env bash
# Makes the packages of a release in $DIST: deb, rpm and tar.gz for each of $ARCHS, and their
# checksums. The same commit gives the same bytes on every machine. "make dist" calls it.
set -euo pipefail
cd "$(dirname "$0")/../../.."

out=$(realpath -m "$DIST")
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
if [[ -z ${SOURCE_DATE_EPOCH:-} ]] && ! SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null); then
  echo "make dist: this tree has no history that dates its files: set SOURCE_DATE_EPOCH, in seconds since 1970" >&2
  exit 1
fi
export SOURCE_DATE_EPOCH
export CGO_ENABLED=0

build() { # ARCH TARGET
  GOARCH=$1 "$GO" build -trimpath -buildvcs=auto -ldflags "-s -w ${VERSION:+-X main.version=$VERSION}" -o "$2" ./cmd/rota
}

"$GO" run ./cmd/rota/dist "$tree"
gzip -9n "$tree"/man/*.1
gzip -9nc CHANGELOG.md >"$tree/changelog.gz"
cp transport/httpapi/ui/dist/licenses.txt "$tree/web-licenses.txt"
cp cmd/rota/setup/agent.hcl cmd/rota/dist/{rota.service,*.conf,copyright} LICENSE CHANGELOG.md "$tree"
build "$("$GO" env GOHOSTARCH)" "$tree/host"
VERSION=${VERSION:-$("$tree/host" version -o json | sed -n 's/^ *"version": "\(.*\)",*$/\1/p')}
if [[ $VERSION != v[0-9]* ]]; then
  echo "make dist: \"$VERSION\" is no version: build in a clone with its history, or set VERSION=v1.2.3" >&2
  exit 1
fi
export VERSION TREE=$tree ARCH
GOBIN=$tree "$GO" install "$NFPM"

mkdir -p "$out"
rm -f "$out"/rota[-_]* "$out"/SHA256SUMS
for ARCH in $ARCHS; do
  build "$ARCH" "$tree/rota"
  chmod -R u=rwX,go=rX "$tree" # whatever the umask was when git wrote them
  find "$tree" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
  for packager in deb rpm; do
    "$tree/nfpm" package --config cmd/rota/dist/nfpm.yaml --packager "$packager" --target "$out/" >/dev/null
  done
  name=rota-${VERSION#v}-linux-$ARCH
  mkdir "$tree/$name"
  cp -rp "$tree"/{rota,man,completions,doc,agent.hcl,rota.service,sysusers.conf,LICENSE,web-licenses.txt,CHANGELOG.md} "$tree/$name"
  tar --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX \
    -C "$tree" -c "$name" | gzip -9n >"$out/$name.tar.gz"
done
(cd "$out" && sha256sum rota[-_]* >SHA256SUMS)
ls -l "$out"
