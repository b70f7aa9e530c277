// The conversion accepts every file that Docker accepts and lint has no finding on. tests/comparisons/docker_client/same_reading.py
// searches for exceptions. Expected values come from `docker stack config` 28.2.2.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/support/compose_case.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::same_reading_test {
namespace {

std::size_t errors_of(const std::string& text) {
  std::size_t errors = 0;
  for (const text::Finding& finding : judge_file({"s.yml", text}))
    errors += finding.severity == text::Severity::error ? 1 : 0;
  return errors;
}

struct Form {
  std::string lines, path, printed;
};

TEST_CASE("syntax that lint and Docker accept is converted, and the resulting stack has no findings") {
  const std::vector<Form> forms{
      {"stop_grace_period: \"0\"", "services.web.stop_grace_period", "0"},
      {"stop_grace_period: +10s", "services.web.stop_grace_period", "+10s"},
      {"stop_grace_period: 1.s", "services.web.stop_grace_period", "1.s"},
      {"healthcheck: {test: ls, interval: 2000\xC2\xB5s}", "services.web.healthcheck.interval", "2000\xC2\xB5s"},
      {"deploy: {replicas: 2.0}", "services.web.deploy.replicas", "2"},
      {"ports: [{target: 80.0}]", "services.web.ports.0.target", "80"},
      {"oom_score_adj: \"${X:-5}\"", "services.web.oom_score_adj", "${X:-5}"},
  };
  for (const Form& form : forms) {
    CAPTURE(form.lines);
    const std::string compose = "version: \"3.13\"\nservices: { web: { image: box:1, " + form.lines + " } }\n";
    CHECK(errors_of(compose) == 0);
    const ComposeResult result = run({.compose = compose});
    CHECK(wrong(result).empty());
    CHECK(value_at(result, form.path) == form.printed);
    CHECK(errors_of(result.stack) == 0);
  }
}

TEST_CASE("a config named by a variable is not defined by an entry of that name") {
  const ComposeResult result = run({.compose = "services: { web: { image: box:1, configs: [\"${WHICH}\"] } }\n"
                                               "configs: { conf: { external: true } }\n"});
  CHECK(wrong(result).empty());
  CHECK(value_at(result, "services.web.configs.0.source") == "${WHICH?}");
  CHECK(errors_of(result.stack) == 0);
}

TEST_CASE("syntax that Docker refuses is refused by lint and by the conversion") {
  for (const std::string& lines : std::vector<std::string>{
           "stop_grace_period: \"5\"", "stop_grace_period: 1d", "deploy: {replicas: 2.5}", "ports: [{target: 80.5}]",
           "oom_score_adj: some", "deploy: {resources: {limits: {memory: 12q}}}"}) {
    CAPTURE(lines);
    const std::string compose = "version: \"3.13\"\nservices: { web: { image: box:1, " + lines + " } }\n";
    CHECK(errors_of(compose) == 1);
    CHECK_FALSE(wrong(run({.compose = compose})).empty());
  }
}

}  // namespace
}  // namespace planner::test::same_reading_test
