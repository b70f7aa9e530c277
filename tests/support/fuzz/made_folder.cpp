#include "tests/support/fuzz/made_folder.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <vector>

#include "cli/console/error.hpp"
#include "cli/files/disk.hpp"
#include "cli/files/manifest.hpp"
#include "cli/files/output_files.hpp"
#include "cli/platform/platform.hpp"
#include "planner/base/text/sha1.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/output/emit/emitter.hpp"
#include "tests/support/fuzz/choices.hpp"

namespace planner::test {
namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 8> kHostileNames{"README.md",   "../outside", "../stack.yml",  "./stack.yml",
                                                        "sub/dns.csv", " NEXT.md",   "stack.yml.old", "a\nstack.yml"};
constexpr std::array<std::string_view, 6> kUsersTexts{
    "mine\n", "", "# checked by swarmplan\n", "{\n  \"names\": []\n}\n", "#!/usr/bin/env bash\n", "flowchart TB\n"};

struct Planted {
  std::map<fs::path, std::string> users_files;
  std::string manifest, list;
};

void plant(const fs::path& path, const std::string& content) {
  fs::create_directories(path.parent_path());
  std::ofstream(path, std::ios::binary) << content;
}

std::string made_name(Choices& choices) {
  const auto emitters = emit::all_emitters();
  const std::string_view name = emitters[choices.below(emitters.size())].file;
  return name.empty() ? choices.of(kHostileNames) : std::string(name);
}

/// A file of the user, and what the manifest and the journal claim about it.
void add_file(Choices& choices, const fs::path& folder, Planted& planted) {
  const std::string name = made_name(choices), content = choices.of(kUsersTexts);
  const fs::path path = (folder / name).lexically_normal();
  plant(path, content);
  planted.users_files[path] = content;
  const std::string hash = choices.below(4) == 3 ? choices.fill("<-|0|abc>") : text::sha1_of(content);
  if (choices.below(4) != 3) planted.manifest += hash + choices.fill("<  |  |  | |  ./>") + name + "\n";
  if (choices.below(3) != 2) return;
  const struct stat info = cli::look_at(path).value();
  const std::array<ino_t, 3> inodes{info.st_ino, 1, 0};
  planted.list += fmt::format("{} {} {} {} {}\n", hash, inodes[choices.below(inodes.size())],
                              cli::time_of_change(info).tv_sec, cli::time_of_change(info).tv_nsec, name);
  const std::string ending = choices.fill("<|.old|.other>");
  if (pipeline::is_plan_file(name)) plant(folder / ".swarmplan-journal" / (name + ending), "theirs\n");
}

/// Only two files of a real plan, since syncing them takes most of the time.
std::vector<model::Artifact> made_plan(Choices& choices) {
  static const std::vector<model::Artifact> all =
      pipeline::plan("[fra]\na = { managers = 1, workers = 1 }\n", "spec.toml").artifacts;
  const std::size_t first = choices.below(all.size() - 1);
  return {all[first], all[first + 1]};
}

std::string broken_in(const fs::path& folder, Choices& choices) {
  const std::vector<model::Artifact> artifacts = made_plan(choices);
  Planted planted{{}, choices.fill("<||# spec: ../spec.toml\n|# spec: \n|#\n\n>"), {}};
  for (std::size_t files = 1 + choices.below(4); files > 0; --files) add_file(choices, folder, planted);
  plant(folder / cli::kManifestFile, planted.manifest);
  if (!planted.list.empty()) plant(folder / ".swarmplan-journal/.list", planted.list);
  try {
    cli::write_artifacts(folder.string(), artifacts, false, "../spec.toml");
  } catch (const cli::Error&) {  // to refuse is safe
  }
  for (const auto& [path, content] : planted.users_files)
    if (cli::content_of(path) != content) return path.filename().string() + " of the user was removed or changed";
  const cli::Manifest once = cli::read_manifest(planted.manifest),
                      again = cli::read_manifest(cli::print_manifest(once));
  return once.spec == again.spec && once.files == again.files ? "" : "a manifest reads differently once printed";
}

}  // namespace

std::string broken_by_manifest(std::string_view bytes) {
  std::string top = (fs::temp_directory_path() / "swarmplan-XXXXXX").string();
  if (mkdtemp(top.data()) == nullptr) return "no temporary folder";
  Choices choices(bytes);
  std::string broken = broken_in(fs::path(top) / "plan", choices);
  fs::remove_all(top);
  return broken;
}

}  // namespace planner::test
