# The functions for a script that starts commands with &. They follow the conventions of runtime.bash.

# _rota_own forgets the jobs that a subshell has inherited. _rota_jobs maps the PID of each job whose status the script has
# not seen to its line, and _rota_seen counts the statuses that wait -n has returned.
_rota_own() { [[ ${_rota_owner-} == "$BASHPID" ]] || _rota_owner=$BASHPID _rota_jobs=() _rota_seen=(); }

# _rota_started LINE records the job that the script has just started.
_rota_started() {
  declare -F kill >/dev/null || kill() { { _rota_kill "$@" && :; } 219>&2 2>/dev/null; }
  declare -F wait >/dev/null || wait() { { _rota_wait "$@" && :; } 219>&2 2>/dev/null; }
  _rota_own
  _rota_jobs[$!]=$1
  if shopt -q checkjobs && [[ ${_rota_watching-} != "$BASHPID" ]]; then _rota_watch; fi
}

# _rota_kill forgets the jobs that it signals, because their status says nothing about their work.
_rota_kill() {
  local _rota_word IFS=' '
  _rota_own
  [[ " $* " == *\ -@(0|l|s\ 0|n\ 0)\ * ]] || for _rota_word; do
    case $_rota_word in
    0 | "-$$") _rota_jobs=() ;;
    %*) unset "_rota_jobs[0+$(jobs -p "$_rota_word" || echo 0)]" ;;
    *[!0-9]* | '') ;;
    *) unset "_rota_jobs[$_rota_word]" ;;
    esac
  done
  builtin kill "$@" 2>&$((LINENO = BASH_LINENO[1], 219))
  _rota_hidden=$? _rota_cause="${BASH_LINENO[1]} kill $*"
  return "$_rota_hidden"
}

# _rota_await calls wait, and sets _rota_last. A trap that interrupts it runs with the script's standard error.
_rota_await() {
  local -
  set +x
  { command wait "$@" 2>&$((LINENO = _rota_caller, 2)); _rota_last=$?; } 2>&219 # no signal interrupts "builtin wait" in bash 4.4
}

# _rota_collect PID waits for a job, and records its failure. It fails if a signal has interrupted it.
_rota_collect() {
  local _rota_line=${_rota_jobs[$1]-}
  _rota_await "$1"
  if ((_rota_last > 128)) && builtin kill -0 "$1"; then return 1; fi
  unset "_rota_jobs[$1]"
  # A program such as pkill may have signalled the job.
  [[ $_rota_line && $_rota_last != 0 && ($_rota_last != 143 || ${BASH_EXECUTION_STRING-} != *kill*) ]] || return 0
  ((_rota_seen[_rota_last]-- > 0 || _rota_failure)) || _rota_failure=$_rota_last _rota_cause="$_rota_line a command in the background"
}

# _rota_wait is wait, but it fails if any of the jobs has failed.
_rota_wait() {
  local _rota_job _rota_last=0 _rota_failure=0 _rota_caller=${BASH_LINENO[1]} IFS=' '
  _rota_own
  _rota_cause="$_rota_caller wait $*"
  if [[ $* == *[!0-9\ ]* ]]; then
    _rota_await "$@"
    ((_rota_last == 127 || _rota_seen[_rota_last]++))
  else
    for _rota_job in ${*:-${!_rota_jobs[*]}}; do _rota_collect "$_rota_job" || return "$_rota_last"; done
    (($#)) || _rota_await
  fi
  _rota_is_strict || _rota_failure=0
  _rota_hidden=$((_rota_failure ? _rota_failure : _rota_last))
  return "$_rota_hidden"
}

# _rota_watch makes _rota_finish run after the script's own EXIT handler, even if that calls exit.
_rota_watch() {
  local _rota_exit='{ _rota_leave && :; } 2>/dev/null; eval "$_rota_cleanup"; { _rota_finish "$_rota_code"; } 219>&2 2>/dev/null'
  _rota_watching=$BASHPID
  trap "$_rota_trap" ERR # until a subshell sets a trap, it lists those of its parent
  eval "set -- $(trap -p EXIT)"
  [[ ${3-} == "$_rota_exit" ]] || _rota_cleanup=${3-}$'\n{ :; } 2>/dev/null'
  trap "$_rota_exit" EXIT
}

_rota_leave() {
  _rota_code=$?
  exit() { { _rota_finish "${1-$_rota_code}"; } 219>&2 2>/dev/null; }
  return "$_rota_code"
}

# _rota_finish STATUS exits, and fails if a job has failed or still runs. Jobs get half a second in which to end.
_rota_finish() {
  local _rota_job _rota_last _rota_failure=0 _rota_caller=0 _rota_patience=10
  _rota_own
  [[ $1 == 0 ]] || builtin exit "$1"
  for _rota_job in "${!_rota_jobs[@]}"; do
    while builtin kill -0 "$_rota_job" && ((_rota_patience-- > 0)); do sleep 0.05 || :; done
    if builtin kill -0 "$_rota_job"; then
      _rota_report "${_rota_jobs[_rota_job]}" 1 'its command still runs in the background as the script ends; add "wait", or stop it with "kill"'
      builtin exit 1
    fi
    _rota_collect "$_rota_job" || :
  done
  ((_rota_failure)) && _rota_is_strict || builtin exit 0
  _rota_report "${_rota_cause%% *}" "$_rota_failure" "${_rota_cause#* }$_rota_advice"
  builtin exit "$_rota_failure"
}
