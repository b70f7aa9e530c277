// Searches a folder for files that lint may know: *.toml, *.yml, *.yaml, *.json, and Docker's tables in *.txt.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>

#include "cli/commands/default_input.hpp"
#include "cli/commands/lint_steps.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input.hpp"
#include "cli/files/output_files.hpp"
#include "planner/base/catalogue/stray_files.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/gitignore.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/commands/lint/incomplete_files.hpp"
#include "planner/commands/pipeline/start_project.hpp"
#include "planner/input/intake/encoding.hpp"
#include "planner/input/intake/take_in.hpp"
#include "planner/input/live/docker_output.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLargestGitignore = 1 << 20;

struct IgnoreFile {
  fs::path folder;  // absolute
  std::vector<planner::text::IgnorePattern> patterns;
};

bool has_known_ending(const fs::path& path) {
  constexpr std::array<std::string_view, 4> endings{".toml", ".yml", ".yaml", ".json"};
  return std::ranges::find(endings, path.extension().string()) != endings.end();
}

/// STACK.YML, or stack.yml.txt as Notepad saves it.
bool has_similar_ending(const fs::path& path) {
  const fs::path name = planner::text::lower_case(path.filename().string());
  return has_known_ending(name) || (name.extension() == ".txt" && has_known_ending(name.stem()));
}

/// Notes and logs may quote Docker too, so the table must be at the start.
bool is_saved_table(const fs::directory_entry& entry) {
  constexpr std::size_t kStart = 2048;
  std::error_code failed;
  if (entry.path().extension() != ".txt" || entry.is_symlink(failed) || !entry.is_regular_file(failed)) return false;
  std::string start(kStart, '\0');
  std::ifstream file(entry.path(), std::ios::binary);
  start.resize(static_cast<std::size_t>(file.read(start.data(), kStart).gcount()));
  return planner::live::begins_with_table(planner::intake::take_in(planner::intake::for_search(start)).text);
}

bool may_have_commands(const fs::path& path) {
  const std::string name = planner::text::lower_case(path.filename().string());
  return planner::lint::is_named_like_script(path.string()) || name == "package.json" ||
         planner::text::is_listed(path.extension().string(), " .bash .md .mk .ps1 ") ||
         (name.starts_with('.') && (name.ends_with(".yml") || name.ends_with(".yaml"))) ||
         (!path.has_extension() && name.starts_with("deploy"));
}

/// Returns the files in a hidden folder of a CI service.
std::vector<std::string> workflows_in(const fs::path& folder) {
  std::vector<std::string> files;
  if (!planner::text::is_listed(folder.filename().string(), " .circleci .forgejo .gitea .github .gitlab .woodpecker "))
    return files;
  std::error_code failed;
  for (fs::recursive_directory_iterator entry(folder, failed), end; !failed && entry != end; entry.increment(failed))
    if (!entry->is_symlink(failed) && entry->is_regular_file(failed) &&
        (has_known_ending(entry->path()) || may_have_commands(entry->path())))
      files.push_back(entry->path().string());
  return files;
}

struct Search {
  FilesInFolder found{};
  fs::path top{};                     // the folder that is searched; absolute
  std::set<fs::path> planned{};       // files that `swarmplan plan` wrote; absolute
  std::set<fs::path> submodules{};    // absolute
  std::vector<IgnoreFile> ignores{};  // the outermost first

  /// Returns whether the folder has a .gitignore file that can be read.
  bool add_gitignore(const fs::path& folder) {
    const fs::path file = folder / ".gitignore";
    std::error_code failed;
    if (!fs::is_regular_file(file, failed)) return false;
    std::istringstream nothing;
    try {
      ignores.push_back({folder, planner::text::read_gitignore(read_input(file.string(), nothing, kLargestGitignore))});
      return true;
    } catch (const Error& error) {
      found.unreadable.push_back({file.string(), error.what()});
      return false;
    }
  }

  /// Those of the folders above, up to the top of the git repository.
  void add_outer_gitignores(const fs::path& folder) {
    std::vector<fs::path> above;
    std::error_code failed;
    for (fs::path at = folder; !fs::exists(at / ".git", failed); at = at.parent_path()) {
      if (!at.has_relative_path()) return;  // in no repository
      above.push_back(at.parent_path());
    }
    std::ranges::reverse(above);
    for (const fs::path& outer : above) add_gitignore(outer);
  }

  /// "line 3 of .gitignore", or nothing.
  std::string why_ignored(const fs::path& absolute, bool is_folder) const {
    for (std::size_t i = ignores.size(); i-- > 0;) {
      const std::string path = absolute.lexically_relative(ignores[i].folder).generic_string();
      const planner::text::IgnorePattern* pattern =
          planner::text::match_gitignore(ignores[i].patterns, path, is_folder);
      if (pattern == nullptr) continue;
      if (pattern->keeps) return "";
      const std::string file = (ignores[i].folder / ".gitignore").lexically_proximate(top).string();
      return fmt::format("ignored by line {} of {}", pattern->line, file);
    }
    return {};
  }

