#include "planner/rules/form_errors.hpp"

#include <algorithm>
#include <array>

namespace planner::rules {
namespace {

constexpr std::array kErrors{
    FormError{"invalid-syntax",
              "The text is not TOML, YAML or JSON, or neither UTF-8 nor UTF-16. For TOML only the first such error "
              "is reported.",
              "Correct the character under the caret; the error often begins just before it."},
    FormError{"unknown-key", "A key that is not allowed in its table.",
              "Use the name that the message suggests, or move the key to the table where it belongs."},
    FormError{"wrong-type", "A value of a type that its key does not accept.",
              "Write what the message expects: numbers without quotes, texts with quotes."},
    FormError{"out-of-range", "A number that is too small or too large for its key.",
              "Choose one in the range that the message names."},
    FormError{"invalid-value", "A value of the right type that does not have the form its key needs.",
              "Write it in the form that the message shows."},
    FormError{"invalid-name", "A name with characters or of a length that are not allowed for names of its kind.",
              "Rename it within what the message allows; quotes do not allow more."},
    FormError{"duplicate-name", "One name for two things.",
              "Rename one of the two places in the file; ids of nodes, places and domains are unique over the spec."},
    FormError{"invalid-place", "Places that do not form groups, regions, zones and racks.",
              "A place with a role is a zone, a place of zones a region, a place of regions a group; do not mix two "
              "kinds in one table."},
    FormError{"unknown-reference", "A reference to a place, node, domain or level that does not exist.",
              "Write the full id as it is declared (\"us.west.az-1\"), or declare it."},
    FormError{"missing-key", "A required key is missing.", "Add the key that the message names."},
    FormError{"conflicting-keys", "Keys or values that contradict each other.",
              "Keep one of the two that the message names."},
    // The numbers are those of text/size_limits.hpp and pipeline/memory_needed.cpp.
    FormError{"too-large", "More than swarmplan reads or plans within 512 MB of memory.",
              "Do what the message says: most often, check a number, write counts (workers = 1000) instead of single "
              "nodes, or split the file.",
              "A spec: 12 MiB; 800,000 values, tables and comments; 100,000 places and pools, and 150,000 with named "
              "nodes, links and parts of services; 300,000 nodes; 10,000 managers; 100,000 links; 100 kinds of "
              "domains, 10,000 domains of a kind, 20,000 in all, with 3,000,000 members together; 50 MB of labels, "
              "defaults and names, counted wherever they apply; 10,000 errors.\n"
              "A spec or a dump: 10,000 services, where per_zone and strict_zone count once for each zone; 1,200,000 "
              "tasks; and an estimate of 400 MB for all parts together, in which a node counts about 1 kB, a label on "
              "it 0.1 kB, a pool or link 1 kB, a place or domain 1.5 kB, a task 0.25 kB, a service 20 kB, 0.6 kB more "
              "for each zone and 1 kB for each item of its lists, and a DNS record 80 kB and 3 kB for each region and "
              "load balancer.\n"
              "A dump: 96 MiB and 25,000,000 lines, where a task counts without its indentation and its spec, about "
              "0.7 kB; 100,000 nodes; 300,000 objects, each of 300,000 values; 400,000 labels, options and items of "
              "lists.\n"
              "A stack or compose file: 4 MiB; 400,000 keys and values, aliases expanded; 30,000 services, whose "
              "names take 40 MB if counted for each of their values; 100,000 entries that deploy refuses.\n"
              "The compose files of a spec: 100 files; 30 MB with aliases, variables and env files expanded, where a "
              "value counts 100 bytes more than its text.\n"
              "An env file: 1 MiB. lint lists 30,000 findings of a file.\n"
              "The limits hold for each file with those that it names. Whatever else needs more than 512 MB, such as "
              "many large files at once, ends the command with one line and exit code 2; SWARMPLAN_MEMORY_MB sets "
              "another number of megabytes for that."},
    FormError{"missing-file", "A file that the spec or a compose file names cannot be read.",
              "Put the file there; paths are relative to the spec, and in compose files to the first compose file."},
    FormError{"invalid-compose",
              "Something in a compose file that `docker stack deploy` refuses or reads as something else, and that no "
              "stack file can express.",
              "Write it in the form that Swarm accepts: docs/compose.md lists every key."},
    FormError{"unknown-file", "A file of another kind than the command needs, or of no known kind.",
              "Use the command that the message names. Name specs *.toml, stack files *.yml or *.yaml, and dumps "
              "(docker node inspect) *.json."},
};

}  // namespace

std::span<const FormError> form_errors() { return kErrors; }

const FormError* find_form_error(std::string_view name) {
  const auto found = std::ranges::find(kErrors, name, &FormError::name);
  return found == kErrors.end() ? nullptr : &*found;
}

}  // namespace planner::rules
