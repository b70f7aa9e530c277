// Words that are a boolean for older clients and a string for newer ones, and numbers that reach a container as another
// text than the written one.
#include <fmt/format.h>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::word_read_two_ways {
namespace {

text::Finding word(const stackfile::StackFile&, const stackfile::StackTrouble& trouble) {
  return {
      .severity = text::Severity::warning,
      .message =
          {trouble.path,
           fmt::format(
               "{} without quotes is a boolean to clients before {}, which refuse the file, and a text to later ones",
               trouble.detail, docker::over_since(docker::engine_fact("words-are-booleans")))},
      .help = fmt::format("write \"{}\" with quotes", trouble.detail)};
}

/// What the container gets, where that differs from what is written: "18" for 022. Empty where it does not.
std::string changed(const yaml::YamlValue& value) {
  if (!value.is_scalar()) return {};
  constexpr std::size_t date = std::string_view("2024-01-02").size();
  if (yaml::type_of(value) == yaml::ScalarType::timestamp)
    return value.text.size() == date ? value.text + " 00:00:00 +0000 UTC" : std::string();
  std::string read = docker::docker_text(value);
  return read == value.text ? std::string() : read;
}

/// True for 1.0 and 3.10, which stay the same numbers.
bool is_zero_lost(const std::string& written, const std::string& read) {
  return written.starts_with(read) && written.find_first_not_of("0.", read.size()) == std::string::npos;
}

std::vector<text::Finding> check_numbers(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField* environment = in.written.value.find("environment");
  if (environment == nullptr) return findings;
  for (const yaml::YamlField& variable : environment->value.entries) {
    const std::string read = changed(variable.value);
    if (read.empty()) continue;
    const bool is_password = docker::holds_password(variable.key, variable.value.text);
    const std::string written = is_password ? std::string(docker::kMask) : text::shortened(variable.value.text);
    findings.push_back(
        {.severity = is_zero_lost(variable.value.text, read) ? text::Severity::info : text::Severity::warning,
         .message = {fmt::format("services.{}.environment.{}", in.service.name, text::shortened(variable.key)),
                     fmt::format("{} without quotes reaches the container as {}", written,
                                 is_password ? "another number" : text::shortened(read))},
         .where = variable.value.where,
         .help = fmt::format("write \"{}\" with quotes", written)});
  }
  return findings;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::two_readings}, word);
}

}  // namespace

extern const RulePage page;  // word_read_two_ways.md

extern const Rule rule{
    .name = "word-read-two-ways",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
    .also = check_numbers,
    .mend = mend_quotes,
};

}  // namespace planner::rules::word_read_two_ways
