// Keys of docker compose that docker stack deploy refuses.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/base/docker/arch.hpp"
#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/lint_fix/mend.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/stack_troubles.hpp"

namespace planner::rules::stack_key_refused {
namespace {

/// A platform that is a variable counts as its default.
std::string cure_of_platform(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  std::string written;
  for (const yaml::YamlField& service : stackfile::written_services(stack))
    if (const yaml::YamlField* platform = service.value.find("platform");
        text::shortened(service.key) == trouble.service)
      written = platform == nullptr ? "" : platform->value.text;
  const auto platform = docker::parse_platform(docker::default_of(written).value_or(""));
  std::vector<std::string> constraints;
  if (platform && !platform->os.empty() && platform->os != "linux")
    constraints.push_back("node.platform.os == " + platform->os);
  if (platform && !platform->arch.empty()) constraints.push_back("node.platform.arch == " + platform->arch);
  if (constraints.empty()) return "";
  return fmt::format("replace it with deploy.placement.constraints: [{}]", fmt::join(constraints, ", "));
}

/// The conversion comes first, because it leaves the file as Compose needs it.
std::string cure_of(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  const docker::ComposeKey* key = docker::find_compose_key(trouble.pattern);
  if (key != nullptr && key->outcome == docker::Outcome::refused) return instead_of(trouble);
  std::string by_hand = trouble.instead.empty() || trouble.instead.starts_with("nothing: ") ? "" : instead_of(trouble);
  if (trouble.pattern == "services.*.platform") by_hand = cure_of_platform(stack, trouble);
  return fmt::format("{}{}{}{}", kConvertTheFile,
                     is_settled_by_conversion(trouble) ? "" : ". The service then runs without this key",
                     by_hand.empty() ? "" : ". To use Docker alone, ", by_hand);
}

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  return {.message = {trouble.path, "docker compose knows this key, but docker stack deploy refuses the file"},
          .help = cure_of(stack, trouble)};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  return report_troubles(stack, {stackfile::StackTrouble::Kind::refused}, word);
}

}  // namespace

extern const RulePage page;  // stack_key_refused.md

extern const Rule rule{
    .name = "stack-key-refused",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
    .mend = mend_refused_key,
};

}  // namespace planner::rules::stack_key_refused
