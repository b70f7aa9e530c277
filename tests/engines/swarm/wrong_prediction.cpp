// Runs a rehearsal with an inverted prediction, which must be reported as wrong.
// wrong_prediction SPEC REF: REF is a loss that the quorum survives.
// wrong_prediction --network SPEC REF: REF is a loss after which every edge is served.
#include <fstream>
#include <iostream>
#include <iterator>
#include <string_view>

#include "cli/console/error.hpp"
#include "cli/rehearse/rehearse.hpp"
#include "planner/commands/pipeline/rehearse_network.hpp"

namespace {

std::string text_of(const char* path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

int rehearse_network(const char* spec, const char* loss) {
  planner::pipeline::PlannedNetworkRehearsal planned =
      planner::pipeline::plan_network_rehearsal(text_of(spec), spec, {{loss}, {}, {}, {}, {}, {}});
  if (!planned.valid || !planned.errors.empty()) return 2;
  for (std::optional<std::string>& answer : planned.plan.drills.front().answers) answer = "";
  cli::Streams streams{std::cin, std::cout, std::cerr};
  return cli::number_of(cli::run_network_and_report(planned.plan, "", "text", streams));
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 4 && argv[1] == std::string_view("--network")) return rehearse_network(argv[2], argv[3]);
  if (argc != 3) return 2;
  const std::string text = text_of(argv[1]);
  planner::pipeline::PlannedRehearsal planned =
      planner::pipeline::plan_rehearsal(text, argv[1], {{argv[2]}, {}, {}, {}, {}, {}});
  if (!planned.valid || !planned.errors.empty() || !planned.plan.drills.front().kept) return 2;
  for (planner::drills::Drill& drill : planned.plan.drills) {
    drill.kept = false;
    for (planner::drills::DrillSide& side : drill.sides) side.kept = false;
  }
  cli::Streams streams{std::cin, std::cout, std::cerr};
  try {
    return cli::number_of(cli::run_and_report(planned, {}, "text", streams));
  } catch (const cli::Error& error) {
    std::cerr << error.what() << '\n';
    return cli::number_of(error.exit_code);
  }
}
