#include "planner/input/layout/edit_heartbeat.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/text_edit.hpp"
#include "planner/base/toml_text/entries.hpp"

namespace planner::layout {
namespace {

/// The table may be a header, an inline table, dotted keys, or missing.
text::TextEdit heartbeat_edit(std::string_view spec, const std::string& value) {
  using Form = toml_text::Entry::Form;
  const std::string newline = spec.find("\r\n") == std::string_view::npos ? "\n" : "\r\n";
  const std::string line = "dispatcher_heartbeat = " + value;
  const std::vector<toml_text::Entry> entries = toml_text::entries_of(spec);
  const auto find = [&](const toml_text::Path& path) {
    return std::ranges::find(entries, path, &toml_text::Entry::path);
  };
  if (const auto key = find({"network", "dispatcher_heartbeat"}); key != entries.end())
    return {key->value.begin, key->value.end - key->value.begin, value};

  const auto first_key = std::ranges::find_if(entries, [](const toml_text::Entry& entry) {
    return entry.path.size() > 1 && entry.path.front() == "network" && entry.form != Form::header;
  });
  if (first_key != entries.end()) {
    const bool dotted = first_key->parts.size() == first_key->path.size();
    return {first_key->start, 0, (dotted ? "network." : "") + line + (first_key->form == Form::line ? newline : ", ")};
  }

  const auto table = find({"network"});
  if (table == entries.end())
    return {spec.size(), 0,
            fmt::format("{1}{0}[network]{0}{2}{0}", newline, spec.ends_with('\n') ? "" : newline, line)};
  if (table->form != Form::header) return {table->value.begin + 1, 0, " " + line + " "};
  return {std::min(spec.find_first_of("\r\n", table->start), spec.size()), 0, newline + line};
}

}  // namespace

std::string with_heartbeat(std::string_view spec, double seconds) {
  return text::apply_edits(spec, {heartbeat_edit(spec, fmt::format("\"{}\"", docker::heartbeat_text(seconds)))});
}

}  // namespace planner::layout
