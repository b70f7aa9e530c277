// Permissions of secrets and configs that are meant octal and read as decimal.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"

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

}  // namespace

extern const RulePage page;  // file_mode_decimal.md

extern const Rule rule{
    .name = "file-mode-decimal",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "the decimal file modes of {} do no harm",
    .on_keys = true,
    .page = page,
    .check = check,
    .mend = mend_mode,
};

}  // namespace planner::rules::file_mode_decimal
