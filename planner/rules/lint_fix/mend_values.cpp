// Values with the wrong quotes, words or dollar signs, and comments.
#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/rules/lint_fix/finding_place.hpp"
#include "planner/rules/lint_fix/mend.hpp"

namespace planner::rules {
namespace {

using Kind = stackfile::StackTrouble::Kind;

std::string quoted(std::string_view word) { return "\"" + std::string(word) + "\""; }

std::string in_list(std::string_view written) {
  const bool quotes = written.find_first_of("\"'") != 0 && written.find_first_of(",[]{}:#'") != std::string_view::npos;
  return quotes ? "['" + std::string(written) + "']" : "[" + std::string(written) + "]";
}

bool is_number(std::string_view text) { return !text.empty() && std::ranges::all_of(text, text::is_digit); }

bool is_duration(const stackfile::StackTrouble& trouble) {
  const docker::ComposeKey* key = docker::find_compose_key(trouble.pattern);
  if (key == nullptr) return trouble.syntax == docker::Form::duration;
  constexpr std::array<docker::Form, 3> forms{docker::Form::check_time, docker::Form::duration,
                                              docker::Form::duration_from_zero};
  return std::ranges::find(forms, key->value.form) != forms.end();
}

/// Without a leading zero, which makes a number octal.
bool is_same_without_quotes(std::string_view text) {
  return text == "true" || text == "false" || text == "0" || (is_number(text) && text[0] != '0');
}

/// Doubles the dollar signs at these offsets of a scalar.
Mend with_doubled(const WrittenScalar& scalar, std::vector<std::size_t> dollars, bool safe) {
  if (dollars.empty()) return {};
  std::string written(scalar.written);
  std::ranges::sort(dollars, std::greater());
  for (const std::size_t at : dollars) written.insert(at, "$");
  return rewritten_as(scalar, std::move(written), safe);
}

}  // namespace

Mend mend_quotes(const ToMend& in) {
  const std::optional<WrittenScalar> scalar = scalar_at_finding(in);
  if (!scalar || scalar->written != scalar->text) return {};
  // A number reaches the container as another text today, and the program may rely on that: 1_000 as 1000.
  const bool same = trouble_at_finding(in, {Kind::two_readings, Kind::misshapen}) != nullptr;
  return rewritten_as(*scalar, rules::quoted(scalar->text), same);
}

Mend mend_mode(const ToMend& in) {
  const std::optional<WrittenScalar> scalar = scalar_at_finding(in);
  if (!scalar || !is_number(scalar->text)) return {};
  return rewritten_as(*scalar, "0" + scalar->text, false);
}

Mend mend_shape(const ToMend& in) {
  const stackfile::StackTrouble* trouble = trouble_at_finding(in, {Kind::misshapen});
  const std::optional<WrittenScalar> scalar = scalar_at_finding(in);
  if (trouble == nullptr || !scalar) return {};
  const std::string_view written = scalar->written;
  if (trouble->path == "version" && !trouble->detail.ends_with("quotes"))
    return in.merged ? Mend() : rewritten_as(*scalar, quoted("3.8"), false);
  if (is_duration(*trouble) && is_number(scalar->text)) return rewritten_as(*scalar, scalar->text + "s", false);
  if (trouble->detail.ends_with(", without quotes")) {
    const bool octal = trouble->path.ends_with(".mode");
    return octal || !is_same_without_quotes(scalar->text) ? Mend() : rewritten_as(*scalar, scalar->text, true);
  }
  if (trouble->detail == "a list") {
    if (written.find_first_of(",\n") != std::string_view::npos) return {};  // several items, in some other form
    return rewritten_as(*scalar, in_list(written), written.find(' ') == std::string_view::npos);
  }
  return trouble->detail.ends_with("\" with quotes") ? mend_quotes(in) : Mend();
}

Mend mend_condition(const ToMend& in) {
  const stackfile::StackTrouble* trouble = trouble_at_finding(in, {Kind::ill_formed});
  const std::optional<WrittenScalar> scalar = scalar_at_finding(in);
  if (trouble == nullptr || !scalar || !trouble->path.ends_with(".restart_policy.condition")) return {};
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> words{
      {{"always", "any"}, {"unless-stopped", "any"}, {"no", "none"}, {"never", "none"}}};
  for (const auto& [word, of_swarm] : words)
    if (scalar->text == word) return rewritten_as(*scalar, std::string(of_swarm), true);
  return {};
}

/// Doubles the dollar signs of hashes, and those that begin no variable. A variable in the same text may be one, or the
/// rest of a text that was meant literally: then there is no fix.
Mend mend_dollar(const ToMend& in) {
  const std::optional<WrittenScalar> scalar = scalar_at_finding(in);
  if (!scalar) return {};
  const std::string_view text = scalar->written;
  std::vector<std::size_t> dollars = docker::dollars_of_hashes(text);
  std::string rest(text);
  for (const std::size_t at : dollars) rest[at] = ' ';
  const docker::VariableUses uses = docker::variables_of(rest);
  if (!uses.malformed) {
    if (!dollars.empty()) return with_doubled(*scalar, dollars, true);
    const stackfile::StackTrouble* lost = trouble_at_finding(in, {Kind::lost_dollar});
    if (lost == nullptr || !lost->instead.empty() || uses.found.size() != 1 || uses.found[0].braced) return {};
    return with_doubled(*scalar, {uses.found[0].at}, false);
  }
  bool safe = true;
  while (const std::optional<std::size_t> at = docker::variables_of(rest).malformed) {
    if (!docker::variables_of(rest).found.empty()) return {};
    safe = safe && rest.compare(*at, 2, "${") != 0;
    dollars.push_back(*at);
    rest[*at] = ' ';
  }
  if (!docker::variables_of(rest).found.empty()) return {};
  return with_doubled(*scalar, dollars, safe);
}

/// The finding, and so the comment, may depend on other files or on the machine.
Mend mend_comment(const ToMend& in) { return {.in_place = yaml::PlaceChange{in.finding.where}, .safe = false}; }

}  // namespace planner::rules
