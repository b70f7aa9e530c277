#include "planner/commands/lint/deploy_lines.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "planner/base/docker/mentioned_variable.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/commands/lint/rendered_files.hpp"
#include "planner/commands/lint/script_paths.hpp"
#include "planner/commands/lint/script_text.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/layout/place_names.hpp"

namespace planner::lint {
namespace {

/// The name of the result is as written, and may be an unknown value.
DeployLine read_deploy_options(std::span<const std::string> words) {
  DeployLine line;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string option = words[i].substr(0, words[i].find('='));
    const bool names_files = option == "-c" || option == "--compose-file";
    std::string value = words[i].substr(std::min(option.size() + 1, words[i].size()));
    if (option == words[i] && i + 1 < words.size() &&
        (names_files || text::is_listed(option, " --resolve-image --orchestrator --namespace ")))
      value = words[++i];
    if (names_files)
      for (std::string& file : docker::split_template(value, ',')) line.files.push_back(std::move(file));
    else if (!option.starts_with('-'))
      names.push_back(words[i]);
  }
  // A variable may hold further options.
  if (names.size() > 1) std::erase_if(names, [](const std::string& name) { return name.starts_with('?'); });
  if (names.size() == 1) line.stack = names.front();
  return line;
}

/// A manual may have "STACK_NAME" or "your-stack" in place of the name.
bool is_placeholder(const std::string& name) {
  const std::string lower = text::lower_case(name);
  return lower != name || lower.find("name") != std::string::npos || lower.starts_with("your");
}

/// Returns false if the text before the command shows that it is only printed, or is prose in a manual.
bool runs_command(const std::string& before, bool in_manual) {
  const std::vector<std::string> words = words_of_command(before.substr(before.find_last_of(";&|`(") + 1));
  const auto prints = [](const std::string& word) { return text::is_listed(word, " echo @echo printf Write-Host "); };
  const auto is_prose = [](const std::string& word) {
    return !text::is_listed(word, " docker env sudo ") && word.find_first_of("=?") == std::string::npos;
  };
  return std::ranges::none_of(words, prints) && !(in_manual && std::ranges::any_of(words, is_prose));
}

/// Returns "shop" for each ${NAME:-shop}.
std::set<std::string> defaults_in(const std::string& script) {
  std::set<std::string> defaults;
  for (std::size_t at = script.find(":-"), end = 0; at != std::string::npos; at = script.find(":-", end)) {
    end = script.find('}', at);
    defaults.insert(script.substr(at + 2, end - at - 2));
  }
  return defaults;
}

/// Returns the position before the next `stack deploy`, or before the next `docker compose` that is followed by `up`.
std::size_t next_command(const std::string& text, std::size_t from) {
  std::size_t first = std::min(text.find(" stack deploy ", from), text.find(" stack up ", from));
  for (const char* program : {"docker compose ", "docker-compose ", " compose "})
    for (std::size_t at = text.find(program, from); at < first; at = text.find(program, at + 1)) {
      const std::size_t docker = text.rfind("docker", at);  // Its options may stand between the two words.
      if (docker == std::string::npos || docker < from || text.find_first_of(";&|`", docker) < at) continue;
      const std::vector<std::string> words = words_of_command(text.substr(text.find("compose ", at)));
      if (read_compose_command(std::span(words).subspan(1)).verb == "up") first = docker;
    }
  return first;
}

class LineFinder {
 public:
  LineFinder(const text::Sources& yaml_files, const model::FileLookup& read, bool follows_compose)
      : yaml_files_(yaml_files), read_(read), follows_compose_(follows_compose), paths_(yaml_files) {}

