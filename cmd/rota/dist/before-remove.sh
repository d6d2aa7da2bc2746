#!/bin/sh
# Runs before the files are removed. The argument is "remove" from dpkg or 0 from rpm. An upgrade
# also runs this script, with other arguments, and must not stop the jobs.
set -e
case "$1" in
remove | 0) ;;
*) exit 0 ;;
esac
if [ -d /run/systemd/system ]; then
  systemctl disable --now rota.service # stops this node's jobs gracefully
fi
