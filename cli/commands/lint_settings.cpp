// Where the settings of `lint` come from: swarmplan.toml, the specs, the environment, the command line.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <memory>
#include <sstream>
#include <system_error>

#include "cli/commands/lint_steps.hpp"
#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input_files.hpp"
#include "cli/files/input_text.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/input/intake/file_kind.hpp"

namespace cli {
namespace {

namespace fs = std::filesystem;
using planner::lint::RuleChoice;

constexpr const char* kSettingsFile = "swarmplan.toml";

/// From the working folder up to the top of its repository; outside of one only here. Empty if there is none.
std::string find_settings() {
  std::error_code failed;
  const fs::path here = fs::weakly_canonical(".", failed);
  std::string found;
  for (fs::path at = here;; at = at.parent_path()) {
    if (found.empty() && fs::is_regular_file(at / kSettingsFile, failed))
      found = (at / kSettingsFile).lexically_proximate(here).string();
    if (fs::exists(at / ".git", failed)) return found;
    if (!at.has_relative_path()) break;
  }
  return fs::is_regular_file(here / kSettingsFile, failed) ? kSettingsFile : "";
}

/// With a slash at its end.
std::string folder_around(const std::string& file) {
  const std::string path = absolute_path(file);
  return path.substr(0, path.rfind('/') + 1);
}

struct SettingsFiles {
  bool no_config;
  const planner::model::FileLookup& read;
  LintSettings settings{};

  /// Returns whether the settings are without a mistake.
  bool add(const std::string& file, const std::string& text, planner::lint::SettingsReading reading,
           const decltype(RuleChoice::reaches)& reaches) {
    if (!reading.findings.empty()) settings.sources[file] = text;
    settings.findings.insert(settings.findings.end(), reading.findings.begin(), reading.findings.end());
    if (no_config) return reading.findings.empty();
    const auto folder_of = [&](const RuleChoice& choice) {
      return (fs::path(folder_around(file)) / choice.folder).lexically_normal().string();
    };
    for (const RuleChoice& choice : reading.excluded) settings.excluded.emplace_back(choice).folder = folder_of(choice);
    for (RuleChoice& choice : reading.choices) {
      choice.folder = folder_of(choice);
      choice.reaches = reaches;
      settings.choices.push_back(std::move(choice));
    }
    return reading.findings.empty();
  }
  bool is_config(const std::string& file) const { return absolute_path(file) == absolute_path(settings.config); }