  void search(const std::string& script, const std::string& content) {
    const auto has = [&](const char* word) { return content.find(word) != std::string::npos; };
    if (!has("stack ") && !(has("compose") && has("docker") && has(" up"))) return;
    const std::set<std::string> env_files = env_files_named_in(content);
    const std::set<std::string> doubtful = env_files.empty() ? std::set<std::string>() : defaults_in(content);
    const std::vector<ScriptLine> lines = expanded_lines(script, content, agreed_values(script, env_files));
    const bool may_render = has(" config") || has(" convert");
    paths_.begin_script(script);
    rendered_ = {};
    for (const ScriptLine& each : lines)  // A makefile may write a file further down than it deploys it.
      if (may_render) rendered_.follow(each.text);
    for (const ScriptLine& each : lines) {
      const std::string text = without_process_substitution(" " + each.text);
      paths_.begin_line();
      for (std::size_t begin = 0, command = 0;; begin = command) {
        command = next_command(text, begin + 1);
        paths_.follow(text.substr(begin, command - begin));
        if (may_render) rendered_.follow(text.substr(begin, command - begin));
        if (command == std::string::npos) break;
        if (!runs_command(text.substr(0, command), script.ends_with(".md"))) continue;
        add_line(script, each, text.substr(command));
        found.back().is_name_certain = !doubtful.contains(found.back().stack);
      }
    }
  }

  /// Whoever has set COMPOSE_FILE in .env runs Compose with those files.
  void search_dot_env() {
    if (!values_in(".env").contains("COMPOSE_FILE")) return;
    const std::string content = read_(".env").text.value_or("");
    const auto number = std::ranges::count(content.substr(0, content.rfind("COMPOSE_FILE=")), '\n') + 1;
    paths_.begin_script(".env");
    add_line(".env", {static_cast<int>(number), ""}, "docker compose up");
  }

  std::vector<DeployLine> found;

 private:
  model::Variables values_in(const std::string& env_file) const {
    text::VariableScope values;
    if (read_) compose::add_variables(read_(env_file).text.value_or(""), values);
    return std::move(values.known);
  }

  /// Returns the values without spaces on which the env files of a script agree.
  model::Variables agreed_values(const std::string& script, const std::set<std::string>& env_files) const {
    model::Variables agreed;
    for (const std::string& file : env_files) {
      model::Variables values = values_in(text::path_from(text::folder_of(script), file));
      for (const auto& [name, value] : values.empty() ? values_in(file) : values)
        if (std::string& known = agreed.emplace(name, value).first->second;
            known != value || value.empty() || value.find_first_of(" \n") != std::string::npos)
          known = "?" + name;
    }
    return agreed;
  }

  void add_line(const std::string& script, const ScriptLine& source, const std::string& command) {
    const bool is_up = command.starts_with("docker");
    const std::vector<std::string> words = words_of_command(command.substr(is_up ? command.find("compose ") : 0));
    DeployLine line = is_up ? read_up(std::span(words).subspan(1), source.environment)
                            : read_deploy_options(std::span(words).subspan(2));
    DeployLine of_sources = with_found_files(with_sources(line, source.environment));
    line = of_sources.files.empty() ? with_found_files(std::move(line)) : std::move(of_sources);
    line.script = script;
    line.line = source.number;
    line.section = source.section;
    if (line.up && !line.files.empty()) locate_options(line);
    for (const auto& [name, value] : source.environment)
      if (!is_up && value == line.stack && !value.empty() && uses_variable(line.files, name)) line.name_variable = name;
    if (!layout::is_cluster_name(line.stack) || (line.is_in_manual() && is_placeholder(line.stack))) line.stack.clear();
    found.push_back(std::move(line));
  }

  DeployLine read_up(std::span<const std::string> words, model::Variables environment) const {
    DeployLine line{.script = {}, .by_compose = true, .up = read_compose_command(words)};
    ComposeCommand& up = *line.up;
    if (up.project.empty()) up.project = environment["COMPOSE_PROJECT_NAME"];
    if (const std::string& listed = environment["COMPOSE_PROFILES"]; up.profiles.empty() && !listed.empty())
      up.profiles = docker::split_template(listed, ',');
    line.stack = up.project;
    line.files = up.files;
    if (line.files.empty()) add_files_without_option(environment, up.env_files, line);
    return line;
  }

