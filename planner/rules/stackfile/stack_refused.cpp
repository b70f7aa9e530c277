// Values whose type or syntax `docker stack deploy` refuses.
#include <fmt/format.h>

#include "planner/docker/compose_keys.hpp"
#include "planner/rules/mend.hpp"
#include "planner/rules/port_range_cure.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/stack_troubles.hpp"

namespace planner::rules::stack_refused {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints: node.labels.zone == fra-a
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      placement:
        constraints:
          - node.labels.zone == fra-a
)"}};

text::Finding word(const stackfile::StackFile& stack, const stackfile::StackTrouble& trouble) {
  std::string cure = port_range_cure(stack, trouble);
  const std::string last = trouble.path.substr(trouble.path.rfind('.') + 1);
  if (trouble.pattern.starts_with("services.*.") && trouble.pattern.ends_with(".*") &&
      docker::find_compose_key("services.*", last) != nullptr)
    cure = fmt::format("if {} is indented too deep, move it to services.{}", last, trouble.service);
  if (trouble.pattern == "services.*.depends_on")
    cure = "leave it out, and let the service wait for what it needs: Swarm starts all services at once";
  if (trouble.path == "version") cure = "version: \"3.8\"; lint then names the keys that this format lacks";
  return {.message = fmt::format("{} has to be {}: docker stack deploy refuses the file", trouble.path, trouble.detail),
          .help = cure.empty() ? "write it in that form; docker stack config -c FILE checks the result" : cure};
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings = report_troubles(stack, {stackfile::StackTrouble::Kind::misshapen}, word);
  for (text::Finding finding : stack.refused) {
    finding.help = "see the example of swarmplan explain stack-refused";
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "stack-refused",
    .severity = text::Severity::error,
    .refused = true,
    .on_defaults = true,
    .summary = "a value of a stack file that docker stack deploy refuses",
    .why =
        "`docker stack deploy` holds every file against a schema before it sends anything: each key wants a text, a "
        "number, a list or a mapping, some a form (1m30s, 8080:80), and some lists take no value twice. `version` is a "
        "text, and 3.8 without quotes is none; `published` is a number, and \"8080\" is none. One wrong value and 0 "
        "services are deployed. Of a value with a variable only the default is judged, by default-unusable. Before "
        "the schema comes the reader of YAML: it knows %YAML 1.1 alone, and from 28 on no key twice, << neither.\n"
        "Source: https://github.com/docker/cli/tree/master/cli/compose/schema/data",
    .fix = "Give the key the shape that the message names. `docker stack config -c FILE` shows how Docker reads it.",
    .automatic =
        "Puts a value between quotes or into a list, or takes its quotes off, where that makes it valid. With "
        "`--unsafe` a time without a unit gets seconds, and an old `version` becomes 3.8.",
    .bad = bad,
    .good = good,
    .check = check,
    .mend = mend_shape,
};

}  // namespace planner::rules::stack_refused
