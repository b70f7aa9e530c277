## Completion for bash: it passes on what is typed, and the program answers what may follow.
## Readline completes $2, the text after the last of its word breaks, which include = and :. The text before it stays.
# bash completion for swarmplan
_swarmplan() {
  local line=${COMP_LINE:0:COMP_POINT} word before
  local -a words
  read -ra words <<<"$line"
  [[ $line == *[[:space:]] ]] && words+=('')
  before=${words[-1]%"$2"}
  COMPREPLY=()
  while IFS=$'\t' read -r word _; do
    if [[ $word == :files ]]; then
      compopt -o filenames
      mapfile -t COMPREPLY < <(compgen -f -- "$2")
    else
      COMPREPLY+=("${word#"$before"}")
      [[ $word == *= ]] && compopt -o nospace
    fi
  done < <("${words[0]/#\~/$HOME}" __complete "${words[@]:1}" 2>/dev/null)
}
complete -F _swarmplan swarmplan
