#pragma once
// What swarmplan wrote into a folder: a hash of each file, in the file .swarmplan-manifest of that folder.
#include <map>
#include <string>
#include <string_view>

namespace cli {

constexpr std::string_view kManifestFile = ".swarmplan-manifest";

struct Manifest {
  std::string spec;                          // its path relative to the folder; empty: not known
  std::map<std::string, std::string> files;  // name → text::sha1_of its content
  std::string release = {};                  // of swarmplan; empty up to 0.6.0
};

/// Passes over lines that it does not know.
Manifest read_manifest(std::string_view text);
std::string print_manifest(const Manifest& manifest);

}  // namespace cli
