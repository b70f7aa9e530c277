// Values that Docker reads otherwise than they look.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::file_mode_decimal {
namespace {

/// Permissions that files usually have. As decimal numbers they give unusual ones, which nobody means.
constexpr std::array<std::string_view, 18> kUsual{"400", "440", "444", "500", "550", "555", "600", "640", "644",
                                                  "660", "664", "666", "700", "750", "755", "770", "775", "777"};

unsigned number(std::string_view digits, int base) {
  unsigned value = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), value, base);
  return value & 0777U;  // the engine drops the rest
}

/// Who has the right to read: "its owner (unless root) and its group".
std::string readers(unsigned mode) {
  std::vector<std::string> names;
  if ((mode & 0400U) != 0) names.emplace_back("its owner (unless root)");
  if ((mode & 0040U) != 0) names.emplace_back("its group");
  if ((mode & 0004U) != 0) names.emplace_back("others");
  return text::enumerate(names);
}

std::string consequence(unsigned meant, unsigned given) {
  const std::string locked_out = readers(meant & ~given), let_in = readers(given & ~meant);
  if (!locked_out.empty() && !let_in.empty()) return fmt::format("{} cannot read it, and {} can", locked_out, let_in);
  if (!locked_out.empty()) return locked_out + " cannot read it";
  if (!let_in.empty()) return let_in + " can read it";
  return "programs that check who may write a key, such as ssh and PostgreSQL, refuse it";
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  for (const std::string_view kind : {"secret", "config"}) {
    const yaml::YamlField* grants = in.written.value.find(text::plural(kind));
    if (grants == nullptr) continue;
    for (const yaml::YamlValue& grant : grants->value.items) {
      const yaml::YamlField* source = grant.find("source");
      const yaml::YamlField* mode = grant.find("mode");
      if (source == nullptr || mode == nullptr) continue;
      const model::Text digits = docker::read_text(&mode->value);
      if (mode->value.is_text && !digits.is_assumed()) continue;
      const std::string& written = *digits;
      if (std::ranges::find(kUsual, written) == kUsual.end()) continue;
      const unsigned meant = number(written, 8), given = number(written, 10);
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("services.{}: the {} {} gets the permissions {:04o} and not {:04o}, because {} "
                                   "without a leading 0 is decimal",
                                   in.service.name, kind, text::shortened(source->value.text), given, meant, written),
                       consequence(meant, given)},
           .where = mode->value.where,
           .help = fmt::format("write mode: 0{}", written)});
    }
  }
  return findings;
}

}  // namespace planner::rules::file_mode_decimal

// Words that are a boolean for older clients and a string for newer ones, and numbers that reach a container as another
// text than the written one.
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

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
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

}  // namespace planner::rules::word_read_two_ways
