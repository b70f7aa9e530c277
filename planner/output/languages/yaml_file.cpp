#include "planner/output/languages/yaml_file.hpp"

#include "planner/base/yaml/print_yaml.hpp"

namespace planner {
inline namespace languages {

Yaml YamlLanguage::comments(const std::vector<std::string>& lines) {
  std::string result;
  for (const std::string& line : lines) result += "# " + yaml::yaml_comment(line) + "\n";
  return Yaml::unchecked(std::move(result));
}

Yaml YamlLanguage::document(const yaml::YamlValue& tree) { return Yaml::unchecked(yaml::print_yaml(tree)); }

}  // namespace languages
}  // namespace planner
