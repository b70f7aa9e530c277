## Completion for bash: it passes on what is typed, and the program answers what may follow.
## Readline completes $2, the text after the last of its word breaks, which include = and :. The text before it stays.
## It also works in bash 3.2 of macOS. That has no `compopt`, so Readline completes files whenever there is no answer.
# bash completion for swarmplan
_swarmplan() {
  local line=${COMP_LINE:0:COMP_POINT} word before
  local -a words
  read -ra words <<<"$line"
  [[ $line == *[[:space:]] ]] && words+=('')
  before=${words[${#words[@]} - 1]%"$2"}
  COMPREPLY=()
  while IFS=$'\t' read -r word _; do
    if [[ $word == :files ]]; then
      compopt -o filenames 2>/dev/null && mapfile -t COMPREPLY < <(compgen -f -- "$2")
    else
      COMPREPLY+=("${word#"$before"}")
      [[ $word == *= ]] && compopt -o nospace 2>/dev/null
    fi
  done < <("${words[0]/#\~/$HOME}" __complete "${words[@]:1}" 2>/dev/null)
}
if ((BASH_VERSINFO[0] < 4)); then complete -o default -F _swarmplan swarmplan; else complete -F _swarmplan swarmplan; fi
