#pragma once
// Texts with variables, in the grammar of the Compose Specification and in the narrower one of `docker stack deploy`.
//
// $NAME ${NAME}, ${NAME:-word} ${NAME-word} (a default), ${NAME:?word} ${NAME?word} (an error), ${NAME:+word}
// ${NAME+word} (in place of a value), $$ (a dollar); with a colon an empty value counts as missing. In Compose a word
// may contain variables. Deploy reads a word literally up to the first }, has no +, and also reads $NAME-word as a
// default. It searches for :- and - before ?, so it reads ${NAME:?set-it} as the default "it".
// Sources: github.com/compose-spec/compose-spec 12-interpolation.md; github.com/docker/cli cli/compose/template.
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/variables.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/open_text.hpp"

namespace planner::docker {

using text::Template;
using text::TemplatePart;

/// Says where a word ends. Compose counts the braces in it, as in ${NAME:-{"a": 1}}.
enum class WordEnd { first_brace, matching_brace };

/// Returns nullopt if malformed: a $ without a name, a ${ without }, or words nested more than 20 deep. A word that is
/// no template is literal up to the first }.
std::optional<Template> parse_template(std::string_view text, WordEnd end = WordEnd::first_brace);

/// Reads a text that is known to be in the grammar of Compose.
Template parts_in(std::string_view text);

/// Returns the text in the grammar of Compose, with each variable in braces.
std::string print_template(const Template& parts);

/// Returns the names of all variables, also of those in words.
model::VariableNames names_in(const Template& parts);
model::VariableNames names_in_text(std::string_view text);

bool holds_variable(const Template& parts);

/// Splits at separators, but not inside a variable in braces.
std::vector<std::string> split_template(std::string_view text, char separator);

/// Doubles every dollar, so that deploy reads the text literally.
std::string escape_dollars(std::string_view text);

/// Returns the text of a template without variables.
std::string literal_of(std::string_view text);

/// Replaces variables by their defaults. Returns nullopt if one has no default.
std::optional<std::string> default_of(std::string_view text);

/// Replaces each variable by `word`: for checks of the rest of the text.
std::string with_variables_as(std::string_view text, std::string_view word);

/// Returns the text as one word of a POSIX shell, which stops at a variable that has no value. A default
/// does not count, because that shell may lack what the deploy has.
std::string shell_word_of_template(std::string_view text);

/// The text in deploy's grammar, or the reason why there is none.
struct DeployTemplate {
  std::string text;
  std::string why;
};
DeployTemplate for_deploy(const Template& parts);

/// Returns the value of a name, or null if it is not known yet.
using Meaning = std::function<const Template*(std::string_view name)>;

/// Replaces every name that has a value. Returns nullopt if the result depends on whether a value with variables is
/// empty, or if it is too long for a process.
std::optional<Template> bind_names(const Template& parts, const Meaning& meaning);

/// Replaces the names that have values. Returns nullopt if a required one is empty, or if the result is too long.
std::optional<Template> bind_values(const Template& parts, const model::Variables& values);

constexpr std::size_t kLongestValue = 128 * 1024;  // bytes; Linux refuses to start a process with a longer value

struct Evaluated {
  std::string text;                // a literal; cut off after kLongestValue
  std::string missing;             // a required variable that is not set
  std::string message;             // the file's error message for it
  std::vector<std::string> unset;  // variables without value or default, which become empty

  bool is_complete() const { return missing.empty() && unset.empty(); }
};
Evaluated evaluate(const Template& parts, const model::Variables& variables);

}  // namespace planner::docker
