#pragma once
// Writes files of the user in a transaction. A file that is replaced keeps its permissions, and a symbolic link keeps
// pointing at it. Every function throws Error with exit code 3.
#include <span>
#include <string>

#include "cli/console/streams.hpp"
#include "cli/files/transaction.hpp"

namespace cli {

/// Writes all files or none, in their order, and creates their folders if necessary.
void write_files(std::span<const FileWrite> files);

/// Writes the output of a command into an existing folder, or into a pipe, a terminal or a device.
void write_file(const FileWrite& file, Streams& streams);

/// Puts the old files back if a run was interrupted while it wrote into the folder of this file, and says so. Call it
/// before reading a file that is to be rewritten. Returns true if there was such a run.
bool undo_interrupted_write(const std::string& path, Streams& streams);

/// The same for a command that has read its input, and is about to write these files into one folder. Throws if the
/// interrupted run has changed other files, because the input may have been among them.
void undo_interrupted_output(std::span<const std::string> paths, Streams& streams);

}  // namespace cli