  std::string why_left(const fs::directory_entry& entry, const fs::path& absolute, bool is_folder) const {
    const std::string name = entry.path().filename().string();
    std::error_code failed;
    if (entry.is_symlink(failed)) return "a symbolic link";
    if (name.starts_with('.')) return "hidden";
    if (is_folder && name == "node_modules") return "packages of others";
    if (!is_folder && !has_known_ending(name) && !is_saved_table(entry))
      return "its name does not end in .toml, .yml, .yaml or .json";
    if (planned.contains(absolute)) return "written by swarmplan plan";
    if (is_folder && submodules.contains(absolute) && fs::is_empty(absolute, failed))
      return "a submodule that is not checked out";
    return why_ignored(absolute, is_folder);
  }

  bool is_never_input(const fs::path& absolute) const {
    constexpr std::string_view kOfOtherTools =
        " .git .github .gitlab-ci.yml .pre-commit-config.yaml .travis.yml .venv node_modules ";
    const std::string name = absolute.filename().string();
    return planned.contains(absolute) || planner::text::is_listed(name, kOfOtherTools) ||
           planner::catalogue::is_stray_file(name);
  }

  void add_submodules(const fs::path& folder) {
    constexpr std::string_view kPath = "path = ";
    if (!is_file_at(folder / ".gitmodules")) return;
    std::istringstream lines(text_if_readable(folder / ".gitmodules"));
    for (std::string line; std::getline(lines >> std::ws, line);)
      if (line.starts_with(kPath))
        submodules.insert(folder / line.substr(kPath.size(), line.find('\r') - kPath.size()));
  }

  bool tells_of_others(const std::string& path, const fs::path& absolute) const {
    if (planner::lint::is_named_like_script(path)) return true;
    if (!planner::pipeline::is_yaml_name(absolute.filename().string()))
      return planner::lint::is_named_like_template(path);
    return !planned.contains(absolute) && !why_ignored(absolute, false).empty();
  }

  void note_commands(const fs::directory_entry& entry, const fs::path& path, const fs::path& absolute) {
    std::error_code failed;
    if (entry.is_symlink(failed) || planned.contains(absolute)) return;
    if (entry.is_directory(failed))
      std::ranges::copy(workflows_in(path), std::back_inserter(found.with_commands));
    else if (entry.is_regular_file(failed) && may_have_commands(path))
      found.with_commands.push_back(path.string());
  }

  void search(const fs::path& folder, const fs::path& absolute) {
    std::vector<fs::directory_entry> entries;
    std::error_code failed;
    for (fs::directory_iterator entry(folder.empty() ? "." : folder, failed), end; !failed && entry != end;
         entry.increment(failed))
      entries.push_back(*entry);
    if (failed) {
      found.unreadable.push_back({folder.string(), failed.message()});
      return;
    }
    std::ranges::sort(entries, {}, [](const fs::directory_entry& entry) { return entry.path().filename().string(); });
    add_submodules(absolute);
    const bool ignoring = add_gitignore(absolute);
    for (const std::string& name : files_of_plan(absolute.string())) planned.insert(absolute / name);
    for (const fs::directory_entry& entry : entries) {
      const bool is_folder = entry.is_directory(failed);
      const fs::path at = folder / entry.path().filename(), whole = absolute / entry.path().filename();
      const std::string path = at.string();
      note_commands(entry, at, whole);
      if (!is_folder && tells_of_others(path, whole) && !entry.is_symlink(failed)) found.beside.push_back(path);
      if (!is_folder && !has_similar_ending(entry.path()) && !is_saved_table(entry)) continue;
      if (std::string why = why_left(entry, whole, is_folder); !why.empty())
        found.left.push_back({is_folder ? path + "/" : path, std::move(why), is_never_input(whole)});
      else if (is_folder)
        search(at, whole);
      else if (entry.is_regular_file(failed))
        found.files.push_back(path);
      else
        found.left.push_back({path, "no file, but a pipe, a socket or a device"});
    }
    if (ignoring) ignores.pop_back();
  }
};

}  // namespace

FilesInFolder find_files(const std::string& folder) {
  Search search;
  std::error_code failed;
  fs::path absolute = fs::weakly_canonical(folder, failed);
  if (failed) absolute = fs::absolute(folder).lexically_normal();
  search.top = absolute;
  search.add_outer_gitignores(absolute);
  const fs::path start = fs::path(folder).lexically_normal();
  search.search(start == "." ? fs::path() : start, absolute);
  return std::move(search.found);
}

}  // namespace cli
