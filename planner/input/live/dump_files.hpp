#pragma once
// Joins the files of a dump (the saved output of docker commands about one Swarm) into one text for the parser, and
// maps lines of that text back to their files. A marker line of JSON precedes and names each file but the first.
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::live {

/// A marker line is an object with this key.
constexpr std::string_view kFileKey = "SwarmplanFile";

struct DumpFile {
  std::string name;
  int line = 1;             // The file begins at this line of the joined text.
  std::size_t offset = 0;   // The file begins at this byte of the joined text.
  std::int64_t moment = 0;  // `swarmplan snapshot` wrote the file at this Unix time. Other files have 0.
};

/// Appends a marker line and the file's content to the joined text.
void append_file(std::string& text, std::string_view name, std::string_view content);

/// Lists the files in a joined text. `first` is the name of the first file, which has no marker.
std::vector<DumpFile> files_in(std::string_view text, std::string_view first);

/// Returns the index of the file that has this line of the joined text.
std::size_t file_at(std::span<const DumpFile> files, int line);

/// Describes a line of the joined text for the user: "line 4", or "line 4 of nodes.txt" if there are several files.
std::string line_words(std::span<const DumpFile> files, int line);

/// Changes the position of each finding (a diagnostic) from the joined text to the original file and line.
void name_files(std::span<text::Finding> findings, std::span<const DumpFile> files);

}  // namespace planner::live