  void read_config(const std::string& file) {
    std::istringstream nothing;
    const std::string text = open_input(file, nothing).text;
    require_kind(file, text, planner::intake::Wanted::settings, "");
    settings.config = file;
    settings.config_invalid = !add(file, text, planner::lint::read_lint_settings(text, file, read), {});
  }
  /// A named file with nothing but settings holds for its folder and below. Returns whether it is without a mistake.
  bool read_alone(const std::string& file, const std::string& text) {
    if (is_config(file)) return !settings.config_invalid;
    return add(file, text, planner::lint::read_lint_settings(text, file),
               [folder = folder_around(file)](std::string_view path) { return path.starts_with(folder); });
  }
  /// The settings of a spec hold for the files that are judged with it.
  void read_specs(const std::vector<std::string>& specs, const planner::text::Sources& sources) {
    const auto paths = std::make_shared<std::vector<std::string>>();
    for (const std::string& spec : specs) paths->push_back(absolute_path(spec));
    for (const std::string& spec : specs) {
      const std::string& text = sources.find(spec)->second;
      const bool may_have_some = text.find("lint") != std::string::npos || text.find("extends") != std::string::npos;
      if (!spec.ends_with(".toml") || !may_have_some || is_config(spec)) continue;
      planner::lint::SettingsReading reading = planner::lint::read_lint_settings(text, spec, read);
      if (reading.choices.empty()) continue;  // it has none, or it cannot be read and is reported as such
      std::vector<std::string> compose;
      for (const std::string& file : reading.compose)
        compose.push_back(absolute_path((fs::path(spec).parent_path() / file).string()));
      add(spec, text, std::move(reading), [paths, compose, own = absolute_path(spec)](std::string_view path) {
        return planner::lint::spec_of(path, *paths) == own || std::ranges::find(compose, path) != compose.end();
      });
    }
  }
};

/// Other programs have a section [lint] too, so a file that was only found counts if it is a spec.
std::vector<std::string> specs_among(const planner::lint::LintInput& input, const planner::text::Sources& sources) {
  std::vector<std::string> specs;
  for (const std::string& name : input.order)
    if (planner::intake::kind_of(name, sources.find(name)->second) == planner::intake::FileKind::spec)
      specs.push_back(name);
  for (const std::string& name : input.found)
    if (name.ends_with(".toml") &&
        planner::lint::recognize_text(name, sources.find(name)->second).kind == planner::lint::FoundKind::spec)
      specs.push_back(name);
  return specs;
}

void check_names(const std::vector<std::string>& names, std::string_view option) {
  for (const std::string& name : names)
    if (const std::string wrong = planner::lint::wrong_rule(name); !wrong.empty())
      throw Error(ExitCode::bad_input, fmt::format("{}: {}; swarmplan explain lists them", option, wrong));
}

/// Reads "port-clash=warning".
std::pair<std::string, planner::text::Severity> severity_of(const std::string& setting) {
  using planner::text::Severity;
  const std::string name = setting.substr(0, setting.find('='));
  check_names({name}, "--severity");
  for (const Severity each : {Severity::error, Severity::warning, Severity::info})
    if (setting == fmt::format("{}={}", name, planner::text::name_of(each))) return {name, each};
  throw Error(ExitCode::bad_input,
              fmt::format("--severity {0}: write {1}=error, {1}=warning or {1}=info", setting, name));
}

/// "a, b" in a variable is a list too.
std::vector<std::string> without_blanks(std::vector<std::string> names) {
  for (std::string& name : names) std::erase_if(name, [](char c) { return c == ' ' || c == '\t'; });
  std::erase(names, "");
  return names;
}

}  // namespace

std::string absolute_path(const std::string& file) {
  std::error_code failed;
  return fs::exists(file, failed) ? fs::weakly_canonical(file, failed).string() : file;
}

LintSettings read_settings(const LintArguments& arguments, const planner::text::Sources& sources,
                           planner::lint::LintInput& input, Streams& streams, const planner::model::FileLookup& read) {
  const std::vector<std::string> select = without_blanks(arguments.select), ignore = without_blanks(arguments.ignore);
  check_names(select, "--select");
  check_names(ignore, "--ignore");
  SettingsFiles reader{arguments.no_config, read};
  if (!arguments.exclude.empty())
    reader.settings.excluded.push_back(
        {.files = arguments.exclude, .folder = (fs::current_path() / "").string()});
  if (!arguments.no_config) {
    const std::string file = arguments.config.empty() ? find_settings() : arguments.config;
    refuse_link_out(file, arguments.root);
    if (!file.empty()) reader.read_config(file);
  }
  std::erase_if(input.order, [&](const std::string& name) {
    const std::string& text = sources.find(name)->second;
    if (!name.ends_with(".toml") || !planner::lint::has_settings_alone(text, name)) return false;
    if (reader.read_alone(name, text) && !arguments.quiet)
      tell(streams, "{}: settings of lint, without a mistake\n", name);
    return true;
  });
  if (!arguments.no_config) reader.read_specs(specs_among(input, sources), sources);
  RuleChoice given{.select = select, .ignore = ignore};
  for (const std::string& setting : without_blanks(arguments.severity)) given.severity.push_back(severity_of(setting));
  if (!select.empty() || !ignore.empty() || !given.severity.empty())
    reader.settings.choices.push_back(std::move(given));
  return std::move(reader.settings);
}

bool has_lint_settings(const std::string& layout, const planner::text::Sources& sources, Streams& streams,
                       const planner::model::FileLookup& read) {
  LintArguments plain;
  plain.quiet = true;
  planner::lint::LintInput files{.order = {layout}};
  try {
    const LintSettings settings = read_settings(plain, sources, files, streams, read);
    return !settings.choices.empty() || settings.config_invalid;
  } catch (const Error&) {  // A config file exists, but cannot be read.
    return true;
  }
}

}  // namespace cli
