#!/bin/sh
# Runs after the files are gone: "remove" or "purge" from dpkg, 0 from rpm.
set -e
case "$1" in
remove | purge | 0) ;;
*) exit 0 ;;
esac
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi
if [ "$1" = purge ]; then
  rm -f /etc/rota/agent.hcl
  if [ -e /etc/rota/cluster.key ]; then
    echo "rota: /etc/rota/cluster.key is still here, and who can read it is an admin of the cluster: remove it if this machine leaves."
  fi
fi
if [ -e /var/lib/rota-workspaces ]; then
  echo "rota: the workspaces of runs stay in /var/lib/rota-workspaces."
fi
if [ "$1" != purge ] && [ -e /var/lib/rota ]; then
  echo "rota: the node's data stays in /var/lib/rota, its settings and key in /etc/rota. If it is not to come back,
rota: run \"rota node remove $(hostname)\" on another node."
fi
