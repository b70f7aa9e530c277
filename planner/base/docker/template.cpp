#include "planner/base/docker/template.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "planner/base/text/shell_word.hpp"

namespace planner::docker {
namespace {

constexpr int kDeepest = 20;

struct TemplateReader {
  std::string_view text;
  WordEnd end;
  std::size_t at = 0;
  bool too_deep = false;
  std::set<std::size_t> literal_words = {};  // where they begin; reading them again doubles the work each time

  bool is_at(char c) const { return at < text.size() && text[at] == c; }
  std::string name();
  std::string operation();
  std::optional<Template> literal_word(std::size_t begin);
  std::optional<TemplatePart> braced(int depth);
  std::optional<TemplatePart> variable(int depth);
  std::optional<Template> parts(int depth);
};

std::string TemplateReader::name() {
  const std::size_t begin = at;
  if (at < text.size() && begins_variable(text[at]))
    while (at < text.size() && in_variable(text[at])) ++at;
  return std::string(text.substr(begin, at - begin));
}

std::string TemplateReader::operation() {
  for (const std::string_view each : {":-", ":?", ":+", "-", "?", "+"}) {
    if (!text.substr(at).starts_with(each)) continue;
    at += each.size();
    return std::string(each);
  }
  return {};
}

/// What ${HASH:-$2y$05$abc} has as its default: no template, and deploy reads it as it is, up to the first }.
std::optional<Template> TemplateReader::literal_word(std::size_t begin) {
  literal_words.insert(begin);
  at = std::min(text.find('}', begin), text.size());
  if (!is_at('}')) return std::nullopt;
  return Template{{std::string(text.substr(begin, at - begin)), {}, {}, {}}};
}

std::optional<TemplatePart> TemplateReader::braced(int depth) {
  TemplatePart part;
  part.name = name();
  if (part.name.empty()) return std::nullopt;
  part.operation = operation();
  if (!part.operation.empty()) {
    const std::size_t begin = at;
    std::optional<Template> word;
    if (!literal_words.contains(begin)) word = parts(depth + 1);
    if (!word && !too_deep) word = literal_word(begin);
    if (!word) return std::nullopt;
    part.word = std::move(*word);
  }
  if (!is_at('}')) return std::nullopt;
  ++at;
  return part;
}

/// Reads a variable after its dollar.
std::optional<TemplatePart> TemplateReader::variable(int depth) {
  if (is_at('{')) {
    ++at;
    return braced(depth);
  }
  TemplatePart part;
  part.name = name();
  if (part.name.empty()) return std::nullopt;
  return part;
}

/// Reads up to the end, or up to the closing brace.
std::optional<Template> TemplateReader::parts(int depth) {
  too_deep = depth > kDeepest;
  if (too_deep) return std::nullopt;
  Template result;
  std::string literal;
  const auto flush = [&] {
    if (!literal.empty()) result.push_back({std::exchange(literal, {}), {}, {}, {}});
  };
  int open_braces = 0;
  while (at < text.size() && (depth == 0 || text[at] != '}' || open_braces > 0)) {
    if (text[at] != '$') {
      if (end == WordEnd::matching_brace && is_at('{')) ++open_braces;
      if (is_at('}')) --open_braces;
      literal += text[at++];
      continue;
    }
    ++at;
    if (is_at('$')) {
      literal += text[at++];
      continue;
    }
    flush();
    std::optional<TemplatePart> part = variable(depth);
    if (!part) return std::nullopt;
    result.push_back(std::move(*part));
  }
  flush();
  return result;
}

bool is_literal(const Template& word) { return word.empty() || (word.size() == 1 && word[0].name.empty()); }

/// Converts one variable. Rewrites forms that deploy would split at a different place than Compose.
DeployTemplate variable_for_deploy(const TemplatePart& part) {
  if (part.operation.empty()) return {"${" + part.name + "}", {}};
  const std::string shown = "${" + part.name + part.operation + "…}";
  if (part.operation.ends_with('+')) return {{}, shown + " is a form that docker stack deploy cannot read"};
  if (!is_literal(part.word))
    return {{}, shown + " has a variable in its default, which docker stack deploy cannot read"};
  std::string word = part.word.empty() ? std::string() : part.word[0].text;
  if (part.operation.ends_with('?')) std::replace(word.begin(), word.end(), '-', ' ');
  if (word.find('}') != std::string::npos || (part.operation == "-" && word.find(":-") != std::string::npos))
    return {{}, shown + " has a default that docker stack deploy would cut short"};
  return {"${" + part.name + part.operation + word + "}", {}};
}

/// Builds the result of bind_names and checks its length.
struct Binder {
  const Meaning& meaning;
  std::size_t room = kLongestValue;
  bool failed = false;

