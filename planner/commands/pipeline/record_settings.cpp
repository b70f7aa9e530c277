#include "planner/commands/pipeline/record_settings.hpp"

#include <algorithm>
#include <array>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::pipeline {
namespace {

/// Returns true for a value that cannot be private, such as "test", or a short number whose names suggest no secret.
bool is_plainly_public(const std::string& names, std::string_view value) {
  constexpr std::size_t kLongestNumber = 5;
  constexpr std::array kSigns{"auth", "code", "cred", "hash", "key", "pass", "pin", "pw", "salt", "secret", "token"};
  constexpr std::string_view kPublicWords =
      " true false yes no on off debug info warn warning error dev development local test testing stage staging prod "
      "production ";
  const std::string lower = text::lower_case(names);
  const bool is_number = value.size() <= kLongestNumber && value.find_first_not_of("0123456789.") == value.npos;
  return (is_number || text::is_listed(text::lower_case(value), kPublicWords)) &&
         std::ranges::none_of(kSigns, [&](const char* sign) { return lower.find(sign) != std::string::npos; });
}

}  // namespace

deployment::Settings settings_to_compare(const yaml::YamlValue& service, const model::Variables& values) {
  deployment::Settings settings = deployment::settings_in(service);
  settings.emplace("replicas", "1");
  for (auto& [name, text] : settings) {
    const bool is_sensitive = name.starts_with(deployment::kVariableSetting) || docker::may_hold_secret(name);
    model::Variables shown;
    for (const docker::VariableUse& use : docker::variables_of(text).found) {
      const auto given = values.find(use.name);
      if (given == values.end() || docker::is_password_name(use.name)) continue;
      const bool is_whole_value = use.at + use.size == text.size() && (use.at == 0 || use.at == text.find('=') + 1) &&
                                  name.starts_with(deployment::kVariableSetting);
      if (!is_sensitive || (is_whole_value && is_plainly_public(name + " " + given->first, given->second)))
        shown.insert(*given);
    }
    if (is_sensitive) {  // The checksum of the files shows an edit of the text.
      text.clear();
      for (const auto& [variable, value] : shown) text.append(variable).append("=").append(value).append("\n");
    } else if (const auto filled = docker::substitute(text, shown, docker::EmptyVariable::open)) {
      text = filled->text;
    }
    if (name != "image" && name != "replicas" && !text.empty()) text = text::hash_of(text);
  }
  return settings;
}

}  // namespace planner::pipeline
