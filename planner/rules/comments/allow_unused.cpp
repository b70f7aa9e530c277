// An allow comment that silences nothing, because what it was for is gone.
#include <fmt/format.h>

#include "planner/rules/mend.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::allow_unused {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    # swarmplan: allow stack-key-ignored because docker compose needs it too
    cap_add: [NET_ADMIN]
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    # swarmplan: allow stack-key-ignored because docker compose needs it too
    privileged: true
)"}};

std::vector<text::Finding> check(const UnusedAllowance& in) {
  return {{.severity = text::Severity::info,
           .message = fmt::format("{} is allowed here, and there is no such finding on this line or the next",
                                  in.allowance.rule),
           .help = "remove the comment"}};
}

}  // namespace

extern const Rule rule{
    .name = "allow-unused",
    .severity = text::Severity::info,
    .summary = "an allow comment for a finding that is not there",
    .why =
        "A comment that silences 0 findings today would silence the next one that appears on its line, and nobody "
        "would "
        "hear of it. In stack files there is no hint for a rule that may need a spec or other files to find something.",
    .fix = "Remove the comment, or move it to the line that it is for.",
    .automatic =
        "With `--unsafe` it removes the comment from a stack file. The finding may still be there with other files, or "
        "on another machine.",
    .bad = bad,
    .good = good,
    .check = check,
    .mend = mend_comment,
};

}  // namespace planner::rules::allow_unused
