#include "tests/fuzz/fuzzers.hpp"

#include "tests/fuzz/compose_text_properties.hpp"
#include "tests/fuzz/made_compose.hpp"
#include "tests/fuzz/made_folder.hpp"
#include "tests/fuzz/made_inputs.hpp"
#include "tests/fuzz/made_spec.hpp"
#include "tests/fuzz/plan_properties.hpp"
#include "tests/fuzz/spec_text_properties.hpp"
#include "tests/fuzz/stack_text_properties.hpp"
#include "tests/fuzz/whole_spec_properties.hpp"

namespace planner::test {
namespace {

std::string same_bytes(std::string_view bytes) { return std::string(bytes); }
std::string broken_spec(std::string_view text) { return broken_on_the_way(text); }

constexpr Fuzzer kFuzzers[] = {
    {"toml", "*.toml", same_bytes, broken_property},
    {"spec", "*.toml", same_bytes, broken_spec},
    {"stack", "*.yml", same_bytes, broken_stack_property},
    {"compose", "*.yml", same_bytes, broken_compose_property},
    {"dump", "*.json", same_bytes, broken_dump_property},
    {"manifest", "", same_bytes, broken_by_manifest},
    {"arguments", "", same_bytes, broken_by_arguments},
    {"made-spec", "", made_spec, broken_spec},
    {"made-compose", "", made_compose_set, broken_compose_set},
    {"made-dump", "", made_dump, broken_by_dump},
    {"brute-force", "", made_spec, broken_against_brute_force},
    {"scripts", "", made_spec, broken_against_stubs},
};

}  // namespace

std::span<const Fuzzer> fuzzers() { return kFuzzers; }

}  // namespace planner::test
