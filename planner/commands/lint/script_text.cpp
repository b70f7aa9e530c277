#include "planner/commands/lint/script_text.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>

#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

constexpr std::size_t kLongestCommand = 4000;
constexpr std::string_view kLettersOfNames = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";

/// Returns the words with one space between them.
std::string with_single_spaces(const std::string& text) {
  std::string result;
  std::istringstream input(text);
  for (std::string word; input >> word;) result += (result.empty() ? "" : " ") + word;
  return result;
}

/// Joins continued lines, also the options of a folded YAML text, and leaves out comments.
std::vector<ScriptLine> lines_of_script(const std::string& script, bool is_manual = false) {
  std::vector<ScriptLine> lines;
  std::istringstream input(script);
  int number = 0;
  bool continues = false;
  std::string section;
  for (std::string line; std::getline(input, line);) {
    ++number;
    const std::size_t indentation = line.find_first_not_of(" \t");
    line = with_single_spaces(line);
    if (line.starts_with("$ ")) line.erase(0, 2);  // This is the prompt in a manual.
    if (line.size() > kLongestCommand) continue;
    if (line.starts_with('#') && (indentation == 0 || is_manual)) section = line;
    if (line.starts_with('#') || line.starts_with("//")) continue;
    if (const std::size_t colon = line.find(':'); !is_manual && indentation == 0 && colon < line.find_first_of(" ="))
      section = line.substr(0, colon);
    line.resize(std::min(line.find(" # "), line.size()));
    const bool is_more = continues || line.starts_with("-c ") || line.starts_with("-f ") || line.starts_with("--");
    continues = line.ends_with('\\');
    if (continues) line.pop_back();
    if (is_more && !lines.empty() && lines.back().text.size() < kLongestCommand)
      lines.back().text += " " + line;
    else
      lines.push_back({number, line, indentation, section});
    // In YAML, a bar after a colon or a dash begins a text.
    continues = continues || (line.ends_with(" |") && !line.ends_with(": |") && !line.ends_with("- |") &&
                              lines.back().text.find(" config ") != std::string::npos && !line.starts_with('|'));
  }
  return lines;
}

struct Assignment {
  std::string name, value;
  char sign = '=';  // It is the first character of =, :=, ?= or +=, or the colon of YAML.
  bool is_exported = false;
};

/// Returns the length of the first word of the shell, which may have spaces inside quotes and brackets.
std::size_t length_of_word(const std::string& text) {
  char quote = 0;
  int depth = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char letter = text[at];
    if (letter == quote || (quote == 0 && (letter == '"' || letter == '\'' || letter == '`')))
      quote = quote == 0 ? letter : '\0';
    if (letter == '(' || letter == '{') ++depth;
    if (letter == ')' || letter == '}') --depth;
    if (quote == 0 && depth <= 0 && (letter == ' ' || letter == ';')) return at;
  }
  return text.size();
}

std::optional<Assignment> assignment_in(std::string line, bool in_makefile) {
  bool is_exported = false;
  for (const std::string_view word : {"- ", "export ", "readonly ", "local "})
    if (line.starts_with(word)) {
      line.erase(0, word.size());
      is_exported = is_exported || word == "export ";
    }
  const std::size_t end = line.find_first_not_of(kLettersOfNames), sign = line.find_first_not_of(' ', end);
  if (end == 0 || sign == std::string::npos || line.find_first_of(":?+=", sign) != sign) return std::nullopt;
  const std::size_t begin = std::min(line.find_first_not_of(":?+= ", sign), line.size());
  std::string value = line.substr(begin);
  if (!in_makefile && line[sign] == '=' && sign == end) {
    const std::size_t length = length_of_word(value);
    const std::size_t next = value.find_first_not_of(' ', length);
    if (!is_exported && next != std::string::npos && value[next] != ';' && value[next] != '&')
      return std::nullopt;  // It holds only for the command that follows it.
    value = value.starts_with('(') ? value.substr(1, length - 2) : value.substr(0, length);  // An array has brackets.
  }
  std::erase_if(value, [](char letter) { return letter == '"' || letter == '\''; });
  return Assignment{line.substr(0, end), with_single_spaces(value), line[sign],
                    is_exported || line.compare(sign, 2, ": ") == 0};
}

/// Has the variables of a shell script, a makefile or a CI file.
class ScriptVariables {
 public:
  ScriptVariables(const std::vector<ScriptLine>& lines, const model::Variables& given, bool in_makefile)
      : given_(given), in_makefile_(in_makefile) {
    for (const ScriptLine& line : lines) {
      if (const std::optional<Assignment> assignment = assignment_in(line.text, in_makefile)) add(*assignment);
      exports_all_ = exports_all_ || line.text == "export" || line.text.starts_with("set -a") ||
                     line.text.starts_with("set -o allexport") || line.text.starts_with(".EXPORT_ALL_VARIABLES");
      std::istringstream words(line.text.starts_with("export ") ? line.text : "");
      for (std::string word; words >> word;) exported_.insert(word);
    }
  }

  /// Takes the lines in their order. An assignment holds until its block ends, except in a makefile.
  void enter(const ScriptLine& line) {
    if (in_makefile_) return;
    std::erase_if(in_block_, [&](const auto& each) { return each.second.indentation > line.indentation; });
    if (const std::optional<Assignment> assignment = assignment_in(line.text, false)) {
      std::string value = expand(assignment->value);
      in_block_.erase(assignment->name);
      if (assignment->sign == '=' && !value.empty()) in_block_[assignment->name] = {std::move(value), line.indentation};
    }
  }

