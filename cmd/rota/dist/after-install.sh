#!/bin/sh
# Runs after the package's files are installed, on a first installation and on an upgrade.
set -e
# dpkg also runs this script when another version has refused to be installed, which changes nothing.
[ "$1" != abort-upgrade ] || exit 0

settings=/etc/rota/agent.hcl
first=
if [ ! -e "$settings" ]; then
  # The package does not own this file, so an upgrade never asks what to do with local changes.
  install -m 644 /usr/share/rota/agent.hcl "$settings"
  first=yes
fi
# The agent records its cluster in this file, so that it does not create another one if its data disk is missing.
[ -e "$settings.cluster" ] || install -m 644 /dev/null "$settings.cluster"

# The home of the default job user is outside the data directory, which jobs must not read.
home=/var/lib/rota-home
if command -v systemd-sysusers >/dev/null; then
  systemd-sysusers rota.conf
elif ! getent passwd rota >/dev/null; then
  useradd --system --user-group --no-create-home --home-dir "$home" --shell "$(command -v nologin || echo /bin/false)" rota
fi
current_home() { getent passwd rota | cut -d: -f6; }
# Earlier packages created the user with the home "/". While jobs of that user run, usermod needs a prefix to change it.
if [ "$(current_home)" = / ]; then
  usermod --home "$home" rota 2>/dev/null || usermod --prefix /. --home "$home" rota ||
    echo "rota: jobs have no writable home directory. When no job is running, run: usermod --home $home rota" >&2
fi
case $(current_home) in
/ | "$home") [ -e "$home" ] || install -d -m 700 -o rota -g "$(id -g rota)" "$home" ;;
esac

# Prints the version of this machine's agent, ignoring root's context and environment.
running() { env -u ROTA_ADDR -u ROTA_TOKEN rota --context none version --agent -o json 2>/dev/null; }

# Succeeds once the agent runs the new program. A worker has no API to ask, so its process is examined instead.
replaced() { # PID of the supervisor, new version
  if ! grep -Eq '^[[:space:]]*worker[[:space:]]*=[[:space:]]*true' "$settings"; then
    [ "$(running | grep '"version"')" = "$2" ]
    return
  fi
  # During the reload, the new program also runs to check the settings.
  [ "$(systemctl show --property ActiveState --value rota.service)" = active ] || return 1
  for status in $(grep -ls "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status); do
    if [ "${status%status}exe" -ef /usr/bin/rota ]; then return 0; fi
  done
  return 1
}

# Replaces the running agent with the new program, without stopping jobs.
upgrade() { # PID of the supervisor
  reload="systemctl reload rota"
  program=$(tr '\0' '\n' <"/proc/$1/cmdline" | head -n 1)
  if ! [ "$program" -ef /usr/bin/rota ]; then
    echo "rota: the service runs $program, which this package does not replace. To switch to this version without stopping jobs:
rota:   ln -sf /usr/bin/rota $program && $reload" >&2
    return
  fi
  new=$(rota version -o json | grep '"version"')
  $reload --no-block || true
  for _ in $(seq 30); do
    if replaced "$1" "$new"; then
      echo "rota: the agent was replaced; jobs go on."
      return
    fi
    sleep 1
    case $(systemctl show --property StatusText --value rota.service) in *refused*) break ;; esac
  done
  echo "rota: THE AGENT OF BEFORE MAY STILL RUN, because the new one is not responding: $(systemctl show --property StatusText --value rota.service)
rota: See journalctl -u rota, fix the cause, and then run: $reload" >&2
}

if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  case $(systemctl show --property ActiveState --value rota.service) in
  active | reloading) upgrade "$(systemctl show --property MainPID --value rota.service)" ;;
  activating) systemctl restart --no-block rota.service ;; # it has no jobs yet
  esac
fi
if [ -e /etc/systemd/system/rota.service ]; then
  echo "rota: /etc/systemd/system/rota.service is used instead of the unit of this package. Remove it at the next restart
rota: of the service, and move your changes to an override with \"systemctl edit rota\"." >&2
fi
if [ -n "$first" ]; then
  echo "rota: next, run \"rota init\" to create or join a cluster."
fi
