#include "planner/rules/explain/form_errors.hpp"

#include <algorithm>
#include <array>

#include "planner/rules/explain/limits_text.hpp"

namespace planner::rules {
namespace {

constexpr std::array kErrors{
    FormError{"invalid-syntax",
              "The text is not TOML, YAML or JSON, or it is not UTF-8. For TOML only the first such error "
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
              "Rename one of the two; ids of nodes, locations and domains are unique over the spec."},
    FormError{"invalid-place", "Locations that do not form groups, regions, zones and racks.",
              "A table with nodes is a zone, a table of zones is a region, and a table of regions is a group; do not "
              "mix two kinds in one table."},
    FormError{"unknown-reference",
              "A reference to a location, node, failure domain or kind of domain that does not exist.",
              "Write the full id as it is declared (\"us.west.az-1\"), or declare it."},
    FormError{"missing-key", "A required key is missing.", "Add the key that the message names."},
    FormError{"conflicting-keys", "Keys or values that contradict each other.",
              "Keep one of the two that the message names."},
    FormError{"too-large", "More than swarmplan reads or plans within 512 MB of memory.",
              "Do what the message says: most often, check a number, write counts (workers = 1000) instead of single "
              "nodes, or split the file."},
    FormError{"missing-file", "A file that the spec or a compose file names cannot be read.",
              "Put the file there; paths are relative to the spec, and in compose files to the first compose file."},
    FormError{"invalid-compose",
              "Something in a compose file that `docker stack deploy` refuses or reads as something else, and that no "
              "stack file can express.",
              "Write it in the form that Swarm accepts: `swarmplan schema compose` lists every key."},
    FormError{"unknown-file", "A file of another kind than the command needs, or of no known kind.",
              "Use the command that the message names. Name specs `*.toml`, stack files `*.yml` or `*.yaml`, and "
              "snapshots (docker node inspect) `*.json`."},
};

}  // namespace

std::span<const FormError> form_errors() {
  static const std::string kLimits = limits_text();
  static const auto kWithLimits = [] {
    auto errors = kErrors;
    std::ranges::find(errors, "too-large", &FormError::name)->details = kLimits;
    return errors;
  }();
  return kWithLimits;
}

const FormError* find_form_error(std::string_view name) {
  const std::span<const FormError> errors = form_errors();
  const auto found = std::ranges::find(errors, name, &FormError::name);
  return found == errors.end() ? nullptr : &*found;
}

}  // namespace planner::rules
