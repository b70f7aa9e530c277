#pragma once
// Says whether a mount covers the folder in which a database, a cache or a queue keeps its data.
#include <cstdint>
#include <string>
#include <string_view>

#include "planner/base/model/service.hpp"

namespace planner::stackfile {

struct DataFolder {
  enum class Mounted : std::uint8_t {
    yes,      // also for a program whose folder swarmplan does not know
    unknown,  // no mount covers the usual folder, but the image or a file may choose another one
    no,
  };
  Mounted mounted = Mounted::yes;
  std::string path = {};       // in the container; empty if swarmplan does not know the program
  std::string mount_at = {};   // where a volume belongs; this is the path itself or a folder above it
  std::string why = {};        // why it is not mounted, as a clause
  std::string condition = {};  // on the major version, if that decides it and the image does not show it
};

DataFolder data_folder_of(const model::Service& service);

/// 16 for the tags "16.4-alpine" and "2.17-pg16"; 0 if the tag does not say.
int postgres_major(std::string_view tag);

}  // namespace planner::stackfile
