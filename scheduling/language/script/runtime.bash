# The functions that a script for the default shell calls once it has been rewritten. docs/design/scripts.md explains them.
#
# Callers hide these functions from set -x with 2>/dev/null, so messages go to descriptor 219. They pass $_ as the last
# argument, and most functions return the status with which they were called, so the script sees no change in $_ and $?.
# A trap of the script can run inside a function, so even local names have the prefix. To start quickly, a script gets only the
# functions that it names and those that they name; _rota_library holds all of them.

# _rota_begin runs before the script.
_rota_begin() {
  export -n _rota_needed _rota_library
  _rota_on=1 _rota_piping=0 _rota_depth=0
  _rota_advice='; if that is expected, write "if COMMAND; then ...; fi" or "{ COMMAND || true; }"'
  _rota_trap='{ _rota_error "$LINENO" "$_"; } 219>&2 2>/dev/null || BASH_COMMAND=$_rota_command eval "$_rota_then"'
  shopt -s inherit_errexit 2>/dev/null || :
  set -E
  trap "$_rota_trap" ERR
}

# _rota_load NAME ARGUMENT calls a function that the script does not need at its start.
_rota_load() {
  eval "${_rota_library-}"
  _rota_library=
  "_rota_$1" "$2"
}

_rota_keep() { return; }

_rota_relax() {
  local _rota_status=$?
  set +e
  return "$_rota_status"
}

_rota_is_strict() { [[ -o errexit || ${_rota_strict-} ]]; }

# _rota_report LINE STATUS DETAIL prints the message that package errorline recognizes.
_rota_report() { builtin echo "rota: line $1 of the script failed with status $2: $3" >&219; }

# _rota_is_unread reports whether standard output is a pipe that has lost its reader. Only then does it count as readable.
_rota_is_unread() { [[ -p /dev/fd/1 ]] && builtin read -t 0 -u 1; }

# _rota_real sets _rota_real to the last status of a pipe that is neither success nor SIGPIPE, or to 0.
_rota_real() {
  local _rota_part
  _rota_real=0
  for _rota_part; do ((_rota_part == 0 || _rota_part == 141)) || _rota_real=$_rota_part; done
}

