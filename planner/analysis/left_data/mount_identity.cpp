#include "planner/analysis/left_data/mount_identity.hpp"

#include <fmt/format.h>

#include "planner/base/text/wording.hpp"

namespace planner::left_data {
namespace {

std::string name_in_docker(const stackfile::MountSource& source, const std::string& stack) {
  return source.of_stack ? stackfile::deployed_name(stack, source.volume) : source.volume;
}

}  // namespace

bool MountIdentity::is_same_volume(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const {
  if (earlier.volume.empty() || now.volume.empty()) return false;
  if (!stacks_.are_known && earlier.of_stack == now.of_stack) return earlier.volume == now.volume;
  return name_in_docker(earlier, stacks_.before) == name_in_docker(now, stacks_.after);
}

std::string MountIdentity::stack_name_making_equal(const stackfile::MountSource& earlier,
                                                   const stackfile::MountSource& now) const {
  if (stacks_.are_known || earlier.of_stack == now.of_stack) return "";
  const std::string& whole = earlier.of_stack ? now.volume : earlier.volume;
  const std::string end = "_" + (earlier.of_stack ? earlier.volume : now.volume);
  return whole.ends_with(end) ? whole.substr(0, whole.size() - end.size()) : "";
}

bool MountIdentity::has_same_data(const stackfile::MountSource& earlier, const stackfile::MountSource& now) const {
  if (earlier.location != now.location) return false;
  return !earlier.location.empty() || (earlier.driver == now.driver && is_same_volume(earlier, now));
}

std::string MountIdentity::words_of(const stackfile::MountSource& source, const std::string& stack) const {
  if (source.volume.empty()) return "the folder " + text::shortened(source.location);
  const std::string name = text::shortened(stacks_.are_known ? name_in_docker(source, stack) : source.volume);
  if (!source.location.empty()) return fmt::format("the volume {} at {}", name, text::shortened(source.location));
  if (!source.driver.empty())
    return fmt::format("the volume {} of the driver {}", name, text::shortened(source.driver));
  return source.of_stack && !stacks_.are_known ? "the stack's volume " + name : "the volume " + name;
}

std::string key_of(const stackfile::MountSource& source) {
  return source.location.empty() ? "volume " + source.volume : "location " + source.location;
}

}  // namespace planner::left_data
