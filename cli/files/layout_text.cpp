#include "cli/files/layout_text.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "cli/docker/ask_swarm.hpp"
#include "cli/docker/other_managers.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "planner/input/layout/read_cluster.hpp"

namespace cli {

namespace {

/// The command may have no spec, but the one in this folder knows where else to ask.
std::vector<SshHost> managers_of_default_spec(Streams& streams) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(kDefaultSpec, ignored)) return {};
  planner::text::Sources read;
  const planner::layout::Reading spec =
      planner::layout::read_cluster(read_text(kDefaultSpec, streams), kDefaultSpec, input_files(read).read);
  return spec.cluster ? hosts_of_managers(*spec.cluster) : std::vector<SshHost>();
}

std::string snapshot_in_memory(const std::string& context, Streams& streams) {
  try {
    return ask_swarm(context, false, true).text.text();
  } catch (const QuorumLost&) {
    throw;
  } catch (const Error& error) {
    throw with_other_managers(error, managers_of_default_spec(streams), context);
  }
}

}  // namespace

LayoutText read_layout(const std::string& spec, const LiveArguments& swarm, Streams& streams) {
  if (swarm.asked() && !spec.empty())
    throw Error(ExitCode::bad_input, fmt::format("give either {} or --context, not both", spec));
  if (swarm.asked()) return {"swarm", snapshot_in_memory(swarm.context, streams)};
  return {shown_name(spec), read_with_parts(spec, swarm.parts, streams)};
}

}  // namespace cli
