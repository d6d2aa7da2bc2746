# The functions for a script that starts commands with &. They follow the conventions of runtime.bash. _rota_kills is set
# if the script has a command such as kill or pkill.

# _rota_own forgets the jobs that a subshell has inherited. _rota_jobs maps the PID of each job whose status the script has
# not seen to its line. _rota_signalled marks those that may have survived a signal, and _rota_seen counts the statuses that
# wait -n has returned.
_rota_own() { [[ ${_rota_owner-} == "$BASHPID" ]] || _rota_owner=$BASHPID _rota_jobs=() _rota_signalled=() _rota_seen=(); }

# _rota_started LINE records the job that the script has just started.
_rota_started() {
  [[ ${_rota_on-} ]] || return 0
  declare -F kill >/dev/null || kill() { { _rota_kill "$@" && :; _rota_excuse; _rota_raise && :; } 219>&2 2>/dev/null; }
  declare -F wait >/dev/null || wait() { { _rota_wait "$@" && :; _rota_excuse; _rota_raise && :; } 219>&2 2>/dev/null; }
  export -fn kill wait
  _rota_own
  _rota_jobs[$!]=$1
  # A subshell may leave a job for the script to stop later.
  if shopt -q checkjobs && [[ ${_rota_watching-} != "$BASHPID" && ($BASHPID == "$$" || ! ${_rota_kills-}) ]]; then
    _rota_watching=$BASHPID
    trap "$_rota_trap" ERR # as in _rota_yield
    eval "set -- $1 $(trap -p EXIT)"
    _rota_on_exit "${4-}" "$1"
  fi
}

# _rota_kill is kill, with its status in _rota_hidden. It forgets the jobs that it stops, whose status says nothing about their work.
_rota_kill() {
  local _rota_word _rota_words _rota_text
  _rota_own
  printf -v _rota_text '%s ' "$@"
  _rota_cause="${BASH_LINENO[1]} kill ${_rota_text% }"
  [[ $_rota_text == -@(0|l|s\ 0|n\ 0)\ * ]] || for _rota_word; do
    case $_rota_word in
    0 | "-$$") _rota_words=("${!_rota_jobs[@]}") ;;
    %*) mapfile -t _rota_words <<<"$(jobs -l "$_rota_word" | grep -o ' [0-9][0-9]* ' || echo 0)" ;;
    *[!0-9-]* | *[!0-9] | '') continue ;;
    *) _rota_words=("${_rota_word#-}") ;;
    esac
    for _rota_word in "${_rota_words[@]}"; do
      _rota_signalled[_rota_word]=1
      [[ $_rota_text == -?(s\ )?(SIG)@(HUP|USR?|CONT|STOP|WINCH)\ * ]] || unset "_rota_jobs[$_rota_word]"
    done
  done
  builtin kill "$@" 2>&$((LINENO = BASH_LINENO[1], 219))
  _rota_hidden=$? _rota_harmless=1
}

# _rota_excuse lets the EXIT trap continue after kill has found no process, or after wait has returned the status of a job
# that the script has stopped. The substitution prints its word only if the command is tested.
_rota_excuse() {
  if [[ ${_rota_leaving-} != "$BASHPID" ]] || ((!_rota_hidden || !_rota_harmless)); then return 0; fi
  local _rota_tested=$(trap - ERR; false; builtin echo tested)
  [[ $_rota_tested ]] || _rota_hidden=0
}

# _rota_await calls wait, and sets _rota_last. A trap that interrupts it runs with the script's standard error. In bash 4.4, no
# signal would interrupt "builtin wait".
_rota_await() {
  local _rota_tracing=
  [[ ! -o xtrace ]] || { set +x; _rota_tracing=1; }
  { command wait "$@" 2>&$((LINENO = _rota_caller, 2)); _rota_last=$?; } 2>&219
  [[ ! $_rota_tracing ]] || set -x
}

# _rota_collect PID waits for a job, and records its failure. It fails if a signal has interrupted it.
_rota_collect() {
  local _rota_line=${_rota_jobs[$1]-}
  _rota_await "$1"
  if ((_rota_last > 128)) && builtin kill -0 "$1"; then return 1; fi
  unset "_rota_jobs[$1]"
  [[ $_rota_line ]] && ((_rota_last > 0 && !(_rota_last > 128 && _rota_signalled[$1]) && !(_rota_last == 143 && ${_rota_kills-0}))) || return 0
  ((_rota_seen[_rota_last]-- > 0 || _rota_failure)) || _rota_failure=$_rota_last _rota_cause="$_rota_line a command in the background"
}

# _rota_wait is wait, with its status in _rota_hidden. That is a failure if any of the jobs has failed.
_rota_wait() {
  local _rota_job _rota_others _rota_last=0 _rota_failure=0 _rota_caller=${BASH_LINENO[1]}
  _rota_own
  _rota_cause="$_rota_caller wait" _rota_harmless=0
  printf -v _rota_job %s "$@"
  if [[ $_rota_job == *[!0-9]* || $# != 0 && ! $_rota_job ]]; then
    _rota_await "$@"
    ((_rota_last == 127 || _rota_seen[_rota_last]++))
  elif (($#)); then
    for _rota_job; do _rota_collect "$_rota_job" || { _rota_hidden=$_rota_last; return; }; done
    _rota_harmless=$((!_rota_failure && _rota_signalled[_rota_job]))
  else
    for _rota_job in "${!_rota_jobs[@]}"; do _rota_collect "$_rota_job" || { _rota_hidden=$_rota_last; return; }; done
    # The other jobs are named too, because wait alone could block on a substitution such as exec > >(tee log).
    mapfile -t _rota_others <<<"$(jobs -rp)"
    [[ ! $_rota_others ]] || _rota_await "${_rota_others[@]}"
    _rota_last=0
  fi
  _rota_is_strict || _rota_failure=0
  _rota_hidden=$((_rota_failure ? _rota_failure : _rota_last))
}

# _rota_check_jobs sets _rota_failure if a job has failed, or still runs after half a second.
_rota_check_jobs() {
  local _rota_job _rota_last _rota_caller=0 _rota_patience=10
  for _rota_job in "${!_rota_jobs[@]}"; do
    [[ ! ${_rota_signalled[_rota_job]-} ]] || continue
    while builtin kill -0 "$_rota_job" && ((_rota_patience-- > 0)); do sleep 0.05 || :; done
    if builtin kill -0 "$_rota_job"; then
      _rota_report "${_rota_jobs[_rota_job]}" 1 'its command still runs in the background as its shell ends; add "wait", or stop it with "kill"'
      _rota_failure=1
      return 0
    fi
    _rota_collect "$_rota_job" || :
  done
  _rota_is_strict || _rota_failure=0
  ((_rota_failure == 0)) || _rota_report "${_rota_cause%% *}" "$_rota_failure" "${_rota_cause#* }$_rota_advice"
}