  void add(const TemplatePart& part, Template& out) {
    const std::size_t size = part.text.size() + part.name.size();
    failed = failed || size > room;
    if (failed) return;
    room -= size;
    out.push_back(part);
  }
  void add_all(const Template& parts, Template& out) {
    for (const TemplatePart& part : parts) add(part, out);
  }
  void bind(const Template& parts, Template& out);
  void bind_known(const TemplatePart& part, const Template& known, Template& out);
};

bool is_empty_text(const Template& parts) {
  return std::ranges::all_of(parts, [](const TemplatePart& part) { return part.name.empty() && part.text.empty(); });
}

bool may_be_empty(const Template& parts) {
  return std::ranges::all_of(parts, [](const TemplatePart& part) { return part.text.empty(); });
}

void Binder::bind_known(const TemplatePart& part, const Template& known, Template& out) {
  const bool colon = part.operation.starts_with(':');
  const char kind = part.operation.empty() ? ' ' : part.operation.back();
  const bool empty = is_empty_text(known);
  if ((colon && !empty && may_be_empty(known)) || (kind == '?' && colon && empty)) {
    failed = true;
    return;
  }
  const bool counts = !(colon && empty);
  if (kind == '+' ? counts : !counts) return bind(part.word, out);
  if (kind != '+') add_all(known, out);
}

void Binder::bind(const Template& parts, Template& out) {
  for (const TemplatePart& part : parts) {
    if (failed) return;
    const Template* known = part.name.empty() ? nullptr : meaning(part.name);
    if (known != nullptr) {
      bind_known(part, *known, out);
      continue;
    }
    TemplatePart bound{part.text, part.name, part.operation, {}};
    bind(part.word, bound.word);
    add(bound, out);
  }
}

void evaluate_into(const Template& parts, const model::Variables& variables, Evaluated& out);

void evaluate_variable(const TemplatePart& part, const model::Variables& variables, Evaluated& out) {
  const auto found = variables.find(part.name);
  const bool colon = part.operation.starts_with(':');
  const bool has = found != variables.end() && !(colon && found->second.empty());
  const char kind = part.operation.empty() ? ' ' : part.operation.back();
  if (kind == '+' ? has : !has && kind != ' ') {
    if (kind == '?') {
      Evaluated message;
      evaluate_into(part.word, variables, message);
      if (out.missing.empty()) {
        out.missing = part.name;
        out.message = std::move(message.text);
      }
      return;
    }
    evaluate_into(part.word, variables, out);
    return;
  }
  if (kind == '+') return;
  if (found == variables.end())
    out.unset.push_back(part.name);
  else
    out.text += found->second;
}

void evaluate_into(const Template& parts, const model::Variables& variables, Evaluated& out) {
  for (const TemplatePart& part : parts) {
    if (out.text.size() > kLongestValue) return;
    if (part.name.empty())
      out.text += part.text;
    else
      evaluate_variable(part, variables, out);
  }
}

}  // namespace

std::optional<Template> parse_template(std::string_view text, WordEnd end) {
  TemplateReader reader{text, end};
  std::optional<Template> parts = reader.parts(0);
  return parts || end == WordEnd::first_brace ? std::move(parts) : parse_template(text);
}

Template parts_in(std::string_view text) { return parse_template(text, WordEnd::matching_brace).value_or(Template()); }

std::string print_template(const Template& parts) {
  std::string text;
  for (const TemplatePart& part : parts)
    text += part.name.empty() ? escape_dollars(part.text)
                              : "${" + part.name + part.operation + print_template(part.word) + "}";
  return text;
}

model::VariableNames names_in(const Template& parts) {
  model::VariableNames names;
  for (const TemplatePart& part : parts) {
    if (!part.name.empty()) names.insert(part.name);
    names.merge(names_in(part.word));
  }
  return names;
}

model::VariableNames names_in_text(std::string_view text) {
  return names_in(parse_template(text).value_or(Template()));
}

bool holds_variable(const Template& parts) {
  return std::ranges::any_of(parts, [](const TemplatePart& part) { return !part.name.empty(); });
}

std::vector<std::string> split_template(std::string_view text, char separator) {
  std::vector<std::string> parts(1);
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text.substr(i).starts_with("${")) ++depth;
    if (text[i] == '}' && depth > 0) --depth;
    if (text[i] == separator && depth == 0)
      parts.emplace_back();
    else
      parts.back() += text[i];
  }
  return parts;
}

