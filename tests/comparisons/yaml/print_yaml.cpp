// Reads NUL-terminated strings from standard input and prints a YAML map with two keys: `items`, a list of them, and
// `keys`, a map from each to its number. For yaml_readers_test.py.
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

#include <iostream>
#include <iterator>
#include <string>

int main() {
  const std::string input{std::istreambuf_iterator<char>(std::cin), {}};
  planner::yaml::YamlValue document = planner::yaml::new_mapping();
  planner::yaml::YamlValue items = planner::yaml::new_sequence();
  planner::yaml::YamlValue keys = planner::yaml::new_mapping();
  int number = 0;
  for (std::size_t begin = 0, end = 0; (end = input.find('\0', begin)) != std::string::npos; begin = end + 1) {
    const std::string text = input.substr(begin, end - begin);
    items.items.push_back(planner::yaml::new_text(text));
    planner::yaml::add(keys, text, planner::yaml::new_integer(number++), {text});
  }
  planner::yaml::add(document, "items", std::move(items));
  planner::yaml::add(document, "keys", std::move(keys));
  std::cout << planner::yaml::print_yaml(document);
}
