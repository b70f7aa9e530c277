// No shell runs here. A variable counts only if its file gives it one value, and all else stays unknown.
#include "planner/commands/lint/deploy_lines.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

constexpr std::size_t kLongestCommand = 4000;
constexpr std::string_view kLettersOfNames = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";

struct ScriptLine {
  int number = 0;
  std::string text;
};

std::string without_spaces_around(const std::string& text) {
  const std::size_t begin = text.find_first_not_of(" \t\r");
  return begin == std::string::npos ? "" : text.substr(begin, text.find_last_not_of(" \t\r") + 1 - begin);
}

/// Joins continued lines, also the options of a folded YAML text, and leaves out comments.
std::vector<ScriptLine> lines_of_script(const std::string& script) {
  std::vector<ScriptLine> lines;
  std::istringstream input(script);
  int number = 0;
  bool continues = false;
  for (std::string line; std::getline(input, line);) {
    ++number;
    line = without_spaces_around(line);
    if (line.starts_with('#') || line.starts_with("//") || line.size() > kLongestCommand) continue;
    line.resize(std::min(line.find(" # "), line.size()));
    const bool is_more = continues || line.starts_with("-c ") || line.starts_with("--");
    continues = line.ends_with('\\');
    if (continues) line.pop_back();
    if (is_more && !lines.empty() && lines.back().text.size() < kLongestCommand)
      lines.back().text += " " + line;
    else
      lines.push_back({number, line});
  }
  return lines;
}

/// Has the variables of a shell script, a makefile or a CI file.
class ScriptVariables {
 public:
  explicit ScriptVariables(const std::vector<ScriptLine>& lines) {
    for (const ScriptLine& line : lines) add_assignment(line.text);
  }

  /// Replaces $NAME, ${NAME}, ${NAME:-default}, $(NAME) and ${{ env.NAME }}. An unknown value becomes a question mark.
  std::string expand(const std::string& text) const {
    std::string result;
    for (std::size_t at = 0; at < text.size() && result.size() < kLongestCommand;) {
      const bool is_template = text.compare(at, 2, "{{") == 0 || text.compare(at, 3, "${{") == 0;
      if (text[at] != '$' && !is_template) {
        result += text[at++];
        continue;
      }
      const bool has_brackets = is_template || text.find_first_of("{(", at) == at + 1;
      const std::size_t begin = std::min(text.find_first_not_of("${( ", at), text.size());
      const std::size_t end = std::min(
          has_brackets ? text.find_first_of("})", begin) : text.find_first_not_of(kLettersOfNames, begin), text.size());
      result += value_of(without_spaces_around(text.substr(begin, end - begin)));
      at = std::max(at + 1, end + (is_template ? 2 : has_brackets ? 1 : 0));
    }
    return result;
  }

 private:
  std::string value_of(std::string name) const {
    if (name.starts_with("env.")) name.erase(0, std::string_view("env.").size());
    const std::size_t sign = std::min(name.find(":-"), name.find(":="));
    if (const auto found = values_.find(name.substr(0, sign)); found != values_.end()) return found->second;
    return sign == std::string::npos || text::is_digit(name.front()) ? "?" : name.substr(sign + 2);
  }

  void add_assignment(std::string line) {
    for (const std::string_view word : {"export ", "readonly ", "local "})
      if (line.starts_with(word)) line.erase(0, word.size());
    const std::size_t end = line.find_first_not_of(kLettersOfNames), sign = line.find_first_not_of(' ', end);
    if (end == 0 || sign == std::string::npos || line.find_first_of(":?=", sign) != sign) return;
    const std::size_t begin = std::min(line.find_first_not_of(":?= ", sign), line.size());
    std::string value = expand(without_spaces_around(line.substr(begin, line.find(" #", begin) - begin)));
    std::erase_if(value, [](char letter) { return letter == '"' || letter == '\''; });
    const auto [known, is_new] = values_.emplace(line.substr(0, end), value);
    if (value.empty() || known->second != value) known->second = "?";
  }

  std::map<std::string, std::string> values_;
};

/// Returns the words up to the end of a command, without their quotes.
std::vector<std::string> words_of_command(std::string command) {
  command.resize(
      std::min({command.find_first_of(";&|<>`)#"), command.find(" 1>"), command.find(" 2>"), command.size()}));
  std::erase_if(command, [](char letter) { return letter == '"' || letter == '\''; });
  std::vector<std::string> words;
  std::istringstream input(command);
  for (std::string word; input >> word;) words.push_back(word);
  return words;
}

