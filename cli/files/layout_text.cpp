#include "cli/files/layout_text.hpp"

#include <fmt/format.h>

#include "cli/docker/ask_swarm.hpp"
#include "cli/files/input_text.hpp"

namespace cli {

LayoutText read_layout(const std::string& spec, const LiveArguments& swarm, Streams& streams) {
  if (swarm.asked() && !spec.empty())
    throw Error(ExitCode::bad_input, fmt::format("give either {} or --context, not both", spec));
  if (swarm.asked()) return {"swarm", ask_swarm(swarm.context, false, false, true).text.text()};
  return {shown_name(spec), read_with_parts(spec, swarm.parts, streams)};
}

}  // namespace cli
