## Completion for zsh: it passes on what is typed, and the program answers what may follow.
#compdef swarmplan
# zsh completion for swarmplan
_swarmplan() {
  local line word
  local -a whole begun
  for line in "${(@f)$(${(Q)words[1]/#\~/$HOME} __complete "${(@Q)words[2,CURRENT-1]}" "${(Q)PREFIX}" 2>/dev/null)}"; do
    word=${${line%%$'\t'*}//:/\\:}
    if [[ $line == :files ]]; then
      compset -P '*='
      _files
    elif [[ $word == *= ]]; then
      begun+=("$word:${line#*$'\t'}")
    elif [[ -n $word ]]; then
      whole+=("$word:${line#*$'\t'}")
    fi
  done
  _describe -t words word whole -- begun -S ''
}
if [[ $funcstack[1] == _swarmplan ]]; then _swarmplan "$@"; else compdef _swarmplan swarmplan; fi
