#include "cli/rehearse/archives.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/tar_contents.hpp"
#include "planner/commands/drills/archive_faults.hpp"
#include "planner/commands/drills/save_commands.hpp"

namespace cli {
inline namespace rehearse {
namespace {

namespace fs = std::filesystem;

constexpr int kGrowth = 3;  // Compressed data is assumed to grow by this factor when it is unpacked.

/// Returns free file names for the commands that save images, which must not overwrite an archive.
std::vector<std::string> unused_names(std::size_t count) {
  std::vector<std::string> files;
  for (int number = 1; files.size() < count; ++number) {
    const std::string file = number == 1 ? "images.tar" : fmt::format("images-{}.tar", number);
    if (std::error_code failed; !fs::exists(file, failed)) files.push_back(file);
  }
  return files;
}

/// Returns the binfmt_misc entries, with which the kernel hands programs for other processors to an emulator.
std::vector<std::string> registered_emulators() {
  const fs::path folder = "/proc/sys/fs/binfmt_misc";
  std::vector<std::string> entries;
  if (std::string status; !(std::ifstream(folder / "status") >> status) || status != "enabled") return entries;
  std::error_code failed;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, failed)) {
    if (entry.path().filename() == "register") continue;  // That file is write-only.
    std::ifstream file(entry.path());
    entries.emplace_back(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
  }
  return entries;
}

struct ReadArchive {
  planner::drills::SavedArchive saved;
  std::int64_t unpacked_bytes = 0;
};

ReadArchive read_archive(const std::string& file, const planner::drills::GivenArchives& given) {
  if (std::error_code failed; fs::is_directory(file, failed))
    throw Error(ExitCode::bad_input,
                Message("--images {}: is a folder, and not an archive of docker save. This writes one:\n{}", file,
                        Lines{planner::drills::commands_to_save(given.wanted, given.new_files.front())}));
  if (std::error_code failed; !fs::is_regular_file(file, failed))
    throw Error(ExitCode::bad_input, Message("--images {}: there is no such file. This writes it:\n{}", file,
                                             Lines{planner::drills::commands_to_save(given.wanted, file)}));
  if (!std::ifstream(file))
    throw Error(ExitCode::bad_input, Message("--images {}: cannot be read; run this with sudo", file));
  const TarContents contents = read_tar(file);
  const auto images = planner::drills::saved_images([&](const std::string& path) { return contents.json_of(path); });
  if (!images || contents.is_broken) {
    const char* cause =
        contents.is_broken && !contents.members.empty()
            ? "it is cut off or damaged"
            : "it has no manifest.json. It may be cut off, come from docker export, or have only the OCI format";
    throw Error(
        ExitCode::bad_input,
        Message("--images {}: is not a whole archive of docker save, because {}. This writes the right one:\n{}", file,
                cause, Lines{planner::drills::commands_to_save(given.wanted, given.new_files.front())}));
  }
  const bool has_compressed_layers = std::ranges::any_of(*images, [](const planner::drills::SavedImage& image) {
    return image.writer == planner::drills::ImageWriter::containerd_store;
  });
  const int growth = contents.is_compressed || has_compressed_layers ? kGrowth : 1;
  return {{file, *images}, static_cast<std::int64_t>(fs::file_size(file)) * growth};
}

Message message_of(const planner::drills::ArchiveFault& fault) {
  return fault.commands.empty() ? Message("{}", fault.text) : Message("{}:\n{}", fault.text, Lines{fault.commands});
}

}  // namespace

std::int64_t check_archives(const std::vector<std::string>& archives,
                            const std::vector<planner::drills::WantedImage>& wanted, Streams& streams) {
  planner::drills::GivenArchives given{
      {}, wanted, {this_machine().arch, registered_emulators()}, unused_names(wanted.size() + 1)};
  std::int64_t bytes = 0;
  for (const std::string& file : archives) {
    ReadArchive archive = read_archive(file, given);
    bytes += archive.unpacked_bytes;
    given.archives.push_back(std::move(archive.saved));
  }
  const planner::drills::ArchiveVerdict verdict = planner::drills::judge_archives(given);
  if (verdict.refusal) throw Error(ExitCode::bad_input, message_of(*verdict.refusal));
  for (const planner::drills::ArchiveFault& warning : verdict.warnings)
    tell(streams, "swarmplan: {}\n", message_of(warning));
  return bytes;
}

}  // namespace rehearse
}  // namespace cli
