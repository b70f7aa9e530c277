#include "cli/rehearse/images.hpp"

#include <filesystem>

#include "cli/console/error.hpp"
#include "cli/rehearse/machine_root.hpp"
#include "planner/commands/drills/save_commands.hpp"

namespace cli {
inline namespace rehearse {
namespace {

namespace fs = std::filesystem;

constexpr double kLongestLoad = 3600;  // Loading one archive may take this many seconds.

/// Gives a node the metadata of the images, and for each layer a link to the shared files.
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

void load_images(RehearsalContext& context, const std::vector<std::string>& archives) {
  Engine& loader = context.engines.front();
  boot(loader, context.programs, context.group);
  wait_for_engines(context);
  for (const std::string& archive : archives) {
    context.speaker.doing(0, "loading " + archive);
    const Outcome load = ask(context.programs, loader, {"load", "--quiet", "--input", archive}, kLongestLoad);
    if (!load.ok())
      throw Error(
          ExitCode::machine,
          Message("docker load of {} failed: {}\nIf the archive is damaged, write it again:\n{}", archive,
                  words_of(load), Lines{planner::drills::commands_to_save(context.plan.application->images, archive)}));
  }
  shut_down(loader);
  const auto data_of = [](const Engine& engine) { return fs::path(engine.disk->root) / "var/lib/docker"; };
  for (const char* part : {"image", "overlay2"}) fs::rename(data_of(loader) / part, fs::path(kLayersOnDisk) / part);
  for (const Engine& engine : context.engines) link_layers(data_of(engine));
}

}  // namespace rehearse
}  // namespace cli
