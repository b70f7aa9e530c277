#include "cli/files/input_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <sstream>

#include "cli/console/error.hpp"
#include "cli/files/input.hpp"
#include "cli/files/input_text.hpp"
#include "cli/files/today.hpp"
#include "cli/process/process.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/intake/encoding.hpp"

namespace cli {
namespace {

/// Messages quote the lines of stack files and specs alone: a spec from somebody else may name a file with passwords.
bool may_be_quoted(std::string_view path, std::string_view text) {
  if (path.ends_with(".toml")) return planner::lint::has_table_of_spec(text);
  if (text.find("\"services\"") != std::string_view::npos) return true;  // in JSON
  const std::string_view section = "services:";
  for (std::size_t at = text.find(section); at != std::string_view::npos; at = text.find(section, at + 1))
    if (at == 0 || text[at - 1] == '\n') return true;
  return false;
}

/// Absolute, and without symbolic links, also those that lead to nothing. Empty where it cannot be found out.
std::filesystem::path real_path(std::filesystem::path path) {
  constexpr int kMostLinks = 40;  // as in Linux
  std::error_code failed;
  for (int links = 0; links < kMostLinks; ++links) {
    std::filesystem::path real = std::filesystem::weakly_canonical(std::filesystem::absolute(path, failed), failed);
    if (failed) break;
    if (std::filesystem::exists(real, failed)) return real;
    path.clear();
    for (const std::filesystem::path& part : real)
      path /=
          std::filesystem::is_symlink(path / part, failed) ? std::filesystem::read_symlink(path / part, failed) : part;
    if (path == real) return real;
  }
  return {};
}

bool is_inside(const std::filesystem::path& real, const Bounds& bounds) {
  const auto holds = [&](const std::filesystem::path& folder) {
    return std::mismatch(folder.begin(), folder.end(), real.begin(), real.end()).first == folder.end();
  };
  return bounds.folders.empty() || (!real.empty() && std::ranges::any_of(bounds.folders, holds));
}

std::optional<std::vector<std::string>> entries_of(const std::string& folder) {
  std::vector<std::string> names;
  std::error_code failed;
  for (std::filesystem::directory_iterator entry(folder, failed), end; !failed && entry != end; entry.increment(failed))
    names.push_back(entry->path().filename().string());
  if (failed) return std::nullopt;
  std::ranges::sort(names);
  return names;
}

planner::model::FileReading reading_of(const std::string& path) {
  // Each of many stacks may lack its env file, and the search for a similar name reads the whole folder.
  std::error_code failed;
  const bool absent = !std::filesystem::exists(path, failed) && !failed;
  if (absent && path.ends_with(".env")) return {.text = std::nullopt, .why = "there is no such file", .absent = true};
  try {
    std::string bytes = read_file(path, planner::text::kLargestInput);
    const auto refusal = planner::intake::refuse_encoding(bytes, path);
    planner::model::FileReading reading{
        refusal ? planner::intake::for_search(bytes) : planner::intake::take_in(bytes).text, {}};
    if (refusal) {
      reading.why = std::string(refusal->message);
      reading.fix = refusal->help;
    }
    if (*reading.text != bytes) reading.saved = std::move(bytes);
    reading.is_executable = (std::filesystem::status(path, failed).permissions() &
                             std::filesystem::perms::owner_exec) != std::filesystem::perms::none;
    return reading;
  } catch (const Error& error) {
    std::string why = error.what();
    for (const std::string& said : {planner::text::visible_text(path) + ": ", std::string("cannot be read: ")})
      if (why.starts_with(said)) why.erase(0, said.size());
    return {.text = std::nullopt, .why = std::move(why), .absent = absent, .entries = entries_of(path)};
  }
}

/// Reads each file once.
struct Shelf {
  TextsByPath known;
  std::map<std::filesystem::path, planner::model::FileReading> files = {};  // by real path