  /// Without -f, Compose reads the files of COMPOSE_FILE, or else its default files.
  void add_files_without_option(const model::Variables& environment, const std::vector<std::string>& env_files,
                                DeployLine& line) const {
    const std::string home = line.up && !line.up->project_folder.empty() ? line.up->project_folder + "/" : "";
    for (const std::string& working : paths_.working_folders()) {
      model::Variables values =
          values_in(text::path_from(working, env_files.empty() ? home + ".env" : env_files.back()));
      const std::string listed =
          environment.contains("COMPOSE_FILE") ? environment.at("COMPOSE_FILE") : values["COMPOSE_FILE"];
      const std::vector<std::string> files =
          listed.empty() ? paths_.default_files(working + home) : docker::split_template(listed, ':');
      if (files.empty()) continue;
      for (const std::string& file : files) line.files.push_back(listed.empty() ? home + file : file);
      line.has_default_files = listed.empty();
      return;
    }
    line.files.emplace_back("?");
  }

  /// An env file is seldom committed, so its path begins in the folder in which the first Compose file was found.
  void locate_options(DeployLine& line) const {
    const std::string& path = line.files.front();
    std::string& home = line.up->project_folder;
    std::string first = line.up->files.empty() ? "" : text::path_from("", line.up->files.front());
    if (line.has_default_files && !home.empty()) first = text::path_from(home + "/", path.substr(path.rfind('/') + 1));
    const std::string folder =
        !first.empty() && path.ends_with(first) ? path.substr(0, path.size() - first.size()) : text::folder_of(path);
    for (std::string& file : line.up->env_files) file = text::path_from(folder, file);
    const auto is_unknown = [](const std::string& each) {
      return each.find_first_of("?~") != std::string::npos || each.starts_with('/');
    };
    std::erase_if(line.up->env_files, is_unknown);
    if (home.empty()) return;
    home = text::path_from(folder, is_unknown(home) ? "." : home);  // It is most often $PWD, or its path on a server.
    if (home == text::path_from(text::folder_of(path), ".")) home.clear();
  }

  bool uses_variable(const std::vector<std::string>& files, const std::string& name) const {
    return docker::is_variable_name(name) && std::ranges::any_of(files, [&](const std::string& file) {
             return docker::mentions_variable(yaml_files_.at(file), name);
           });
  }

  /// Replaces each file that a `config` command has written with the files that it has read.
  DeployLine with_sources(DeployLine line, const model::Variables& environment) const {
    for (const std::string& file : std::exchange(line.files, {})) {
      const std::string exact = paths_.exact_file(file);
      const Rendering* source = rendered_.source_of(file, exact.empty());
      if (source == nullptr || (source->by_compose && !follows_compose_)) {
        line.files.push_back(file);
        continue;
      }
      std::ranges::copy(source->files, std::back_inserter(line.files));
      if (source->files.empty()) add_files_without_option(environment, {}, line);
      line.is_rendered = true;
      line.by_compose = source->by_compose;
      line.outputs.push_back(exact);
    }
    return line;
  }

  DeployLine with_found_files(DeployLine line) const {
    for (std::string& file : line.files) {
      const std::string exact = paths_.exact_file(file);
      line.is_exact = line.is_exact && !exact.empty();
      file = exact.empty() ? paths_.file_with_ending(file) : exact;
    }
    if (std::ranges::count(line.files, "") > 0) line.files.clear();
    line.has_relative_paths = std::ranges::any_of(line.files, [&](const std::string& file) {
      const auto has = [&](const char* sign) { return yaml_files_.at(file).find(sign) != std::string::npos; };
      return std::ranges::any_of(std::array{"./", ".:", "file:", "bind"}, has);
    });
    return line;
  }

  const text::Sources& yaml_files_;
  const model::FileLookup& read_;
  bool follows_compose_;
  ScriptPaths paths_;
  RenderedFiles rendered_;
};

}  // namespace

std::vector<DeployLine> find_deploy_lines(const text::Sources& scripts, const text::Sources& yaml_files,
                                          const model::FileLookup& read, bool follows_compose) {
  LineFinder finder(yaml_files, read, follows_compose);
  finder.search_dot_env();
  for (const text::Sources* sources : {&scripts, &yaml_files})
    for (const auto& [path, content] : *sources) finder.search(path, content);
  return std::move(finder.found);
}

}  // namespace planner::lint
