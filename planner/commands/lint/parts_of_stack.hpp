#pragma once
// Recognises files that another program merges into one stack: each lacks something that another one defines.
#include <cstddef>
#include <map>
#include <set>
#include <span>
#include <string>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::lint {

/// Says what one or more files define and use, in words such as "the volume data" and "the image of web".
struct Definitions {
  std::string path;  // of the first file
  std::set<std::string> defined = {}, external = {}, used = {}, services = {};

  void add(const stackfile::StackFile& file);
  void add(const Definitions& other);
};

struct PartOfStack {
  std::string lacks;         // "the volume data"
  std::size_t supplier = 0;  // This one of the files defines it.
};

/// Returns the files that lack only what others define, by their indices.
std::map<std::size_t, PartOfStack> find_parts_of_stack(std::span<const Definitions> files);

}  // namespace planner::lint
