#include "tests/support/fuzz/fuzzers.hpp"

#include "tests/support/fuzz/command_properties.hpp"
#include "tests/support/fuzz/compose_text_properties.hpp"
#include "tests/support/fuzz/engine_answer_properties.hpp"
#include "tests/support/fuzz/made_compose.hpp"
#include "tests/support/fuzz/made_folder.hpp"
#include "tests/support/fuzz/made_inputs.hpp"
#include "tests/support/fuzz/made_spec.hpp"
#include "tests/support/fuzz/made_stacks.hpp"
#include "tests/support/fuzz/plan_properties.hpp"
#include "tests/support/fuzz/side_file_properties.hpp"
#include "tests/support/fuzz/spec_text_properties.hpp"
#include "tests/support/fuzz/stack_text_properties.hpp"
#include "tests/support/fuzz/whole_spec_properties.hpp"

namespace planner::test {
namespace {

std::string same_bytes(std::string_view bytes) { return std::string(bytes); }
std::string broken_spec(std::string_view text) { return broken_on_the_way(text); }
std::string broken_real_dump(std::string_view text) { return broken_by_dump(text, false); }
std::string broken_dump(std::string_view text) {
  const std::string broken = broken_dump_property(text);
  return broken.empty() ? broken_by_dump(text, true) : broken;
}

constexpr Fuzzer kFuzzers[] = {
    {"toml", "*.toml", same_bytes, broken_property},
    {"spec", "*.toml", same_bytes, broken_spec},
    {"stack", "*.yml", same_bytes, broken_stack_property},
    {"compose", "*.yml", same_bytes, broken_compose_property},
    {"fixes", "*.yml", same_bytes, broken_by_fixes},
    {"dump", "*/live/*.json", same_bytes, broken_dump},
    {"pieces", "*/live/*.json", same_bytes, broken_by_pieces},
    {"engine", "*/live/*.json", same_bytes, broken_by_engine_answer},
    {"tables", "*/docker_output/*.txt", same_bytes, broken_by_tables},
    {"judged-stack", "*.yml", same_bytes, broken_by_judged_stack},
    {"saved", "*/fuzz/examples/*", same_bytes, broken_by_saved_bytes},
    {"places", "*.csv", same_bytes, broken_by_places},
    {"env", "*.env", same_bytes, broken_by_env_file},
    {"lint-files", "*.lint", same_bytes, broken_by_lint_files},
    {"deploy-lines", "*.script", same_bytes, broken_by_deploy_script},
    {"record", "*/deploy.json", same_bytes, broken_by_record},
    {"certificate", "*.pem", same_bytes, broken_by_certificate},
    {"manifest", "", same_bytes, broken_by_manifest},
    {"arguments", "", same_bytes, broken_by_arguments},
    {"made-spec", "", made_spec, broken_spec},
    {"made-compose", "", made_compose_set, broken_compose_set},
    {"made-stacks", "", made_stacks, broken_by_stacks},
    {"made-dump", "", made_dump, broken_real_dump},
    {"changed-dump", "", changed_dump, broken_dump},
    {"brute-force", "", made_spec, broken_against_brute_force},
    {"scripts", "", made_spec, broken_against_stubs},
};

}  // namespace

std::span<const Fuzzer> fuzzers() { return kFuzzers; }

}  // namespace planner::test
