// Dollar signs that docker stack deploy replaces or refuses.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "planner/base/docker/masked_yaml.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::dollar_unescaped {
namespace {

/// Who writes "${" means a variable, and no dollar sign.
std::string cure_for(const std::string& written) {
  if (!written.starts_with("${"))
    return "write $$ for a dollar sign; a variable is $NAME, ${NAME}, ${NAME:-word} or ${NAME:?word}";
  return "a variable is ${NAME}, ${NAME:-word} or ${NAME:?word}, with its closing brace; compute other forms in the "
         "shell that deploys, or write $$ if the container's shell must see it";
}

text::Finding word(const stackfile::StackFile&, const stackfile::StackTrouble& trouble) {
  if (trouble.kind == stackfile::StackTrouble::Kind::malformed_dollar)
    return {.message = {trouble.path, fmt::format("\"{}\" begins no variable, and docker stack deploy refuses the file",
                                                  trouble.detail)},
            .help = cure_for(trouble.detail),
            .for_compose_too = trouble.detail.starts_with("${")};
  if (trouble.kind == stackfile::StackTrouble::Kind::unseen_dollar)
    return {.message = {trouble.path, fmt::format("\"{}\" is not a variable; because a variable follows, docker stack "
                                                  "deploy silently removes this dollar sign",
                                                  trouble.detail.substr(0, trouble.detail.find('\n')))},
            .help = cure_for(trouble.detail),
            .for_compose_too = trouble.detail.starts_with("${")};
  if (trouble.kind == stackfile::StackTrouble::Kind::kept_dollar)
    return {.severity = text::Severity::warning,
            .message = {fmt::format("{}: the program gets the text {}, not the value", trouble.path, trouble.detail),
                        "no shell runs that would replace it"},
            .help = std::string(trouble.instead)};
  if (trouble.kind == stackfile::StackTrouble::Kind::unasked_variable)
    return {.severity = text::Severity::warning,
            .message = {fmt::format("{}: {} is marked as required, but another variable follows in the same value",
                                    trouble.path, trouble.detail),
                        "docker stack deploy then skips the check, and uses an empty string if it is not set"},
            .help = "make it the last variable in the value, or check that it is set before you deploy"};
  return {
      .severity = text::Severity::warning,
      .message = {trouble.path,
                  fmt::format(
                      "{} is replaced where the stack is deployed, mostly by nothing, and does not reach the container",
                      trouble.detail)},
      .help = trouble.instead.empty() ? "write $$ for a dollar sign that the container must see"
                                      : std::string(trouble.instead)};
}

/// Whether it is "${A:-${B}}" or "${A-${B}}". Without braces the inner one may be the hash of a password.
bool nests(std::string_view variable, std::string_view name) {
  const std::size_t name_at = variable.starts_with("${") ? 2 : 1;
  std::string_view word = variable.substr(std::min(variable.size(), name_at + name.size()));
  if (word.starts_with(':')) word.remove_prefix(1);
  if (!word.starts_with('-')) return false;
  const std::size_t inner = word.find("${");
  return inner != std::string_view::npos && inner + 2 < word.size() && docker::begins_variable(word[inner + 2]);
}

/// Returns true for "$A-$B", where the client takes all that follows $A for its default. A colon, as in
/// "$A:-word" and "$A:?word", shows that the author means this.
bool swallows_dollar(std::string_view text, const docker::VariableUse& use) {
  if (use.braced) return false;
  const std::string_view rest = text.substr(use.at, use.size).substr(std::min(use.size, use.name.size() + 1));
  return !rest.starts_with(':') && rest.find('$') != std::string_view::npos;
}

/// Finds defaults with variables, which the client takes for texts.
struct NestedVariables {
  std::vector<text::Finding>& findings;
  const yaml::YamlValue& root;
  std::optional<docker::MaskedScalars> masked = {};
  std::vector<std::string_view> path = {};
  std::set<text::SourceRange> seen = {};  // an alias repeats its anchor

  void find(const yaml::YamlValue& value) {
    if (value.is_scalar())
      for (const docker::VariableUse& use : docker::variables_of(value.text).found) {
        const bool is_wrong =
            nests(std::string_view(value.text).substr(use.at, use.size), use.name) || swallows_dollar(value.text, use);
        if (is_wrong && seen.insert(value.where).second) add(value, use);
      }
    for (const yaml::YamlValue& item : value.items) find(item);
    for (const yaml::YamlField& entry : value.entries) {
      if (path.empty() && entry.key.starts_with("x-")) continue;  // counts where an alias puts it
      path.push_back(entry.key);
      find(entry.value);
      path.pop_back();
    }
  }
  void add(const yaml::YamlValue& value, const docker::VariableUse& use) {
    const bool of_service = path.size() > 1 && path.front() == "services";
    const std::string key = text::shortened(fmt::format("{}", fmt::join(path, ".")));
    if (!masked) masked = docker::masked_scalars(root);
    const std::string& shown = docker::shown_text(*masked, value);
    const bool follows_mask = shown.compare(0, use.at, value.text, 0, use.at) != 0;
    const std::string written = text::shortened(std::string_view(shown).substr(follows_mask ? 0 : use.at));
    text::Finding finding{.severity = text::Severity::warning,
                          .where = value.where,
                          .place = of_service ? text::shortened(path[1]) : ""};
    if (!swallows_dollar(value.text, use)) {
      finding.message = {
          fmt::format("{}: the default in \"{}\" contains a variable, and docker stack deploy does not replace it", key,
                      written),
          "it stays as it is written"};
      finding.help = "write the default without a variable, or set the outer variable where you deploy";
    } else {
      const bool is_in_password = shown.find("$" + std::string(use.name)) == std::string::npos;
      const std::string name = is_in_password ? "NAME" : text::shortened(use.name);
      finding.message = {key, fmt::format("in \"{0}\", docker stack deploy reads the text after ${1} as part of that "
                                          "variable, and drops it if {1} is set",
                                          written.substr(0, written.find('\n')), name)};
      finding.help = fmt::format("write ${{{0}}}, or $${0} if the container's shell must see it", name);
    }
    findings.push_back(std::move(finding));
  }
};

using DollarUsers = std::map<text::SourceRange, std::vector<std::string>>;  // by the position of a value

void add_users(const yaml::YamlValue& value, const std::string& service, DollarUsers& users) {
  if (value.is_scalar() && value.text.find('$') != std::string::npos) users[value.where].push_back(service);
  for (const yaml::YamlValue& item : value.items) add_users(item, service, users);
  for (const yaml::YamlField& entry : value.entries) add_users(entry.value, service, users);
}

/// A value with an anchor has one finding, which bears on every service that uses it.
void name_all_users(const stackfile::StackFile& stack, std::vector<text::Finding>& findings) {
  DollarUsers users;
  for (const yaml::YamlField& service : stackfile::written_services(stack))
    add_users(service.value, service.key, users);
  for (text::Finding& finding : findings)
    if (const auto found = users.find(finding.where); found != users.end() && found->second.size() > 1)
      finding.bearing.services = found->second;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings =
      report_troubles(stack,
                      {stackfile::StackTrouble::Kind::malformed_dollar, stackfile::StackTrouble::Kind::unseen_dollar,
                       stackfile::StackTrouble::Kind::lost_dollar, stackfile::StackTrouble::Kind::kept_dollar,
                       stackfile::StackTrouble::Kind::unasked_variable},
                      word);
  NestedVariables{findings, stack.root}.find(stack.root);
  if (!findings.empty()) name_all_users(stack, findings);
  return findings;
}

}  // namespace planner::rules::dollar_unescaped
