#!/usr/bin/env bash
# Builds the files of a release in $DIST. "make dist" calls it.
#
#   - for each Linux architecture in $ARCHS, the $FORMATS: deb, rpm, tar and image
#   - for each OS/ARCH in $CLIENTS, an archive with the client
#   - compose.yaml, if there is an image, and SHA256SUMS
#
# With the same version of Go and the same zones in $TZDATA, the same commit gives the same bytes on every machine.
set -euo pipefail
cd "$(dirname "$0")/../../.."

out=$(realpath -m "$DIST")
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
if [[ -z ${SOURCE_DATE_EPOCH:-} ]] && ! SOURCE_DATE_EPOCH=$(git log -1 --format=%ct); then
  echo "make dist: git cannot read the date of this tree: build in a clone that belongs to you," \
    "or set VERSION=v1.2.3 and SOURCE_DATE_EPOCH, in seconds since 1970" >&2
  exit 1
fi
export SOURCE_DATE_EPOCH
export CGO_ENABLED=0
export TZ=UTC # man pages and zip files contain local dates

build() { # OS ARCH TARGET
  GOOS=$1 GOARCH=$2 "$GO" build -trimpath -buildvcs=auto -ldflags "-s -w ${VERSION:+-X main.version=$VERSION}" -o "$3" ./cmd/rota
}

# go_licenses writes the licenses of the Go code that the program contains on a platform to standard output.
go_licenses() { # OS ARCH
  GOOS=$1 GOARCH=$2 "$GO" list -deps -json=ImportPath,Dir,Root,Standard,Module ./cmd/rota | "$GO" run ./cmd/rota/dist/pack licenses
}

# normalize removes the effects of the umask and of the time of the build.
normalize() { # DIR
  chmod -R u=rwX,go=rX "$1"
  find "$1" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
}

# archive writes a tar archive of the named files in DIR to standard output.
archive() { # DIR FILE...
  tar --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX -C "$1" -c "${@:2}"
}

# linux_file packs $tree/rota, which was built for $ARCH.
linux_file() { # FORMAT
  local name=rota-${VERSION#v}-linux-$ARCH
  case $1 in
  deb | rpm)
    "$GO" run "$NFPM" package --config "$tree/nfpm.yaml" --packager "$1" --target "$out/" >/dev/null
    ;;
  tar)
    mkdir "$tree/$name"
    cp -rp "$tree"/{rota,man,completions,doc,agent.hcl,rota.service,sysusers.conf,LICENSE,{go,web}-licenses.txt,CHANGELOG.md} "$tree/$name"
    ln -s doc "$tree/$name/docs" # for the links in CHANGELOG.md
    archive "$tree" "$name" | gzip -n >"$out/$name.tar.gz"
    ;;
  image)
    local tag=${VERSION#v}
    tag=${tag//+/_} # a tag cannot contain a plus sign
    "$GO" run ./cmd/rota/dist/pack image "$tree" "$ARCH" "$IMAGE:$tag" "$tree/$name.image" "$TZDATA" "$("$GO" env GOROOT)"
    archive "$tree/$name.image" blobs index.json manifest.json oci-layout >"$out/$name.image.tar"
    sed "s|ghcr.io/rota-scheduler/rota:latest|$IMAGE:$tag|" docs/examples/compose/compose.yaml >"$out/compose.yaml"
    ;;
  *)
    echo "make dist: FORMATS contains \"$1\": use deb, rpm, tar or image" >&2
    exit 1
    ;;
  esac
}

client_archive() { # OS ARCH
  local name=rota-${VERSION#v}-$1-$2
  local dir=$tree/$name/$name
  mkdir -p "$dir"
  build "$1" "$2" "$dir/" # the go command adds .exe for Windows
  cp -r "$tree"/{completions,LICENSE,CHANGELOG.md} "$dir"
  go_licenses "$1" "$2" >"$dir/go-licenses.txt"
  normalize "$dir"
  if [[ $1 == windows ]]; then
    "$GO" run ./cmd/rota/dist/pack zip "$tree/$name" "$out/$name.zip"
  else
    archive "$tree/$name" "$name" | gzip -n >"$out/$name.tar.gz"
  fi
}

if [[ -z $VERSION ]]; then
  build "$("$GO" env GOHOSTOS)" "$("$GO" env GOHOSTARCH)" "$tree/host"
  VERSION=$("$tree/host" version -o json | sed -n 's/^ *"version": "\(.*\)",*$/\1/p')
fi
if [[ $VERSION != v[0-9]* ]]; then
  echo "make dist: \"$VERSION\" is not a version: set VERSION=v1.2.3, or build in a clone instead of a worktree or an archive" >&2
  exit 1
fi
export VERSION TREE=$tree ARCH

"$GO" run ./cmd/rota/dist "$tree" "$VERSION"
gzip -9n "$tree"/man/*.1
gzip -9nc CHANGELOG.md >"$tree/changelog.gz"
cp transport/httpapi/ui/dist/licenses.txt "$tree/web-licenses.txt"
cp cmd/rota/setup/agent.hcl cmd/rota/dist/{rota.service,*.conf,copyright} LICENSE CHANGELOG.md "$tree"
sed "s|@VERSION@|$VERSION|" cmd/rota/dist/before-install.sh >"$tree/before-install.sh"
sed "/preinstall:/s|\$TREE|$tree|" cmd/rota/dist/nfpm.yaml >"$tree/nfpm.yaml" # nfpm expands no variables in the paths of scripts

mkdir -p "$out"
rm -f "$out"/rota[-_]* "$out"/{compose.yaml,SHA256SUMS}
for ARCH in $ARCHS; do
  build linux "$ARCH" "$tree/rota"
  go_licenses linux "$ARCH" >"$tree/go-licenses.txt"
  normalize "$tree"
  for format in $FORMATS; do
    linux_file "$format"
  done
done
for client in $CLIENTS; do
  client_archive "${client%/*}" "${client#*/}"
done
(
  cd "$out"
  # The packages of a pre-release have a tilde in their names. GitHub would rename them, and their checksums would not apply.
  for name in rota[-_]*~*; do
    [[ ! -e $name ]] || mv "$name" "${name//\~/.}"
  done
  find . -maxdepth 1 \( -name compose.yaml -o -name 'rota[-_]*' \) -printf '%P\n' | LC_ALL=C sort | xargs -r sha256sum >SHA256SUMS
)
ls -l "$out"
