#include "planner/compose/conversion.hpp"

#include <fmt/format.h>

#include <utility>

#include "planner/docker/template.hpp"

namespace planner::compose {
namespace {

constexpr std::size_t kMostTold = 10'000;  // a file of a megabyte can hold no end of them

}  // namespace

void Conversion::change(model::ComposeChange::Kind kind, text::SourceRange where, std::string path,
                        std::string explanation) {
  if (changes.size() < kMostTold)
    changes.push_back({kind, file_of(where), where, std::move(path), std::move(explanation)});
}

void Conversion::use_default(yaml::YamlValue& value, const std::string& path) {
  if (!value.is_scalar() || !docker::holds_variable(value.text)) return;
  const std::optional<std::string> text = docker::default_of(value.text);
  if (!text) return;
  rewritten(value, path,
            fmt::format("{} counts as its default, {}; --env-file FILE or --interpolate sets another", value.text,
                        text->empty() ? "an empty text" : *text));
  value.text = docker::escape_dollars(*text);
}

void Conversion::error(const yaml::YamlValue& at, std::string_view path, std::string_view message, std::string help) {
  if (errors.size() < kMostTold)
    errors.push_back({.rule = "invalid-compose",
                      .message = fmt::format("{}: {}", path, message),
                      .file = file_of(at.where),
                      .where = at.where,
                      .help = help.empty() ? "docs/compose.md lists every key and its form" : std::move(help)});
}

}  // namespace planner::compose
