#include "planner/input/stackfile/object_sizes.hpp"

#include "planner/base/text/path.hpp"

namespace planner::stackfile {

void look_up_sizes(StackFile& stack, const model::FileSize& size_of) {
  if (!size_of) return;
  const std::string folder = stack.file.substr(0, stack.file.rfind('/') + 1);  // empty: the working directory
  for (auto* objects : {&stack.secrets, &stack.configs})
    for (StackObject& object : *objects) {
      const model::Text& path = object.file;
      if (object.external || !path || path->empty() || path->starts_with('~')) continue;
      const model::FileFound found = size_of(text::path_from(folder, *path));
      object.bytes = found.bytes;
      object.absent = found.is_absent();
      object.barred = found.barred;
    }
}

}  // namespace planner::stackfile
