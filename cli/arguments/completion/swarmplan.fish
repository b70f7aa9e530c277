## Completion for fish: it passes on what is typed, and the program answers what may follow.
# fish completion for swarmplan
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
