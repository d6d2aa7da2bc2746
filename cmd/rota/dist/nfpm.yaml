# The nfpm configuration for the packages that "make dist" builds. build.sh sets $VERSION, $ARCH and
# $TREE, which is the directory with the built files.
name: rota
version: $VERSION
arch: $ARCH
section: admin
maintainer: The rota authors
homepage: https://github.com/rota-scheduler/rota
license: Apache-2.0
description: |
  job scheduler for a cluster of machines
  rota runs scheduled jobs, pipelines and sharded tasks on three to thousands
  of machines. It is a single binary and needs no external database. The
  cluster keeps scheduling jobs when a machine fails.
recommends:
  - ca-certificates
  - tzdata
scripts:
  preinstall: $TREE/before-install.sh
  postinstall: cmd/rota/dist/after-install.sh
  preremove: cmd/rota/dist/before-remove.sh
  postremove: cmd/rota/dist/after-remove.sh
rpm:
  buildhost: localhost # keeps the build reproducible
contents:
  - { src: $TREE/rota, dst: /usr/bin/rota, expand: true }
  - { src: $TREE/rota.service, dst: /usr/lib/systemd/system/rota.service, expand: true }
  - { src: $TREE/sysusers.conf, dst: /usr/lib/sysusers.d/rota.conf, expand: true }
  - { src: $TREE/needrestart.conf, dst: /etc/needrestart/conf.d/rota.conf, type: config, packager: deb, expand: true }
  - { dst: /etc/rota, type: dir, file_info: { mode: 0755 } }
  - { src: $TREE/agent.hcl, dst: /usr/share/rota/agent.hcl, expand: true }
  - { src: $TREE/man/, dst: /usr/share/man/man1/, type: tree, expand: true }
  - { src: $TREE/completions/rota.bash, dst: /usr/share/bash-completion/completions/rota, expand: true }
  - { src: $TREE/completions/rota.fish, dst: /usr/share/fish/vendor_completions.d/rota.fish, expand: true }
  - { src: $TREE/completions/_rota, dst: /usr/share/zsh/vendor-completions/_rota, packager: deb, expand: true }
  - { src: $TREE/completions/_rota, dst: /usr/share/zsh/site-functions/_rota, packager: rpm, expand: true }
  - { src: $TREE/doc/, dst: /usr/share/doc/rota/, type: tree, expand: true }
  - { src: $TREE/changelog.gz, dst: /usr/share/doc/rota/changelog.gz, expand: true }
  - { src: $TREE/copyright, dst: /usr/share/doc/rota/copyright, packager: deb, expand: true }
  - { src: $TREE/LICENSE, dst: /usr/share/licenses/rota/LICENSE, packager: rpm, expand: true }
  - { src: $TREE/go-licenses.txt, dst: /usr/share/doc/rota/go-licenses.txt, packager: deb, expand: true }
  - { src: $TREE/go-licenses.txt, dst: /usr/share/licenses/rota/go-licenses.txt, packager: rpm, expand: true }
  - { src: $TREE/web-licenses.txt, dst: /usr/share/doc/rota/web-licenses.txt, packager: deb, expand: true }
  - { src: $TREE/web-licenses.txt, dst: /usr/share/licenses/rota/web-licenses.txt, packager: rpm, expand: true }