# _rota_is_forgiven takes the statuses of the current pipe, and reports whether its reader has merely stopped early.
_rota_is_forgiven() {
  _rota_real "$@"
  [[ ${!#} == 0 && ($_rota_real == 0 || ${_rota_reader-} == quiet) ]]
}

# _rota_error LINE is the ERR trap. It fails if the trap has to evaluate _rota_then.
_rota_error() {
  local _rota_status=$? _rota_pipe=("${PIPESTATUS[@]}") _rota_text=$BASH_COMMAND
  _rota_load handle "$1"
}

_rota_handle() {
  local _rota_is_pipe=$((_rota_piping == BASHPID)) _rota_then_exit=${_rota_strict-}
  if ((_rota_is_pipe)) && _rota_is_forgiven "${_rota_pipe[@]}"; then
    [[ ! -o errexit ]] || { set +e; _rota_paused=1; }
    return 0
  fi
  if ((_rota_status == 141 && _rota_depth > _rota_is_pipe)); then # this shell is a part of a pipe
    _rota_real "${_rota_pipe[@]}"
    if ((_rota_real == 0)) && _rota_is_unread; then # continue as plain bash does, with this trap in place of -e
      [[ ! -o errexit ]] || { set +e; _rota_strict=1; }
      return 0
    fi
    _rota_then_exit=$((_rota_real ? _rota_real : 1)) # 141 would be forgiven
  elif [[ $_rota_then_exit ]]; then
    _rota_then_exit=$_rota_status
  fi
  while [[ $_rota_text == *'${_rota_on['*'advice}}}'* ]]; do _rota_text=${_rota_text%%'${_rota_on['*}${_rota_text#*'advice}}}'}; done
  _rota_then= _rota_command=$_rota_text _rota_text=${FUNCNAME[*]:3}
  if [[ ${_rota_handler-} && ($_rota_inherit || $_rota_scope == "$BASHPID:"*"$_rota_text") ]]; then
    ((${#_rota_pipe[@]} > 1)) || _rota_pipe=("$_rota_status")
    printf -v _rota_then '(exit %d)|' "${_rota_pipe[@]}" # restores $? and PIPESTATUS
    _rota_then="{ ${_rota_then%|} && :; } 2>/dev/null; $_rota_handler"$'\n{ :; } 2>/dev/null\n'
  fi
  if _rota_is_strict; then
    [[ ! $_rota_then ]] || { _rota_fail "$_rota_status"; : "${_rota_then_exit:=$_rota_status}"; }
    _rota_then+=${_rota_then_exit:+exit $_rota_then_exit}
    [[ ${_rota_reader-} == quiet && $_rota_is_pipe == 0 ]] || _rota_explain "$1"
  fi
  [[ ! $_rota_then ]]
}

# _rota_explain LINE reports the failure that _rota_error has caught, four calls up.
_rota_explain() {
  local _rota_line=$1 _rota_frame=4 _rota_command=${_rota_command%%$'\n'*}
  while [[ ${BASH_SOURCE[_rota_frame]-$BASH_SOURCE} != "$BASH_SOURCE" ]]; do # the command is in a sourced file
    _rota_line=${BASH_LINENO[_rota_frame++]}
  done
  [[ ${_rota_at-} != $((${#FUNCNAME[@]} - 3)):* ]] || _rota_line=${_rota_at#*:}
  ((!_rota_is_pipe)) || _rota_line=$_rota_pipe_line
  [[ ${_rota_opening-} != "$BASHPID" ]] || _rota_command='a redirection'
  if [[ ${_rota_leaving-} == "$BASHPID" ]]; then # BASH_COMMAND and LINENO do not follow a trap
    _rota_command='a command of the EXIT trap'
    ((${#FUNCNAME[@]} > 4)) || _rota_line=$_rota_exit_line
  fi
  case ${#_rota_pipe[@]}:$_rota_command in
  '1:return "$_rota_hidden"') _rota_line=${_rota_cause%% *} _rota_command=${_rota_cause#* } ;;
  '1:( '*) _rota_command='a subshell' ;;
  '1:: "$_"' | 1:return*_rota_*) _rota_command='a function or a trap' ;;
  1:*_rota_*) _rota_command=${_rota_command%%_rota_*} _rota_command=${_rota_command%"${_rota_command##*[!\$\{ ]}"}... ;;
  1:*) ;;
  *) printf -v _rota_command ' %s' 'commands of the pipe ended with' "${_rota_pipe[@]}" && _rota_command=the$_rota_command ;;
  esac
  ((_rota_status > 128 && _rota_status != 141 && _rota_status != 143)) || _rota_command+=$_rota_advice
  _rota_report "$_rota_line" "$_rota_status" "$_rota_command"
}

# _rota_at LINE records the line of the next command, where LINENO is wrong.
_rota_at() {
  local _rota_status=$?
  _rota_at=${#FUNCNAME[@]}:$1
  return "$_rota_status"
}

# _rota_reached marks the end of a group of statements. After an error in an expansion, bash skips the rest of the group.
_rota_reached() {
  local _rota_status=$?
  _rota_reached=1
  return "$_rota_status"
}

# _rota_resume LINE stops the script unless the previous group has reached its end. LINE is that of the last statement if
# the script ends here, and otherwise 0.
_rota_resume() {
  local _rota_status=$?
  if [[ ! ${_rota_reached-} ]]; then
    exec 2>&219
    builtin echo '  rota has stopped the script at this error. In arithmetic, write 10#$NAME for a number with a leading zero.' >&2
    exit 1
  fi
  _rota_reached=
  if (($1 && _rota_status)) && _rota_is_strict; then
    _rota_report "$1" "$_rota_status" "the last statement ends with a false condition$_rota_advice"
  fi
  return "$_rota_status"
}

# _rota_answer LINE STATUSES INPUT succeeds if the condition before it has ended with one of the statuses that are its
# answers. Status 1 is none if the condition could not open the file INPUT.
_rota_answer() {
  _rota_hidden=$? _rota_cause="$1 a condition has no answer"
  _rota_is_strict && [[ ,$2, == *,$_rota_hidden,* && -r $3 ]] || return "$_rota_hidden"
}

# _rota_filtered LINE INPUT OUTPUT runs after a search that writes to a file has failed. It sets _rota_hidden unless the search has merely
# found nothing.
_rota_filtered() {
  local _rota_pipe=("${PIPESTATUS[@]}")
  _rota_real "${_rota_pipe[@]::${#_rota_pipe[@]}-1}" "$((_rota_pipe[-1] == 1 ? 0 : _rota_pipe[-1]))"
  [[ -r $2 && -w $3 && ! -d $3 ]] || _rota_real=1
  _rota_hidden= _rota_cause="$1 a command before &&"
  if ((_rota_real)) && _rota_is_strict; then _rota_hidden=$_rota_real; fi
  return "$((_rota_real ? _rota_real : _rota_pipe[-1]))"
}

# _rota_probe CONTEXT runs in a substitution after another has failed. It prints 1 if the script may continue, which is
# where bash ignores -e.
_rota_probe() {
  if _rota_is_strict; then
    [[ $1 == untested ]] || exit "$_rota_failed"
    trap - ERR
    set -e
    (exit "$_rota_failed")
  fi
  builtin echo 1
  exit "$_rota_failed"
}

# _rota_before READER LINE, _rota_wrote and _rota_piped run before a pipe, after each of its writers, and after it.
_rota_before() {
  local _rota_status=$?
  _rota_piping=$BASHPID _rota_reader=$1 _rota_pipe_line=$2 _rota_depth=$((${_rota_depth-0} + 1))
  return "$_rota_status"
}

_rota_wrote() {
  local _rota_status=$?
  ((_rota_status != 141)) || _rota_is_unread || return 1
  return "$_rota_status"
}

_rota_piped() {
  local _rota_status=$? _rota_pipe=("${PIPESTATUS[@]}")
  if _rota_is_forgiven "${_rota_pipe[@]}"; then
    _rota_status=0
  elif ((_rota_status == 141 && _rota_real)); then
    _rota_status=$_rota_real
  fi
  [[ ! ${_rota_paused-} ]] || set -e
  _rota_paused= _rota_piping=0 _rota_reader= _rota_depth=$((_rota_depth - 1))
  return "$_rota_status"
}

# _rota_sending begins a process substitution, whose commands run in a subshell after _rota_inside. _rota_sent LINE then sends
# their status to _rota_settle. It is no EXIT trap, because bash 4.4 would not run that inside a pipe.
_rota_sending() {
  local _rota_status=$?
  _rota_depth=1 _rota_reader= _rota_was_strict=
  ! _rota_is_strict || _rota_was_strict=1 _rota_strict=
  set +e
  return "$_rota_status"
}

_rota_inside() {
  local _rota_status=$?
  [[ ! $_rota_was_strict ]] || set -e
  return "$_rota_status"
}

_rota_sent() {
  local _rota_status=$?
  ((_rota_status == 141)) && _rota_is_unread && _rota_status=0
  builtin echo "$_rota_status:$1" >&217
}

# _rota_settle LINE COUNT runs after a statement. It sets _rota_hidden if its redirections or its loop head have failed, or
# if one of its COUNT process substitutions has failed.
_rota_settle() {
  local _rota_status=$? _rota_left=$2 REPLY
  _rota_hidden=
  [[ ${_rota_opening-} != "$BASHPID" ]] || _rota_hidden=1 _rota_cause="$1 a redirection or the head of a loop" _rota_left=0
  _rota_opening=0
  while ((_rota_left--)); do
    if ! builtin read -r -t 30 -u 217; then
      builtin echo "rota: a process substitution on line $1 is still running after 30 seconds, and the script continues" >&219
      break
    fi
    [[ $REPLY == 0:* ]] || _rota_hidden=${REPLY%:*} _rota_cause="${REPLY#*:} a command in a process substitution"
  done
  _rota_is_strict || _rota_hidden=
  return "${_rota_hidden:-$_rota_status}"
}

_rota_is_hidden() {
  local _rota_status=$?
  [[ $_rota_hidden ]] || return "$_rota_status"
}

_rota_raise() { return "$_rota_hidden"; }

# _rota_yield and _rota_adopt STATUS TRAPS LINE surround a command that may set -E or a trap. The script's ERR handler moves
# into a variable, and _rota_error calls it where bash would.
_rota_yield() {
  local _rota_status=$?
  [[ ${_rota_on-} ]] || return "$_rota_status" # another shell runs an exported function
  trap "$_rota_trap" ERR                       # until a subshell sets a trap, it lists those of its parent
  [[ ${_rota_inherit-} ]] || set +E
  return "$_rota_status"
}

_rota_adopt() {
  local _rota_status=$1 _rota_line=$3 _rota_on_error= _rota_exit= _rota_words
  [[ ${_rota_on-} ]] || return "$_rota_status"
  eval "_rota_words=($2)"
  set -- "${_rota_words[@]}"
  while (($# > 3)); do
    if [[ $4 == ERR ]]; then _rota_on_error=$3; else _rota_exit=$3; fi
    shift 4
  done
  if [[ $_rota_on_error != "$_rota_trap" ]]; then # a script may also add to the text of the current trap
    _rota_handler=${_rota_on_error//"$_rota_trap"/"${_rota_handler:-:}"} _rota_scope="$BASHPID:${FUNCNAME[*]:1}"
  fi
  _rota_inherit=
  [[ ! -o errtrace ]] || _rota_inherit=1
  set -E
  trap "$_rota_trap" ERR
  _rota_on_exit "$_rota_exit" "$_rota_line"
  return "$_rota_status"
}

# _rota_on_exit HANDLER LINE sets the EXIT trap, with rota's parts before and after the script's handler.
_rota_on_exit() {
  local _rota_first='{ _rota_leave && :; } 2>/dev/null; ' _rota_last=$'\n{ _rota_load finish "$_rota_stopped"; } 219>&2 2>/dev/null'
  local _rota_text=${1//"$_rota_first"/}
  _rota_text=${_rota_text//"$_rota_last"/}
  [[ $1 == "$_rota_first"* ]] || _rota_exit_line=$2
  [[ ${_rota_watching-} != "$BASHPID" ]] || _rota_text+=$_rota_last
  [[ ! $_rota_text ]] || trap "$_rota_first$_rota_text" EXIT
}

_rota_leave() {
  local _rota_status=$?
  _rota_leaving=$BASHPID
  _rota_fail "$_rota_status"
  return "$_rota_status"
}

# _rota_fail STATUS runs before a trap of the script, whose exit command must not turn a failure into a success.
_rota_fail() {
  _rota_stopped=$1 _rota_failing=$BASHPID
  ! _rota_is_strict || _rota_enforced=1 # the handler may turn -e off
  [[ ! -o posix ]] || return 0          # no function may have the name exit
  exit() { { _rota_load finish "${1-$_rota_stopped}"; } 219>&2 2>/dev/null; }
  export -fn exit
}

# _rota_finish STATUS exits.
_rota_finish() {
  local _rota_failure=0 _rota_strict=${_rota_enforced-}
  if [[ $1 == 0 && $_rota_failing == "$BASHPID" ]]; then
    ! _rota_is_strict || _rota_failure=$_rota_stopped
    [[ $_rota_failure != 0 || ${_rota_watching-} != "$BASHPID" ]] || _rota_check_jobs
    set -- "$_rota_failure"
  fi
  exec 2>&219
  builtin exit "$1"
}
