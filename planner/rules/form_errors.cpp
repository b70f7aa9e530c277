#include "planner/rules/form_errors.hpp"

#include <algorithm>
#include <array>

namespace planner::rules {
namespace {

constexpr std::array kErrors{
    FormError{"invalid-syntax",
              "The text is not TOML, YAML or JSON, or not UTF-8. For TOML only the first such error is reported.",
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
    FormError{"too-large",
              "More than swarmplan reads: of a spec 12 MiB, 300,000 nodes, 10,000 managers in one place, 10,000 "
              "services, 1,200,000 tasks, "
              "100 kinds of domains and 100,000 links; of a dump 32 MiB, of a stack file 4 MiB.",
              "Write counts (workers = 1000) instead of single nodes, or split the file."},
    FormError{"missing-file", "A file that the spec or a compose file names cannot be read.",
              "Put the file there; paths are relative to the spec, and in compose files to the first compose file."},
    FormError{"invalid-compose",
              "Something in a compose file that `docker stack deploy` refuses or reads as something else, and that no "
              "stack file can express.",
              "Write it in the form that Swarm accepts: docs/compose.md lists every key."},
    FormError{"unknown-file", "A file that is not a spec, a stack file or a node dump.",
              "Name specs *.toml, stack files *.yml or *.yaml, and node dumps (docker node inspect) *.json."},
};

}  // namespace

std::span<const FormError> form_errors() { return kErrors; }

const FormError* find_form_error(std::string_view name) {
  const auto found = std::ranges::find(kErrors, name, &FormError::name);
  return found == kErrors.end() ? nullptr : &*found;
}

}  // namespace planner::rules