  /// Replaces $NAME, ${NAME}, ${NAME:-default}, $(NAME) and ${{ env.NAME }}. Adds the names to `used`.
  std::string expand(const std::string& text, std::set<std::string>* used = nullptr) const {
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
      std::string inner = with_single_spaces(text.substr(begin, end - begin));
      if (inner.starts_with("env.")) inner.erase(0, std::string_view("env.").size());
      if (used != nullptr) used->insert(inner.substr(0, inner.find_first_not_of(kLettersOfNames)));
      result += value_of(inner);
      at = std::max(at + 1, end + (is_template ? 2 : has_brackets ? 1 : 0));
    }
    return result;
  }

  /// `line` is expanded, and has used the variables in `names`.
  model::Variables environment_of(const std::string& line, std::set<std::string> names) const {
    const auto is_for_docker = [](const std::string& name) {
      return name.find("STACK") != std::string::npos || name.starts_with("COMPOSE_");
    };
    for (const auto& [name, value] : values_)
      if (is_for_docker(name)) names.insert(name);
    model::Variables environment;
    for (const std::string& name : names)
      if (exports_all_ || exported_.contains(name) || !values_.contains(name)) environment[name] = value_of(name);
    std::istringstream words(line);
    for (std::string word; words >> word;) {
      std::erase_if(word, [](char letter) { return letter == '"' || letter == '\'' || letter == '@'; });
      const std::string name = word.substr(0, word.find('='));
      if (name != word && (is_for_docker(name) || names.contains(name)))
        environment[name] = word.substr(name.size() + 1);
    }
    return environment;
  }

 private:
  struct BlockValue {
    std::string value;
    std::size_t indentation = 0;
  };

  /// `inner` is the text between the brackets.
  std::string value_of(std::string inner) const {
    const std::string name = inner.substr(0, inner.find_first_not_of(kLettersOfNames));
    const std::string rest = inner.substr(name.size());
    const bool has_default = rest.starts_with(":-") || rest.starts_with(":=");
    if (has_default || rest.empty() || rest == "[@]" || rest.starts_with('?') || rest.starts_with(":?")) {
      if (const auto found = in_block_.find(name); found != in_block_.end()) return found->second.value;
      for (const model::Variables* known : {&values_, &given_})
        if (const auto found = known->find(name); found != known->end()) return found->second;
      return has_default && !name.empty() && !text::is_digit(name.front()) ? rest.substr(2) : "?" + name;
    }
    std::ranges::replace_if(
        inner, [](char letter) { return !text::is_ascii_alnum(letter); }, '_');
    return "?" + inner;
  }

  void add(const Assignment& assignment) {
    if (assignment.is_exported) exported_.insert(assignment.name);
    if (assignment.sign == '?' && given_.contains(assignment.name)) return;
    const std::string value = expand(assignment.value);
    const auto [known, is_new] = values_.emplace(assignment.name, value);
    const auto is_compose = [](const std::string& each) {
      return each == "docker compose" || each == "docker-compose";
    };
    if (is_compose(value) && is_compose(known->second)) return;  // A script takes whichever is installed.
    if (value.empty() || assignment.sign == '+' || known->second != value) known->second = "?" + assignment.name;
  }

  const model::Variables& given_;
  bool in_makefile_;
  model::Variables values_;
  std::map<std::string, BlockValue> in_block_;
  std::set<std::string> exported_;
  bool exports_all_ = false;
};

}  // namespace

bool is_makefile(const std::string& path) { return stackfile::name_has_word(path, " makefile justfile mk "); }

std::vector<ScriptLine> expanded_lines(const std::string& path, const std::string& script,
                                       const model::Variables& given) {
  std::vector<ScriptLine> lines = lines_of_script(script, path.ends_with(".md"));
  ScriptVariables variables(lines, given, is_makefile(path));
  for (ScriptLine& line : lines) {
    variables.enter(line);
    std::set<std::string> used;
    line.text = variables.expand(line.text, &used);
    if (line.text.find("stack ") != std::string::npos || line.text.find("compose ") != std::string::npos)
      line.environment = variables.environment_of(line.text, std::move(used));
  }
  return lines;
}

std::set<std::string> env_files_named_in(const std::string& script) {
  std::set<std::string> paths;
  for (const ScriptLine& line : lines_of_script(script))
    for (std::size_t begin = 0, end = 0; begin < line.text.size(); begin = end + 1) {
      end = std::min(line.text.find_first_of(" \"'`<=(){};|&", begin), line.text.size());
      std::string path = line.text.substr(begin, end - begin);
      if (const std::size_t sign = path.find(":-"); sign != std::string::npos) path.erase(0, sign + 2);
      if (path.starts_with('$') || path.starts_with('/')) path.erase(0, path.find('/') + 1);
      const std::string name = path.substr(path.rfind('/') + 1);
      if ((name.starts_with(".env.") || name.ends_with(".env")) && !path.starts_with('/') &&
          !stackfile::name_has_word(name, " ci dev development dist example sample template test "))
        paths.insert(path);
    }
  return paths;
}

}  // namespace planner::lint
