// What a plan may write over, and what it leaves alone.
#include "cli/files/output_files.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/console/error.hpp"
#include "cli/files/disk.hpp"
#include "cli/files/manifest.hpp"
#include "cli/files/transaction.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/sha1.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/output/deployment/deploy_record.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;

/// A checkout may have CRLF line ends, which no file of a plan has.
std::optional<std::string> text_of_plan_file(const fs::path& path) {
  std::optional<std::string> content = content_of(path);
  if (content) std::erase(*content, '\r');
  return content;
}

Manifest manifest_in(const fs::path& directory) {
  return read_manifest(text_of_plan_file(directory / kManifestFile).value_or(""));
}

/// The record belongs to the plan even if its hash has changed, because formatters rewrite JSON files.
bool is_record(const std::string& name, const std::string& content) {
  return name == planner::deployment::kRecordFile && planner::pipeline::has_plan_head(name, content);
}

/// Anybody can compute a hash, so the file must say so too.
bool is_from_plan(const std::string& name, const std::string& content, const std::string& hash) {
  if (is_record(name, content)) return true;
  return planner::text::sha1_of(content) == hash && planner::pipeline::has_plan_head(name, content);
}

/// `--force` replaces files, but never folders.
void refuse_folders(const fs::path& directory, std::span<const planner::model::Artifact> artifacts) {
  const auto check = [&](const fs::path& path) {
    if (const auto info = look_at(path); info && S_ISDIR(info->st_mode))
      throw Error(ExitCode::machine,
                  fmt::format("{}: is a folder, not a file; move it away. Nothing was written", path.string()));
  };
  for (const planner::model::Artifact& artifact : artifacts) check(directory / artifact.path);
  check(directory / kManifestFile);
}

void refuse_other_plan(const fs::path& directory, const Manifest& manifest, const std::string& spec) {
  if (manifest.spec.empty() || manifest.spec == spec) return;
  throw Error(ExitCode::machine,
              fmt::format("{}: holds the plan of {}; choose another folder with -o, or replace that plan with "
                          "--force. Nothing was written",
                          directory.string(), (directory / manifest.spec).lexically_normal().string()));
}

void refuse_strangers(const fs::path& directory, std::span<const planner::model::Artifact> artifacts,
                      const Manifest& manifest) {
  for (const planner::model::Artifact& artifact : artifacts) {
    const fs::path path = directory / artifact.path;
    if (!look_at(path)) continue;
    const std::optional<std::string> content = text_of_plan_file(path);
    if (content && (*content == artifact.content || is_record(artifact.path, *content))) continue;
    const auto known = manifest.files.find(artifact.path);
    const bool listed = content && known != manifest.files.end() && known->second == planner::text::sha1_of(*content);
    const bool is_ours = content && planner::pipeline::has_plan_head(artifact.path, *content);
    if (listed && is_ours) continue;
    if (is_ours && known == manifest.files.end())
      throw Error(
          ExitCode::machine,
          fmt::format("{}: is from an earlier plan, but {} {}, so it may have been edited; replace it with "
                      "--force. Nothing was written",
                      path.string(), kManifestFile, manifest.files.empty() ? "is missing" : "does not list it"));
    throw Error(ExitCode::machine,
                fmt::format("{}: {}; move it away, choose another folder with -o, or use --force. Nothing was written",
                            path.string(),
                            known == manifest.files.end() || listed ? "exists and was not written by swarmplan"
                                                                    : "was edited since swarmplan wrote it"));
  }
}

/// The disks of macOS ignore the case of a name.
bool is_among(std::span<const planner::model::Artifact> artifacts, const fs::path& directory, const std::string& name) {
  return std::ranges::any_of(artifacts, [&](const planner::model::Artifact& artifact) {
    std::error_code failed;
    return artifact.path == name || (planner::text::same_word(artifact.path, name) &&
                                     fs::equivalent(directory / artifact.path, directory / name, failed));
  });
}

/// Adds what an earlier run wrote and this one does not. It is removed unless it was edited since. A manifest may come
/// with a repository, from anybody: files that no plan has are not touched, whatever it lists.
void compare_leftovers(const fs::path& directory, std::span<const planner::model::Artifact> artifacts,
                       const Manifest& manifest, Written& written) {
  for (const auto& [name, hash] : manifest.files) {
    if (!planner::pipeline::is_plan_file(name)) continue;
    if (is_among(artifacts, directory, name)) continue;
    const std::optional<std::string> content = text_of_plan_file(directory / name);
    if (content && is_from_plan(name, *content, hash))
      written.removed.push_back(name);
    else if (content)
      written.kept.push_back(name);
  }
}