DeployLine read_deploy_options(const std::vector<std::string>& words) {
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
  if (names.size() > 1) std::erase(names, "?");  // A variable may hold further options.
  if (names.size() == 1 && layout::is_cluster_name(names.front())) line.stack = names.front();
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
    return !text::is_listed(word, " ? docker env sudo ") && word.find_first_of("=?") == std::string::npos;
  };
  return std::ranges::none_of(words, prints) && !(in_manual && std::ranges::any_of(words, is_prose));
}

/// Follows `cd`, `pushd` and the key `working-directory` of a CI step.
class EnteredFolder {
 public:
  explicit EnteredFolder(const std::string& script)
      : lasts_one_line_(stackfile::name_has_word(script, " makefile justfile mk ")) {}

  /// Returns the folder in which a command runs that follows this start of a line.
  std::string after(const std::string& start) {
    if (start.starts_with(" - name:") || start.starts_with(" - run:") || start.starts_with(" ```") ||
        start.starts_with(" popd") || start.starts_with(" cd -"))
      folder_.clear();
    for (const char* command : {"cd ", "pushd ", "working-directory: "}) {
      const std::size_t at = start.rfind(command);
      if (at == std::string::npos || text::is_ascii_alnum(start[at - 1])) continue;
      const std::vector<std::string> words = words_of_command(start.substr(at));
      if (words.size() != 2) continue;
      std::string entered = words.back().starts_with("..") ? folder_ + words.back() + "/" : words.back() + "/";
      if (!lasts_one_line_ && start.find('(') > at) folder_ = entered;
      return entered;
    }
    return folder_;
  }

 private:
  bool lasts_one_line_;
  std::string folder_;
};

class LineFinder {
 public:
  explicit LineFinder(const text::Sources& yaml_files) : yaml_files_(yaml_files) {
    for (const auto& [path, text] : yaml_files)
      for (std::size_t slash = path.find('/'); slash != std::string::npos; slash = path.find('/', slash + 1))
        by_ending_.emplace(path.substr(slash + 1), path);
  }

  void search(const std::string& script, const std::string& content, std::vector<DeployLine>& found) const {
    if (content.find("stack deploy") == std::string::npos && content.find("stack up") == std::string::npos) return;
    const std::vector<ScriptLine> lines = lines_of_script(content);
    const ScriptVariables variables(lines);
    EnteredFolder entered(script);
    for (const ScriptLine& each : lines) {
      const std::string text = " " + variables.expand(each.text);
      const std::size_t command = std::min(text.find(" stack deploy "), text.find(" stack up "));
      const std::string folder = entered.after(text.substr(0, command));
      if (command == std::string::npos || !runs_command(text.substr(0, command), script.ends_with(".md"))) continue;
      const std::vector<std::string> words = words_of_command(text.substr(command));
      DeployLine line = read_deploy_options({words.begin() + 2, words.end()});
      line.script = script;
      line.line = each.number;
      if (line.is_in_manual() && is_placeholder(line.stack)) line.stack.clear();
      for (std::string& file : line.files) {
        const std::string exact = exact_file(file, text::folder_of(script), folder);
        line.is_exact = line.is_exact && !exact.empty();
        file = exact.empty() ? file_with_ending(file, text::folder_of(script)) : exact;
      }
      if (std::ranges::count(line.files, "") > 0) line.files.clear();
      found.push_back(std::move(line));
    }
  }

 private:
  /// A script may start in its own folder or at the top. Both functions return an empty string if no file fits.
  std::string exact_file(const std::string& written, const std::string& beside, const std::string& entered) const {
    for (const std::string& folder : {beside + entered, entered, beside, std::string()})
      if (std::string path = text::path_from(folder, written); yaml_files_.contains(path)) return path;
    return "";
  }

  /// The path may begin with a variable, or be that of a copy on a server.
  std::string file_with_ending(std::string written, const std::string& beside) const {
    if (written.starts_with("..")) return "";
    for (; !written.empty(); written.erase(0, std::min(written.find('/'), written.size() - 1) + 1)) {
      if (written.find('?') != std::string::npos) continue;
      if (yaml_files_.contains(beside + written)) return beside + written;
      if (yaml_files_.contains(written)) return written;
      if (by_ending_.count(written) == 1) return by_ending_.find(written)->second;
    }
    return "";
  }

  const text::Sources& yaml_files_;
  std::multimap<std::string, std::string> by_ending_;
};

}  // namespace

std::vector<DeployLine> find_deploy_lines(const text::Sources& scripts, const text::Sources& yaml_files) {
  std::vector<DeployLine> found;
  const LineFinder finder(yaml_files);
  for (const text::Sources* sources : {&scripts, &yaml_files})
    for (const auto& [path, content] : *sources) finder.search(path, content, found);
  return found;
}

}  // namespace planner::lint