  planner::model::FileReading take(const std::string& path, const std::filesystem::path& real) {
    if (const auto found = known.find(real); found != known.end()) return {std::string(found->second), {}};
    if (const auto found = files.find(real); found != files.end()) return found->second;
    planner::model::FileReading file = reading_of(path);
    if (file.text && !real.empty()) files.emplace(real, file);
    return file;
  }
};

std::string outside(const Bounds& bounds) {
  return fmt::format("it is outside of {}; --root DIR allows all files in DIR", bounds.name);
}

constexpr const char* kWiderRoot = "add --root with a folder that holds both files, or move the file inside";

/// Every path outside of the bounds gets the same answer, whether there is a file or not.
planner::model::FileFound size_of(const std::string& path, const Bounds& bounds) {
  if (!is_inside(real_path(path), bounds)) return {.barred = outside(bounds)};
  std::error_code failed;
  if (!std::filesystem::is_regular_file(path, failed)) return {};
  const std::uintmax_t size = std::filesystem::file_size(path, failed);
  return {.bytes = failed ? std::nullopt : std::optional(size)};
}

}  // namespace
planner::model::Variables shell_variables() {
  planner::model::Variables result;
  for (const std::string& text : own_environment()) {
    const std::size_t equals = text.find('=');
    if (equals != std::string::npos) result[text.substr(0, equals)] = text.substr(equals + 1);
  }
  return result;
}

Bounds bounds_of(const std::string& root) {
  if (root.empty()) return {};
  std::error_code failed;
  const std::filesystem::path folder = std::filesystem::canonical(root, failed);
  if (failed || !std::filesystem::is_directory(folder, failed))
    throw Error(ExitCode::bad_input, fmt::format("--root {}: there is no such folder", root));
  return {{folder}, "--root " + root};
}

std::filesystem::path repository_of(std::filesystem::path path) {
  std::error_code failed;
  while (path.has_relative_path() && !std::filesystem::exists(path / ".git", failed)) path = path.parent_path();
  return path.has_relative_path() ? path : std::filesystem::path();
}

std::string spec_behind_link(const std::string& spec) {
  const std::filesystem::path folder = std::filesystem::path(spec).parent_path();
  std::error_code failed;
  if (folder.empty() || !spec.ends_with(".toml") || !std::filesystem::is_regular_file(spec, failed)) return spec;
  if (real_path(folder) == std::filesystem::absolute(folder, failed).lexically_normal()) return spec;
  std::string content = reading_of(spec).text.value_or("");
  std::ranges::replace(content, '\'', '"');
  std::istringstream texts(content);
  for (std::string text; std::getline(texts, text, '"');)
    if (text.starts_with("../") && std::filesystem::exists(folder / text, failed) &&
        !std::filesystem::exists((folder / text).lexically_normal(), failed))
      return (std::filesystem::proximate(folder, failed) / std::filesystem::path(spec).filename()).string();
  return spec;
}

void refuse_link_out(const std::string& path, const std::string& root) {
  if (path.empty()) return;
  std::error_code failed;
  const std::filesystem::path written = std::filesystem::absolute(path, failed).lexically_normal(),
                              real = real_path(path);
  if (real.empty() || real / "" == written / "" || own_descriptor(path)) return;
  Bounds bounds = bounds_of(root);
  if (const std::filesystem::path repository = repository_of(written.parent_path());
      root.empty() && !repository.empty())
    bounds = {{real_path(repository)}, "the repository"};
  if (!is_inside(real, bounds))
    throw Error(ExitCode::bad_input, Message("{}: is reached by a symbolic link, and {}\n  fix: add --root with a "
                                             "folder that holds the link's target, or name the target itself",
                                             path, outside(bounds)));
}

void refuse_other_encoding(const std::string& path, const planner::model::FileReading& file) {
  if (file.text && !file.why.empty())
    throw Error(ExitCode::bad_input, Message("{}: {}\n  fix: {}", path, file.why, Lines{file.fix}));
}

planner::model::InputFiles input_files(planner::text::Sources& read, const VariableArguments& arguments,
                                       const planner::model::PlaceLabels& places, const Bounds& bounds,
                                       const TextsByPath& known) {
  planner::model::InputFiles result;
  result.places = places;
  result.today = today();
  result.working_folder = real_path(".").string();
  result.read = [&read, bounds, shelf = std::make_shared<Shelf>(Shelf{known})](
                    const std::string& path) -> planner::model::FileReading {
    const std::filesystem::path real = real_path(path);
    if (!is_inside(real, bounds)) return {std::nullopt, outside(bounds), kWiderRoot};
    planner::model::FileReading file = shelf->take(path, real);
    if (file.text && may_be_quoted(path, *file.text)) read[path] = *file.text;
    return file;
  };
  result.places.read = result.read;
  result.size = [bounds](const std::string& path) { return size_of(path, bounds); };
  if (arguments.env_files.empty() && !arguments.from_environment) return result;
  const planner::model::Variables own = arguments.from_environment ? shell_variables() : planner::model::Variables();
  planner::text::VariableScope values{own};
  for (const std::string& file : arguments.env_files) {
    const std::string text = read_env_text(file);
    const std::string wrong = planner::compose::add_variables(text, values, own);
    result.env_files.push_back({file, text});
    if (wrong.empty()) continue;
    require_kind(file, text, planner::intake::Wanted::variables, "--env-file");
    throw Error(ExitCode::bad_input, file + ": " + wrong);
  }
  result.variables = std::move(values.known);
  result.lacks_values = !values.unresolved.empty();
  return result;
}

}  // namespace cli
