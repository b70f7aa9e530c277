#pragma once
// This file checks whether the `docker save` archives given to `rehearse --images` can supply the images of a stack,
// and suggests commands that create better archives. The checks follow `docker load` with the classic image store,
// which the engines of the test Swarm use.
// Source: github.com/moby/moby daemon/internal/image/tarexport/load.go
#include <optional>
#include <string>
#include <vector>

#include "planner/commands/drills/processors.hpp"
#include "planner/commands/drills/saved_images.hpp"

namespace planner::drills {

/// Holds an archive's path, and the names, platform and layers of each image in it.
struct SavedArchive {
  std::string file;
  std::vector<SavedImage> images;
};

/// GivenArchives holds the input of the check.
struct GivenArchives {
  /// The archives are loaded in this order.
  std::vector<SavedArchive> archives;
  /// The stack needs these images. Each has its reference in the stack file, and the tag to look for.
  std::vector<WantedImage> wanted;
  /// `processor` describes the CPU and the emulators of the machine that will run the images.
  Processor processor;
  /// The suggested commands save new archives under these file names. The list must have one more element than
  /// `wanted`, to allow for one archive for each image and one shared archive.
  std::vector<std::string> new_files;
};

/// ArchiveFault describes a problem for the user.
struct ArchiveFault {
  /// The text introduces the commands, if there are any, and has no final punctuation.
  std::string text;
  /// These shell commands, one on each line, fix the problem.
  std::string commands;
};

struct ArchiveVerdict {
  /// The value is set if the archives cannot be used.
  std::optional<ArchiveFault> refusal;
  /// The list is empty if there is a refusal.
  std::vector<ArchiveFault> warnings;
};

/// Looks for images that cannot be loaded, are missing, are built for another CPU, or carry the name of another image.
ArchiveVerdict judge_archives(const GivenArchives& given);

}  // namespace planner::drills
