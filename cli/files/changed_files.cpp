#include "cli/files/changed_files.hpp"

#include <fmt/format.h>

#include <map>

#include "cli/console/error.hpp"
#include "cli/files/disk.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/write_files.hpp"

namespace cli {
namespace {

FileWrite write_of(const PlacedChange& change) {
  const ChangedFile& file = *change.file;
  if (!file.before) return {file.path, file.text, {.secret = file.secret}};
  require_rewritable(file.path, *file.before);
  if (const std::optional<struct stat> info = look_at(change.place); info && !S_ISREG(info->st_mode))
    throw Error(ExitCode::machine, fmt::format("{}: is not a regular file. Nothing was written", file.path));
  return {.path = file.path,
          .content = planner::intake::with_mark(file.text, file.before->form),
          .replace = true,
          .before = planner::intake::with_mark(file.before->text, file.before->form)};
}

}  // namespace

std::string identity_of_file(const std::string& path) {
  struct stat info {};
  return stat(path.c_str(), &info) == 0 ? fmt::format("{} {}", info.st_dev, info.st_ino) : path;
}

std::vector<PlacedChange> place_changes(std::span<const ChangedFile> files) {
  std::vector<PlacedChange> changes;
  std::map<std::filesystem::path, const ChangedFile*> by_place;
  for (const ChangedFile& file : files) {
    if (file.before && file.before->text == file.text) continue;
    const auto [known, is_first] = by_place.emplace(real_path_of(file.path), &file);
    const ChangedFile& first = *known->second;
    if (first.text != file.text || first.secret != file.secret || first.before.has_value() != file.before.has_value())
      throw Error(ExitCode::bad_input,
                  fmt::format("{} and {} are the same file, but need different changes; make one of them a copy. "
                              "Nothing was written",
                              first.path, file.path));
    if (is_first) changes.push_back({&file, known->first});
  }
  return changes;
}

void write_changed_files(std::span<const ChangedFile> files) {
  const std::vector<PlacedChange> changes = place_changes(files);
  std::vector<FileWrite> writes;
  for (const bool exists : {false, true})  // New files come first, so that no file ever refers to a missing one.
    for (const PlacedChange& change : changes)
      if (change.file->before.has_value() == exists) writes.push_back(write_of(change));
  write_files(writes);
}

}  // namespace cli