std::string escape_dollars(std::string_view text) {
  if (text.find('$') == std::string_view::npos) return std::string(text);
  std::string result;
  for (const char c : text) result.append(c == '$' ? 2 : 1, c);
  return result;
}

std::string literal_of(std::string_view text) {
  const std::optional<Template> parts = parse_template(text);
  return parts ? evaluate(*parts, {}).text : std::string(text);
}

std::optional<std::string> default_of(std::string_view text) {
  const std::optional<Template> parts = parse_template(text);
  if (!parts) return std::nullopt;
  Evaluated evaluated = evaluate(*parts, {});
  if (!evaluated.missing.empty() || !evaluated.unset.empty()) return std::nullopt;
  return std::move(evaluated.text);
}

DeployTemplate for_deploy(const Template& parts) {
  DeployTemplate result;
  for (const TemplatePart& part : parts) {
    if (part.name.empty()) {
      result.text += escape_dollars(part.text);
      continue;
    }
    DeployTemplate variable = variable_for_deploy(part);
    if (!variable.why.empty()) return variable;
    result.text += variable.text;
  }
  return result;
}

std::optional<Template> bind_names(const Template& parts, const Meaning& meaning) {
  Binder binder{meaning};
  Template result;
  binder.bind(parts, result);
  if (binder.failed) return std::nullopt;
  return result;
}

std::optional<Template> bind_values(const Template& parts, const model::Variables& values) {
  std::map<std::string_view, Template> literals;
  return bind_names(parts, [&](std::string_view name) -> const Template* {
    const auto value = values.find(name);
    return value == values.end() ? nullptr : &(literals[value->first] = {{.text = value->second}});
  });
}

Evaluated evaluate(const Template& parts, const model::Variables& variables) {
  Evaluated result;
  evaluate_into(parts, variables, result);
  return result;
}

std::string shell_word_of_template(std::string_view text) {
  std::string word, literal;
  const auto end_literal = [&] { word += literal.empty() ? "" : text::shell_word(std::exchange(literal, "")); };
  for (const TemplatePart& part : parse_template(text).value_or(Template{{std::string(text), "", "", {}}})) {
    literal += part.text;
    if (part.name.empty()) continue;
    end_literal();
    const std::string usual = part.operation.ends_with('-') && part.word.size() == 1 ? part.word.front().text : "";
    const bool has_default = !usual.empty() && text::shell_word(usual) == usual;
    word += "\"${" + part.name + (has_default ? ":?set it; the default is " + usual : ":?") + "}\"";
  }
  end_literal();
  return word;
}

std::string with_variables_as(std::string_view text, std::string_view word) {
  const std::optional<Template> parts = parse_template(text);
  if (!parts) return std::string(text);
  std::string filled;
  for (const TemplatePart& part : *parts) filled += part.name.empty() ? std::string_view(part.text) : word;
  return filled;
}

}  // namespace planner::docker
