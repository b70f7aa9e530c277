#include "cli/rehearse/images.hpp"

#include <fmt/format.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <set>

#include "cli/console/error.hpp"
#include "cli/rehearse/machine_root.hpp"
#include "planner/commands/drills/saved_images.hpp"

namespace cli {
inline namespace rehearse {
namespace {

namespace fs = std::filesystem;

constexpr double kLongestLoad = 3600;  // seconds for one archive
constexpr int kGrowth = 3;             // of what is compressed
constexpr const char* kSystemPath = "/usr/bin:/bin:/usr/local/bin";

/// Empty if the archive has no such file.
std::string file_in(const std::string& archive, const std::string& name) {
  const std::string tar = find_program(kSystemPath, "tar");
  if (tar.empty()) throw Error(ExitCode::machine, "--images needs the program tar, which cannot be found");
  Command extract{{tar, "-xOf", fs::absolute(archive), "--occurrence", ""}, {std::string("PATH=") + kSystemPath}};
  extract.limit = kLongestLoad;
  for (const std::string& member : {name, "./" + name}) {
    extract.argv.back() = member;
    const Outcome outcome = run_program(extract);
    if (outcome.ok()) return outcome.out;
    if (outcome.code == kCannotStart) expect_success(outcome, tar);
  }
  return "";
}

/// The whole archive may be compressed, or its layers, as from an engine that keeps its images in containerd.
bool is_compressed(const std::string& archive, const std::string& manifest) {
  constexpr std::streamoff kPlaceOfMagic = 257;
  std::array<char, 5> magic{};
  std::ifstream(archive, std::ios::binary).seekg(kPlaceOfMagic).read(magic.data(), magic.size());
  return std::string_view(magic.data(), magic.size()) != "ustar" ||
         (manifest.find("blobs/") != std::string::npos && manifest.find("LayerSources") == std::string::npos);
}

/// For the command that saves images, which must not overwrite an archive.
std::string unused_name() {
  std::string file = "images.tar";
  for (int number = 2; fs::exists(file); ++number) file = fmt::format("images-{}.tar", number);
  return file;
}

/// Gives a node the records of the images, and for each layer a link to its shared files.
void link_layers(const fs::path& data) {
  const fs::path shared = kLayersOnDisk;
  const fs::copy_options whole = fs::copy_options::recursive | fs::copy_options::copy_symlinks;
  fs::copy(shared / "image", data / "image", whole);
  for (const fs::directory_entry& layer : fs::directory_iterator(shared / "overlay2")) {
    if (!layer.is_directory()) continue;
    const fs::path own = data / "overlay2" / layer.path().filename();
    fs::create_directories(own);
    for (const fs::directory_entry& part : fs::directory_iterator(layer)) {
      const fs::path name = part.path().filename();
      if (name == "diff")
        fs::create_symlink(kLayersOnNode / part.path().lexically_relative(shared), own / name);
      else
        fs::copy(part, own / name, whole);
    }
  }
}

}  // namespace

std::int64_t check_archives(const std::vector<std::string>& archives,
                            const std::vector<planner::drills::WantedImage>& wanted) {
  std::set<std::string> tags;
  std::int64_t bytes = 0;
  for (const std::string& archive : archives) {
    if (std::error_code failed; !fs::is_regular_file(archive, failed))
      throw Error(ExitCode::bad_input, Message("--images {}: there is no such file. This writes it:\n{}", archive,
                                               Lines{planner::drills::commands_to_save(wanted, archive)}));
    if (!std::ifstream(archive))
      throw Error(ExitCode::bad_input, Message("--images {}: cannot be read; run this with sudo", archive));
    const std::string manifest = file_in(archive, "manifest.json");
    std::optional<std::set<std::string>> own = planner::drills::tags_in_manifest(manifest);
    if (!own)
      throw Error(ExitCode::bad_input,
                  Message("--images {}: is not a whole archive of docker save, because it has no manifest.json. "
                          "It may be cut off, or come from docker export. This writes the right one:\n{}",
                          archive, Lines{planner::drills::commands_to_save(wanted, unused_name())}));
    tags.merge(*own);
    bytes += static_cast<std::int64_t>(fs::file_size(archive)) * (is_compressed(archive, manifest) ? kGrowth : 1);
  }
  const std::vector<planner::drills::WantedImage> missing = planner::drills::missing_images(wanted, tags);
  if (missing.empty()) return bytes;
  const std::string file = unused_name();
  throw Error(
      ExitCode::bad_input,
      Message("a rehearsal reaches no registry, and {} missing. Pull or build {}, run this, and add --images {}:\n{}",
              missing.size() == 1 ? "1 image is" : fmt::format("{} images are", missing.size()),
              missing.size() == 1 ? "it" : "them", file, Lines{planner::drills::commands_to_save(missing, file)}));
}

void load_images(RehearsalContext& context, const std::vector<std::string>& archives) {
  Engine& loader = context.engines.front();
  boot(loader, context.programs, context.group);
  wait_for_engines(context);
  for (const std::string& archive : archives) {
    context.speaker.doing(0, "loading " + archive);
    expect_success(ask(context.programs, loader, {"load", "--quiet", "--input", archive}, kLongestLoad),
                   "docker load of " + archive);
  }
  shut_down(loader);
  const auto data_of = [](const Engine& engine) { return fs::path(engine.disk->root) / "var/lib/docker"; };
  for (const char* part : {"image", "overlay2"}) fs::rename(data_of(loader) / part, fs::path(kLayersOnDisk) / part);
  for (const Engine& engine : context.engines) link_layers(data_of(engine));
}

}  // namespace rehearse
}  // namespace cli
