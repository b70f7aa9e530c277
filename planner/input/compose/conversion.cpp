#include "planner/input/compose/conversion.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

constexpr std::size_t kMostTold = 10'000;  // a file of a megabyte can hold no end of them

}  // namespace

std::string Conversion::file_of(const text::SourceRange& where) const {
  if (where.file < 0 && !bases.empty()) return text::path_from(spec_folder, bases[at(-where.file - 1)]);
  return source.files[at(std::max(where.file, 0))];
}

std::string Conversion::from_spec(const text::SourceRange& where, std::string_view path) const {
  if (where.file < 0 && !bases.empty()) return text::path_from(folder_of(bases[at(-where.file - 1)]), path);
  if (const auto file = followed.find(where.file); file != followed.end())
    return text::path_from(file->second.folder, path);
  return text::path_from(where.file > 0 ? project_folder : "", path);
}

const Scope& Conversion::scope_at(const text::SourceRange& where) const {
  const auto file = followed.find(where.file);
  return file == followed.end() ? scope : file->second.scope;
}

bool Conversion::has_room(text::SourceRange where, std::size_t more) {
  if (is_full()) return false;
  bytes += more;
  if (!is_full()) return true;
  errors.push_back({.rule = "too-large",
                    .message = fmt::format("the compose files expand to more than {} MB, with aliases, variables and "
                                           "env files counted wherever they are used",
                                           text::kMostComposeBytes / 1'000'000),
                    .file = file_of(where),
                    .where = where,
                    .help = "move what many services share into a config, or split the stack"});
  return false;
}

model::FileReading Conversion::read_env(const std::string& shown) {
  model::FileReading reading = read(shown);
  if (!as_written) accept_comments_in_any_encoding(reading);
  if (!reading.text || reading.text->size() <= text::kLargestEnvFile) return reading;
  // Reported at the spec or else at a stack file, so that no message shows a line of the file.
  const std::string& file = source.files.front().empty() ? source.files.back() : source.files.front();
  std::string message = fmt::format("{} has {} bytes, at most {} MiB of an env file are read", shown,
                                    reading.text->size(), text::kLargestEnvFile >> 20);
  if (std::ranges::find(errors, message, &text::Finding::message) == errors.end())
    errors.push_back({.rule = "too-large",
                      .message = std::move(message),
                      .file = file,
                      .help = "move long values into configs or secrets"});
  return {std::string(), {}};
}

std::string Conversion::add_stand_in(std::string_view service, std::string_view word) {
  std::string name = fmt::format("{}{}_{}", model::kGeneratedPrefix, service, word);
  for (char& letter : name)
    letter = docker::in_variable(letter) ? static_cast<char>(std::toupper(static_cast<unsigned char>(letter))) : '_';
  while (!stand_ins.insert(name).second) name += '_';
  return name;
}

void Conversion::change(model::ComposeChange::Kind kind, text::SourceRange where, std::string path,
                        std::string explanation, std::string dropped_port) {
  if (changes.size() < kMostTold && has_room(where, path.size() + explanation.size()))
    changes.push_back({kind, file_of(where), where, std::move(path), std::move(explanation), !dropped_port.empty(),
                       std::move(dropped_port)});
}

void Conversion::lost(const yaml::YamlValue& at, const std::string& path, std::string explanation, std::string what) {
  const std::size_t before = changes.size();
  left_out(at, path, std::move(explanation));
  if (changes.size() > before) changes.back().lost = what.empty() ? path : std::move(what);
}

void Conversion::beyond_swarm(const yaml::YamlValue& at, const std::string& path, std::string_view message,
                              std::string help) {
  if (!is_given || as_written) return error(at, path, message, std::move(help));
  conditions.push_back({"beyond-swarm", "you replace {}, for which Swarm has no equivalent", {path}});
}

void Conversion::use_default(yaml::YamlValue& value, const std::string& path, docker::Form form) {
  if (!value.is_scalar() || !docker::holds_variable(value.text)) return;
  const std::optional<docker::Template> parts = docker::parse_template(value.text);
  if (!parts) return;
  const docker::Evaluated evaluated = docker::evaluate(*parts, {});
  if (!evaluated.is_complete()) return;
  const std::string& text = evaluated.text;
  for (const docker::FormCheck& check : docker::checks_of(form))
    if (!check.fits({.kind = yaml::YamlValue::Kind::scalar, .text = text, .is_text = true})) return;
  rewritten(value, path,
            fmt::format("{} counts as its default, {}; --env-file FILE or --interpolate sets another", value.text,
                        text.empty() ? "an empty text" : text));
  fix_value(*this, value, path);
  value.text = docker::escape_dollars(text);
}

void Conversion::too_large(const yaml::YamlValue& at, std::string_view path, std::string_view message,
                           std::string help) {
  errors.push_back({.rule = "too-large",
                    .message = {std::string(path), message},
                    .file = file_of(at.where),
                    .where = at.where,
                    .help = std::move(help)});
}

void Conversion::error(const yaml::YamlValue& at, std::string_view path, std::string_view message, std::string help) {
  const bool has_dollar = at.text.find("$${") != std::string::npos || (help.empty() && at.text.starts_with("$$"));
  if (at.where.file <= 0 && has_dollar) help = "to use variables here, write variables = \"deploy\" under [stack]";
  if (errors.size() < kMostTold && has_room(at.where, path.size() + message.size()))
    errors.push_back({.rule = "invalid-compose",
                      .message = {std::string(path), message},
                      .file = file_of(at.where),
                      .where = at.where,
                      .help = help.empty() ? "`swarmplan schema compose` lists every key and its form" : help,
                      .has_lines = help.find('\n') != std::string::npos});
}

}  // namespace planner::compose