bool is_private(const fs::path& path) {
  const std::optional<struct stat> info = look_at(path);
  return info && (info->st_mode & 077) == 0;
}

bool has_permissions(const fs::path& path, const planner::model::Artifact& artifact) {
  if (artifact.executable && access(path.c_str(), X_OK) != 0) return false;
  return !artifact.secret || is_private(path);
}

Written compare(const fs::path& directory, std::span<const planner::model::Artifact> artifacts,
                const Manifest& manifest) {
  Written written;
  for (const planner::model::Artifact& artifact : artifacts) {
    const fs::path path = directory / artifact.path;
    std::optional<std::string> before = content_of(path);
    if (before == artifact.content && has_permissions(path, artifact))
      written.unchanged.push_back(artifact.path);
    else
      written.changed.push_back(
          {artifact.path, std::move(before), is_private(path) && !is_private(directory / kManifestFile)});
  }
  compare_leftovers(directory, artifacts, manifest, written);
  return written;
}

}  // namespace

std::vector<std::string> files_of_plan(const std::string& directory) {
  std::vector<std::string> names;
  for (const auto& [name, hash] : manifest_in(directory).files)
    if (const auto content =
            planner::pipeline::is_plan_file(name) ? text_of_plan_file(fs::path(directory) / name) : std::nullopt;
        content && is_from_plan(name, *content, hash))
      names.push_back(name);
  return names;
}

std::optional<std::vector<std::string>> edited_files_of_plan(const std::string& directory) {
  Manifest manifest = manifest_in(directory);
  if (manifest.release != SWARMPLAN_VERSION) return std::nullopt;
  for (const std::string& name : files_of_plan(directory)) manifest.files.erase(name);
  std::vector<std::string> names;
  for (const auto& [name, hash] : manifest.files) names.push_back(name);
  return names;
}

std::map<std::string, std::string> read_plan(const std::string& directory) {
  std::map<std::string, std::string> files;
  for (const std::string folder : {"", "stacks/"}) {
    std::error_code failed;
    for (fs::directory_iterator entry(fs::path(directory) / folder, failed), end; !failed && entry != end;
         entry.increment(failed)) {
      const std::string name = folder + entry->path().filename().string();
      auto content = planner::pipeline::is_plan_file(name) ? text_of_plan_file(entry->path()) : std::nullopt;
      if (content && planner::pipeline::has_plan_head(name, *content)) files.emplace(name, std::move(*content));
    }
  }
  if (!files.contains("NEXT.md") && manifest_in(directory).files.empty()) return {};  // Other commands printed them.
  return files;
}

Message other_release_words(const std::string& directory) {
  const Manifest manifest = manifest_in(directory);
  if (manifest.files.empty() || manifest.release == SWARMPLAN_VERSION) return {};
  return Message("{} was written by {} of swarmplan, so it can differ although your files have not changed.\n",
                 directory,
                 manifest.release.empty() ? "an earlier release" : "another release, " + manifest.release + ",");
}

Written compare_artifacts(const std::string& directory, std::span<const planner::model::Artifact> artifacts) {
  Written differences = compare(directory, artifacts, manifest_in(directory));
  std::erase_if(differences.changed, [&](Difference& each) {
    const auto artifact = std::ranges::find(artifacts, each.path, &planner::model::Artifact::path);
    if (!each.before) return false;
    each.has_crlf = std::erase(*each.before, '\r') > 0;
    return !artifact->executable && each.before == artifact->content;
  });
  return differences;
}

Written write_artifacts(const std::string& directory, std::span<const planner::model::Artifact> artifacts, bool force,
                        const std::string& spec) {
  const fs::path target(directory);
  Transaction transaction(target);
  transaction.refuse_stale_input({});
  const Manifest before = manifest_in(target);
  refuse_folders(target, artifacts);
  if (!force) refuse_other_plan(target, before, spec);
  if (!force) refuse_strangers(target, artifacts, before);
  Written written = compare(target, artifacts, before);
  written.recovered = transaction.recovered();
  Manifest after{spec, {}, SWARMPLAN_VERSION};
  for (const planner::model::Artifact& artifact : artifacts) {
    const auto changed = std::ranges::find(written.changed, artifact.path, &Difference::path);
    if (changed != written.changed.end())
      transaction.write(artifact.path, artifact.content, {artifact.executable, artifact.secret}, changed->before);
    after.files[artifact.path] = planner::text::sha1_of(artifact.content);
  }
  for (const std::string& name : written.removed) transaction.remove(name, content_of(target / name).value_or(""));
  const std::string listed = print_manifest(after);
  if (content_of(target / kManifestFile) != listed) transaction.write(std::string(kManifestFile), listed, {});
  transaction.commit();
  return written;
}

}  // namespace cli
