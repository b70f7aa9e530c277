#include "planner/commands/drills/archive_faults.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/drills/borrowed_names.hpp"
#include "planner/commands/drills/save_commands.hpp"

namespace planner::drills {
namespace {

/// FoundImage pairs a wanted image with the image that the engines will have under its name.
struct FoundImage {
  WantedImage wanted;
  const SavedArchive* archive;
  const SavedImage* saved;
  std::string owner = {};  // If the wanted name seems to be on the wrong image, this is that image's real name.
};

using FoundImages = std::vector<FoundImage>;

bool has_name(const SavedImage& image, const std::string& name) {
  return std::ranges::find(image.names, full_name(name)) != image.names.end();
}

/// Returns the name as people write it, such as "redis:8".
std::string short_name(const std::string& full) {
  for (const std::string_view prefix : {"docker.io/library/", "docker.io/"})
    if (full.starts_with(prefix)) return full.substr(prefix.size());
  return full;
}

std::vector<WantedImage> wanted_of(const FoundImages& images) {
  std::vector<WantedImage> wanted;
  for (const FoundImage& image : images) wanted.push_back(image.wanted);
  return wanted;
}

/// Names the archives of the images, as in "--images a.tar and b.tar".
std::string option_with(const FoundImages& images) {
  std::vector<std::string> files;
  for (const FoundImage& image : images)
    if (std::ranges::find(files, image.archive->file) == files.end()) files.push_back(image.archive->file);
  return "--images " + text::enumerate(files);
}

std::string names_of_found(const FoundImages& images) {
  std::vector<std::string> names;
  for (const FoundImage& image : images) names.push_back(image.wanted.tagged);
  return text::enumerate(names);
}

/// Returns false if a needed layer is missing. Docker opens the file of a layer only if it does not yet have that layer
/// on top of the same parents. `loaded` has the chains of layers loaded so far, and gets those of this image.
bool load_layers(const SavedImage& image, std::set<std::string>& loaded) {
  std::string stack;
  for (const SavedLayer& layer : image.layers) {
    stack += layer.digest + " ";
    if (!layer.is_present && !loaded.contains(stack)) return false;
    loaded.insert(stack);
  }
  return true;
}

/// Unloadable lists the images of one archive that make `docker load` fail, which happens even if the stack does not
/// use them.
struct Unloadable {
  std::vector<std::string> causes;
  std::vector<const SavedImage*> without_content;  // Saving these images again would not help.
};

Unloadable load_archive(const SavedArchive& archive, std::set<std::string>& loaded) {
  Unloadable unloadable;
  for (const SavedImage& image : archive.images) {
    const std::string name = image.names.empty() ? "an image without a name" : short_name(image.names.front());
    if (!image.config) {
      unloadable.causes.push_back(fmt::format("the files of {} are missing", name));
      if (image.writer == ImageWriter::containerd_store) unloadable.without_content.push_back(&image);
    } else if (!image.os.empty() && text::lower_case(image.os) != "linux") {
      unloadable.causes.push_back(fmt::format("{} is an image for {}", name, image.os));
      unloadable.without_content.push_back(&image);
    } else if (!load_layers(image, loaded)) {
      unloadable.causes.push_back(fmt::format("a layer of {} is missing", name));
    }
  }
  return unloadable;
}

bool has_wanted(const SavedArchive& archive, const WantedImage& wanted) {
  return std::ranges::any_of(archive.images, [&](const SavedImage& image) { return has_name(image, wanted.tagged); });
}

bool is_by_podman(const SavedArchive& archive) {
  return !archive.images.empty() && archive.images.front().writer == ImageWriter::podman;
}

/// An archive cannot be repaired by a further one, so the commands write all that the stack needs of it.
ArchiveFault fault_of_load(const SavedArchive& archive, const Unloadable& unloadable, const GivenArchives& given) {
  std::vector<WantedImage> to_save;
  std::vector<std::string> commands, options;
  bool lacks_content = false;
  for (const WantedImage& wanted : given.wanted) {
    const auto is_it = [&](const SavedImage* image) { return has_name(*image, wanted.tagged); };
    if (const auto image = std::ranges::find_if(unloadable.without_content, is_it);
        image != unloadable.without_content.end()) {
      const std::string& file = given.new_files.at(options.size());
      commands.push_back(command_of_skopeo(wanted, file, docker_architecture(given.processor)));
      options.push_back("--images " + file);
      lacks_content = lacks_content || !(*image)->config;
    } else if (has_wanted(archive, wanted)) {
      to_save.push_back(wanted);
    }
  }
  if (!to_save.empty()) {
    const std::string& file = given.new_files.at(options.size());
    commands.push_back(is_by_podman(archive) ? commands_of_podman(to_save, file) : commands_to_save(to_save, file));
    options.push_back("--images " + file);
  }
  std::string text =
      fmt::format("--images {}: Docker cannot load it, because {}. ", archive.file, text::enumerate(unloadable.causes));
  if (commands.empty()) return {text + "The stack uses none of its images, so leave it out", ""};
  // Source: https://github.com/moby/moby/issues/49473
  if (lacks_content)
    text +=
        "Docker's containerd store can lack the files of a pulled image that shares layers with another. Before "
        "Docker 29.9 a new pull does not bring them, but skopeo takes them from the registry. ";
  text += fmt::format("Run this, and give {} in its place", fmt::join(options, " "));
  return {text, fmt::format("{}", fmt::join(commands, "\n"))};
}

std::optional<ArchiveFault> first_unloadable(const GivenArchives& given) {
  std::set<std::string> loaded;
  for (const SavedArchive& archive : given.archives)
    if (const Unloadable unloadable = load_archive(archive, loaded); !unloadable.causes.empty())
      return fault_of_load(archive, unloadable, given);
  return std::nullopt;
}

/// Of several images with one name, the last that is loaded keeps it.
std::optional<FoundImage> find_saved(const WantedImage& wanted, const std::string& name, const GivenArchives& given) {
  std::optional<FoundImage> found;
  for (const SavedArchive& archive : given.archives)
    for (const SavedImage& image : archive.images)
      if (has_name(image, name)) found = FoundImage{wanted, &archive, &image};
  return found;
}

ArchiveFault fault_of_missing(const std::vector<WantedImage>& missing, const GivenArchives& given) {
  const std::string& file = given.new_files.front();
  FoundImages renamed;
  for (const WantedImage& wanted : missing) {
    const std::optional<FoundImage> found = find_saved(wanted, "localhost/" + wanted.tagged, given);
    if (found && found->saved->writer == ImageWriter::podman) renamed.push_back(*found);
  }
  if (!renamed.empty())
    return {fmt::format("{}: Podman has saved {} with localhost/ in front, so Docker would not find {}. Podman needs "
                        "full names, and -m for several images. Run this, and add --images {} after the others",
                        option_with(renamed), names_of_found(renamed), renamed.size() == 1 ? "it" : "them", file),
            commands_of_podman(missing, file)};
  return {
      fmt::format("a rehearsal reaches no registry, and {} missing. Pull or build {}, run this, and add --images {}",
                  missing.size() == 1 ? "1 image is" : fmt::format("{} images are", missing.size()),
                  missing.size() == 1 ? "it" : "them", file),
      commands_to_save(missing, file)};
}

/// Returns a text such as "--images a.tar: redis:8 and shop/api:1 are for arm64, and this machine is amd64".
std::string other_processor(const FoundImages& images, const Processor& processor) {
  std::map<std::string, FoundImages> by_type;
  for (const FoundImage& image : images) by_type[image.saved->architecture].push_back(image);
  std::string text = option_with(images) + ": ";
  for (const auto& [type, same] : by_type)
    text += fmt::format("{} {} for {}, ", names_of_found(same), same.size() == 1 ? "is" : "are", type);
  return text + "and this machine is " + docker_architecture(processor);
}

ArchiveFault fault_of_processor(const FoundImages& images, const GivenArchives& given) {
  const std::string platform = "linux/" + docker_architecture(given.processor);
  const std::string& file = given.new_files.front();
  const std::string text = fmt::format(
      "{} and shows no emulator in /proc/sys/fs/binfmt_misc. Run this, and add --images {} after the others. Build an "
      "image of your own with --platform {} instead of pulling it",
      other_processor(images, given.processor), file, platform);
  if (is_by_podman(*images.front().archive)) return {text, commands_of_podman(wanted_of(images), file, platform)};
  return {text + ". Before Docker 28, leave --platform out of the last command",
          commands_to_save(wanted_of(images), file, platform)};
}

ArchiveFault warning_of_emulation(const FoundImages& images, const GivenArchives& given) {
  return {fmt::format("{}. {} emulated, which is slower, so starts and pauses can take longer than on your Swarm",
                      other_processor(images, given.processor), images.size() == 1 ? "It runs" : "They run"),
          ""};
}

ArchiveFault fault_of_names(const FoundImages& images, bool is_sure, const GivenArchives& given) {
  std::vector<std::string> pairs;
  for (const FoundImage& image : images)
    pairs.push_back(fmt::format("{} is the same image as {}", image.wanted.tagged, short_name(image.owner)));
  const std::string& file = given.new_files.front();
  const std::string same = fmt::format("{}: {}.", option_with(images), text::enumerate(pairs));
  const std::string further = fmt::format("run this, and add --images {} after the others", file);
  if (!is_by_podman(*images.front().archive))
    return {fmt::format("{} {} or build the right image, {}", same, is_sure ? "Pull" : "If that is not meant, pull",
                        further),
            commands_to_save(wanted_of(images), file)};
  return {fmt::format("{} Without -m, podman save writes only the first image, and gives it all the names. {}If you "
                      "left out -m, {}",
                      same, is_sure ? "If you mean one image, use one name in the stack. " : "", further),
          commands_of_podman(wanted_of(images), file)};
}

/// Checks the architectures and the names, once all images are known to be present and loadable.
ArchiveVerdict judge_found(const FoundImages& found, const GivenArchives& given) {
  std::set<std::string> used;
  for (const WantedImage& wanted : given.wanted) used.insert(full_name(wanted.tagged));
  FoundImages foreign, emulated, borrowed;
  bool is_surely_borrowed = false;
  for (const FoundImage& image : found) {
    const Runs runs = how_it_runs(image.saved->architecture, given.processor);
    if (runs == Runs::never) foreign.push_back(image);
    if (runs == Runs::emulated) emulated.push_back(image);
    const std::optional<BorrowedName> name = borrowed_name(full_name(image.wanted.tagged), *image.saved, used);
    if (!name) continue;
    borrowed.emplace_back(image).owner = name->owner;
    is_surely_borrowed = is_surely_borrowed || name->is_sure;
  }
  if (!foreign.empty()) return {fault_of_processor(foreign, given), {}};
  if (is_surely_borrowed) return {fault_of_names(borrowed, true, given), {}};
  ArchiveVerdict verdict;
  if (!emulated.empty()) verdict.warnings.push_back(warning_of_emulation(emulated, given));
  if (!borrowed.empty()) verdict.warnings.push_back(fault_of_names(borrowed, false, given));
  return verdict;
}

}  // namespace

ArchiveVerdict judge_archives(const GivenArchives& given) {
  if (std::optional<ArchiveFault> fault = first_unloadable(given)) return {std::move(fault), {}};
  FoundImages found;
  std::vector<WantedImage> missing;
  for (const WantedImage& wanted : given.wanted) {
    if (const std::optional<FoundImage> image = find_saved(wanted, wanted.tagged, given))
      found.push_back(*image);
    else
      missing.push_back(wanted);
  }
  if (!missing.empty()) return {fault_of_missing(missing, given), {}};
  return judge_found(found, given);
}

}  // namespace planner::drills
