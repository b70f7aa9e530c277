#include "planner/input/layout/extend_spec.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/path.hpp"
#include "planner/input/layout/decode.hpp"
#include "planner/input/layout/short_forms.hpp"

namespace planner::layout {
namespace {

constexpr std::size_t kMostBases = 8;

/// `chain` has the specs that were read so far, and `next` is the base of the last one.
model::FileReading read_base(const std::vector<std::string>& chain, const std::string& next,
                             const model::FileLookup& read) {
  if (std::ranges::count(chain, next) > 0)
    return {{},
            fmt::format("these specs form a cycle: {} extends {}", fmt::join(chain, " extends "), next),
            "remove `extends` from the file that is the base of the others"};
  if (chain.size() > kMostBases)
    return {{}, fmt::format("a spec can have at most {} bases", kMostBases), "merge some of them"};
  // Messages quote the keys of a base, so a spec from somebody else must not name any file that it likes.
  if (!next.ends_with(".toml"))
    return {{}, fmt::format("{} is not a spec", next), "name a file whose name ends in .toml"};

  model::FileReading reading = read ? read(next) : model::FileReading{{}, "it is not available"};
  if (!reading.why.empty()) reading.text.reset();
  reading.why = fmt::format("{} cannot be read: {}", next, reading.why);
  if (reading.fix.empty()) reading.fix = "the path begins in the folder of the file that has `extends`";
  return reading;
}

}  // namespace

Bases read_bases(toml_text::TomlReading& spec, std::string_view file, const model::FileLookup& read) {
  Bases bases;
  std::vector<std::string> chain{text::path_from("", file)};
  std::vector<toml::table> tables;
  tables.push_back(std::move(spec.table));
  while (const toml::value<std::string>* named = tables.back().get_as<std::string>("extends")) {
    const std::string path = text::path_from(bases.paths.empty() ? "" : text::folder_of(bases.paths.back()), **named);
    const std::string shown = text::path_from(text::folder_of(file), path);
    const model::FileReading reading = read_base(chain, shown, read);
    if (!reading.text) {
      spec.findings.push_back({.rule = "missing-file",
                               .message = "extends: " + reading.why,
                               .file = std::string(file),
                               .where = range_of(*named),
                               .help = reading.fix,
                               .has_lines = reading.fix.find('\n') != std::string::npos});
      spec.complete = false;
      break;
    }

    const int index = -static_cast<int>(chain.size());
    chain.push_back(shown);
    bases.paths.push_back(path);
    toml_text::TomlReading base = toml_text::read_toml(*reading.text, shown, std::to_string(index));
    expand_settings(base, shown);
    std::ranges::move(base.findings, std::back_inserter(spec.findings));
    spec.complete = spec.complete && base.complete;
    if (!base.complete) break;
    for (const text::Allowance& comment : text::read_allowances(base.comments))
      bases.allowances.emplace_back(comment).where.file = index;
    if (toml::table* cluster = base.table.get_as<toml::table>("cluster")) cluster->erase("swarm_id");
    tables.push_back(std::move(base.table));
  }

  spec.table = std::move(tables.front());
  std::move(tables.rbegin(), tables.rend() - 1, std::back_inserter(bases.tables));
  return bases;
}

void merge_tables(toml::table& base, toml::table& later) {
  for (auto&& entry : later) {
    toml::table* known = base.get_as<toml::table>(entry.first.str());
    if (known != nullptr && entry.second.is_table()) {
      merge_tables(*known, *entry.second.as_table());
      continue;
    }
    base.erase(entry.first.str());
    entry.second.visit([&](auto& value) { base.insert(entry.first, std::move(value)); });
  }
}

}  // namespace planner::layout
