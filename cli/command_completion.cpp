// Completion scripts for bash, zsh and fish. They pass on what is typed and ask the program what may follow
// (command_complete.cpp), so they fit every version of it.
#include "cli/commands.hpp"
#include "cli/console/colours.hpp"

namespace cli {
namespace {

// Readline completes what comes after the last of its own word breaks, which = and : are: $2. What is before stays.
constexpr std::string_view kBash = R"(# bash completion for swarmplan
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
)";

constexpr std::string_view kZsh = R"(#compdef swarmplan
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
)";

constexpr std::string_view kFish = R"(# fish completion for swarmplan
function __swarmplan_complete
    set -l words (commandline -opc)
    set -l typed (commandline -ct)
    for line in ($words[1] __complete $words[2..] "$typed" 2>/dev/null)
        if test "$line" = :files
            set -l before (string match -r '^.*=' -- "$typed")
            for path in (__fish_complete_path (string replace -r '^.*=' '' -- "$typed"))
                echo -- "$before$path"
            end
        else
            echo -- "$line"
        end
    end
end
complete -c swarmplan -f -a '(__swarmplan_complete)'
)";

}  // namespace

ExitCode command(const CompletionArguments& arguments, Streams& streams) {
  print(streams, arguments.shell == "bash" ? kBash : arguments.shell == "zsh" ? kZsh : kFish, Look::source);
  return ExitCode::done;
}

}  // namespace cli
