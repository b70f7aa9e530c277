// This file prints changed files as a patch. The patch has no "diff --git" lines, because git reads their paths
// relative to the top of the repository, and in a subfolder it would silently skip the files.
#include <fmt/format.h>

#include <filesystem>

#include "cli/console/colours.hpp"
#include "cli/files/changed_files.hpp"
#include "cli/files/disk.hpp"
#include "planner/base/text/line_changes.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/visible_text.hpp"

namespace cli {
namespace {

planner::text::DiffFor reader_of_diff(const Streams& streams) {
  return streams.columns_out ? planner::text::DiffFor::people : planner::text::DiffFor::patch;
}

std::string text_in_diff(const ChangedFile& file, const std::string& text) {
  return file.before ? planner::intake::with_mark(text, file.before->form) : text;
}

/// Quotes the name as in C if it could be misread. A plain name with a space gets a trailing tab, because `patch` would
/// otherwise end the name at the space.
std::string name_in_header(const std::string& name, planner::text::DiffFor reader) {
  const bool is_plain = name.find_first_of("\"\\\t\r\n") == std::string::npos && !name.ends_with(' ') &&
                        !name.starts_with(' ') && planner::text::visible_text(name) == name;
  if (is_plain) return reader == planner::text::DiffFor::patch && name.find(' ') != name.npos ? name + '\t' : name;
  std::string quoted = "\"";
  for (const char c : name) {
    if (c == '"' || c == '\\') quoted += '\\';
    const auto byte = static_cast<unsigned char>(c);
    quoted += byte < ' ' || byte > '~' ? fmt::format("\\{:03o}", byte) : std::string(1, c);
  }
  return quoted + '"';
}

/// Counts the folders at the start of `name` that are also the end of `here`, as for db/stack.yml in /repository/db. If
/// these folders are the path from the top of the repository, git reads the name relative to the top, and changes the
/// wrong file.
int repeated_folders(const std::filesystem::path& name, const std::filesystem::path& here) {
  int repeated = 0, count = 0;
  std::string start;
  for (const std::filesystem::path& folder : name.parent_path()) {
    start += "/" + folder.string();
    ++count;
    if (here.string().ends_with(start)) repeated = count;
  }
  return repeated;
}

std::string patch_header(const ChangedFile& file, const std::filesystem::path& name, const std::filesystem::path& here,
                         planner::text::DiffFor reader) {
  // With the repeated folder in place of a/ and b/, git strips one folder under either reading of the name.
  const bool repeats = repeated_folders(name, here) == 1;
  const auto side = [&](const char* usual) {
    return name_in_header(((repeats ? here.filename() : usual) / name).string(), reader);
  };
  return fmt::format("--- {}\n+++ {}\n", file.before ? side("a") : "/dev/null", side("b"));
}

void tell_limits_of_patch(const ChangedFile& file, const std::filesystem::path& name, const std::filesystem::path& here,
                          Streams& streams) {
  const std::string word = planner::text::shell_word(name.string());
  const std::string lost = file.before ? planner::intake::why_not_rewritable(file.before->form) : "";
  if (*name.begin() == "..")
    tell(streams,
         "note: {} is outside the working folder, so git apply refuses this patch. Use --fix, or run this in a folder "
         "that contains all the files.\n",
         name.string());
  else if (repeated_folders(name, here) > 1)
    tell(streams, "note: Apply this patch with git apply -p1, or git may look for {} in the wrong folder.\n",
         file.path);
  if (!lost.empty()) tell(streams, "note: {} cannot be changed, because {}.\n", file.path, lost);
  if (file.before) return;
  if (file.text.empty())
    tell(streams, "note: This patch cannot create an empty file. Create {} yourself.\n", file.path);
  if (file.secret) tell(streams, "note: {} may hold a password. After git apply, run: chmod 600 {}\n", file.path, word);
}

}  // namespace

void print_patch(std::span<const ChangedFile> files, Streams& streams) {
  const planner::text::DiffFor reader = reader_of_diff(streams);
  const std::vector<PlacedChange> changes = place_changes(files);
  const std::filesystem::path here = real_path_of(".");
  for (const PlacedChange& change : changes) {
    const ChangedFile& file = *change.file;
    const std::filesystem::path name = change.place.lexically_relative(here);
    const std::string hunks = planner::text::diff_hunks(text_in_diff(file, file.before ? file.before->text : ""),
                                                        text_in_diff(file, file.text), reader);
    if (!hunks.empty()) print(streams, patch_header(file, name, here, reader) + hunks, Look::diff);
    tell_limits_of_patch(file, name, here, streams);
  }
}

void print_diff(const ChangedFile& file, Streams& streams) {
  const planner::text::DiffFor reader = reader_of_diff(streams);
  print(streams,
        planner::text::unified_diff(text_in_diff(file, file.before->text), text_in_diff(file, file.text), file.path,
                                    reader),
        Look::diff);
}

}  // namespace cli
