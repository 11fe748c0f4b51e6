
# Completes names that only the cluster knows, where the script above has nothing to offer.
_mqctl_names() {
  # A subshell: what is set here ends with it. COMP_WORDS would have addresses broken at each colon.
  local line=${COMP_LINE:0:$COMP_POINT} current='' before='' command='' fields=2
  local -a ask=()
  set -f
  [ -z "${ZSH_VERSION-}" ] || setopt sh_word_split
  case $line in
    *[[:space:]]) ;;
    *) current=${line##*[[:space:]]} ;;
  esac
  set -- ${line%"$current"}
  while shift && [ $# -gt 0 ]; do
    before=''
    case $1 in
      --endpoints | --context | --ca | --cert | --key | --user | --secret-file)
        before=$1
        [ $# -gt 1 ] && ask+=("$1" "$2") && before='' && shift ;;
      -c | --config)
        before=$1
        # Behind a command it is not the one that says where the controllers are.
        [ $# -gt 1 ] && { [ -n "$command" ] || ask+=("$1" "$2"); } && before='' && shift ;;
      --tls) ask+=("$1") ;;
      --all | --dry-run | --follow | --full | --headers | --inputs | --may-lose | --troubled | --unclean | --wait | --yes) ;;
      -*) before=$1 ;;
      *) command="$command $1" ;;
    esac
  done
  case $current in
    */*) fields=1,2 ;;
  esac
  case $before$command in
    --context* | " context use" | " context remove")
      mqctl context list -o plain | cut -f2 ;;
    --group* | " group describe" | " group check" | " group elect" | " group switchover" | " group compare" | " group repair" | \
      " group add" | " group admit" | " group retire" | " group rebuild" | \
      " group clean" | " group replace" | " group expect" | " events" | " pause" | " resume" | " group truncated list" | \
      " group truncated show" | " group truncated export" | " group truncated resend" | " group truncated dismiss")
      mqctl "${ask[@]}" group list --timeout 1s -o plain | cut -f"$fields" | tr '\t' / ;;
    --machine*)
      mqctl "${ask[@]}" machines --timeout 1s -o plain | cut -f1 ;;
    -*) ;;
    " node promote" | " node remove" | " node replace" | " node replace "* | " node transfer" | " node drain" | " node undrain")
      mqctl "${ask[@]}" node list --timeout 1s -o plain | cut -f1 ;;
  esac < /dev/null 2> /dev/null | grep -x '[A-Za-z0-9._/-]*' # A broker may call itself whatever it likes, and bash would expand that.
}

_complete_mqctl_with_names() {
  _complete_mqctl "$@"
  if [ ${#COMPREPLY[@]} -eq 0 ]; then
    COMPREPLY=($(compgen -W "$(_mqctl_names)" -- "${COMP_WORDS[COMP_CWORD]}"))
  fi
}

complete -F _complete_mqctl_with_names -o default mqctl mqctl.sh mqctl.bash
