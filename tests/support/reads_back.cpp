#include "tests/support/reads_back.hpp"

#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/base/yaml/yaml_tree.hpp"

namespace planner::test {
namespace {

std::string first_difference(const yaml::YamlValue& tree, const yaml::YamlValue& read, const std::string& path) {
  if (tree.kind != read.kind || tree.items.size() != read.items.size() || tree.entries.size() != read.entries.size())
    return path + ": another shape";
  if (tree.is_scalar()) {
    const auto is_string = [](const yaml::YamlValue& value) {
      const yaml::ScalarType type = yaml::type_of(value);
      return type != yaml::ScalarType::integer && type != yaml::ScalarType::real && type != yaml::ScalarType::boolean;
    };
    if (tree.text != read.text || is_string(tree) != is_string(read))
      return path + ": " + tree.text + " | " + read.text;
  }
  for (std::size_t i = 0; i < tree.items.size(); ++i)
    if (std::string found = first_difference(tree.items[i], read.items[i], path + "." + std::to_string(i));
        !found.empty())
      return found;
  for (std::size_t i = 0; i < tree.entries.size(); ++i) {
    const std::string below = path + "." + tree.entries[i].key;
    if (tree.entries[i].key != read.entries[i].key) return below + ": another key";
    if (std::string found = first_difference(tree.entries[i].value, read.entries[i].value, below); !found.empty())
      return found;
  }
  return {};
}

}  // namespace

std::string changed_by_printing(const yaml::YamlValue& tree) {
  const yaml::YamlReading reading = yaml::read_yaml(yaml::print_yaml(tree), "stack.yml");
  return reading.root ? first_difference(tree, *reading.root, "") : "it cannot be read";
}

}  // namespace planner::test
