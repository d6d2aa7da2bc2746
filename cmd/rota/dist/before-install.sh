#!/bin/sh
# Runs before any file is replaced, and refuses an upgrade that the running node cannot follow. Package preflight makes
# the same decision for a reload. This script cannot use it, because the new program is not unpacked yet.
set -e
action=$1 # "install", "upgrade" or "abort-upgrade" from dpkg, or a number from rpm
[ "$action" != abort-upgrade ] && [ -d /run/systemd/system ] || exit 0
supervisor=$(systemctl show --property MainPID --value rota.service 2>/dev/null) || exit 0
[ "${supervisor:-0}" != 0 ] || exit 0

# These are model.MinVersion and model.MinFormat.
min_version=0.6.0
min_format=11
# build.sh fills this in.
version=@VERSION@

# Runs a program of rota, ignoring root's context and environment, and prints its JSON output.
query() { env -u ROTA_ADDR -u ROTA_TOKEN timeout 10 "$@" -o json 2>/dev/null; }

# Prints a number from that output.
number() { # FIELD PROGRAM ARGUMENT...
  field=$1
  shift
  query "$@" | sed -n "s/^  \"$field\": *\([0-9]*\).*/\1/p"
}

# Prints the newest log format of a program, or nothing if the program does not run. Version 0.1.0 prints no format.
format_of() { # PROGRAM
  if "$1" version >/dev/null 2>&1; then number log_format "$1" version | grep . || echo 2; fi
}

# Prints the value of a flag of the running service.
flag() { # NAME
  tr '\0' '\n' <"/proc/$supervisor/cmdline" | sed -n -e "s/^--$1=//p" -e "/^--$1\$/{n;p;}" | tail -n 1
}

# Prints the value of a setting that is a string, from a flag or from the configuration file.
setting() { # NAME
  flag "$(echo "$1" | tr _ -)" | grep . || sed -n "s/^[^#/a-z]*$1[[:space:]]*=[[:space:]]*\"\{0,1\}\([^\"[:space:]]*\).*/\1/p" "$settings" 2>/dev/null || true
}

is_worker() {
  tr '\0' '\n' <"/proc/$supervisor/cmdline" | grep -Eqx -- '--worker(=true)?' || [ "$(setting worker)" = true ]
}

is_old() { [ "${1:-$min_format}" -lt "$min_format" ]; }

refuse() { # REASON
  echo "rota: this upgrade is not supported: $1
rota: Nothing was installed, and the service keeps running its current version." >&2
  if [ "$action" = upgrade ]; then # dpkg now runs the installed package's after-install.sh, which cannot be prevented
    echo "rota: If the next lines say that the agent was replaced, they mean a reload of that same version." >&2
  fi
  exit 1
}

refuse_old() { # PROCESS FORMAT STEP
  case $2 in
  7) release=0.2.0 ;;
  8) release=0.3.0 ;;
  9) release=0.4.0 ;;
  10) release=0.5.0 ;;
  *) release=0.1.0 ;;
  esac
  refuse "the running $1 is version $release, but rota $version needs $min_version or later.
rota: $3"
}

settings=$(flag config)
case $settings in
"") settings=/etc/rota/agent.hcl ;;
[!/]*) settings=/proc/$supervisor/cwd/$settings ;;
esac

# The agent runs the program on disk, because each package reloads the service.
program=$(tr '\0' '\n' <"/proc/$supervisor/cmdline" | head -n 1)
supervisor_format=$(format_of "/proc/$supervisor/exe")
agent_format=$(format_of "$program")
if is_old "$agent_format"; then
  refuse_old agent "$agent_format" \
    "Upgrade to $min_version and restart the service first. Or stop all servers, install this package on each, and start them."
fi

# A newer agent raises an old format by itself. A worker has no API to ask.
if [ "$agent_format" = "$min_format" ] && ! is_worker; then
  format=$(number format "$program" --context none settings)
  if [ -z "$format" ]; then # The agent does not respond, so only its hold is known.
    data_dir=$(setting data_dir)
    format=$(sed -n 's/^[[:space:]]*\([0-9][0-9]*\)[[:space:]]*$/\1/p' "${data_dir:-/var/lib/rota}/format-hold" 2>/dev/null || true)
  fi
  if is_old "$format"; then
    refuse "the running agent is version $min_version, but its cluster still writes log format $format, and rota $version needs format $min_format.
rota: Upgrade every server to $min_version, run \"rota upgrade release\" on each, and wait until \"rota upgrade\" shows format $min_format."
  fi
  oldest_worker=$(query "$program" --context none nodes --role worker --health ok | sed -n 's/^ *"format": *\([0-9][0-9]*\).*/\1/p' | sort -n | head -n 1)
  if is_old "$oldest_worker"; then
    refuse "the cluster has workers that are older than version $min_version, and rota $version would refuse them.
rota: Upgrade them to $min_version first. \"rota nodes --role worker -o wide\" shows their versions."
  fi
fi

if is_old "$supervisor_format"; then
  refuse_old supervisor "$supervisor_format" "Restart the service first, which stops the jobs on this node:
rota:   rota node maintenance $(uname -n) --wait && systemctl restart rota && rota node ready $(uname -n)"
fi
