// Source: github.com/traefik/traefik pkg/cli, which tries a file, the flags and the variables in this order.
#include "planner/input/traefik/traefik_flags.hpp"

#include <algorithm>
#include <optional>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/trim.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::traefik {
namespace {

/// Removes the first segment and its dot.
std::string_view take_segment(std::string_view& name) {
  const std::string_view segment = name.substr(0, name.find('.'));
  name.remove_prefix(std::min(segment.size() + 1, name.size()));
  return segment;
}

/// Returns the segments that follow those of `pattern`, or nullopt if the name does not begin with these.
std::optional<std::string_view> segments_after(std::string_view name, std::string_view pattern) {
  while (!pattern.empty()) {
    const std::string_view wanted = take_segment(pattern), segment = take_segment(name);
    if (segment.empty() || (wanted != "*" && !text::same_word(wanted, segment))) return std::nullopt;
  }
  return name;
}

bool has_value_among(const Flag& flag, std::string_view values) {
  return text::is_listed(text::lower_case(docker::default_of(flag.value).value_or("")), values);
}

/// Removes what a shell removes around a word: blanks, quotes and the backslash that continues a line.
std::string_view bare(std::string_view word) { return text::trim(word, " \t\r\\\"'"); }

/// Splits one argument, which may be a whole command or script, at line breaks and before each flag. A value keeps its
/// spaces, as in "--providers.swarm.constraints=Label(`a`, `b`)".
std::vector<std::string> words_in(std::string_view line) {
  std::vector<std::string> words;
  const auto is_before_flag = [&](std::size_t at) {
    return line[at] == ' ' && at + 2 < line.size() && line[at + 2] == '-' && bare(line.substr(at, 4)).starts_with("--");
  };
  for (std::size_t begin = 0, end = 0; begin < line.size(); begin = end + 1) {
    end = begin;
    while (end < line.size() && line[end] != '\n' && !is_before_flag(end)) ++end;
    const std::string_view piece = bare(line.substr(begin, end - begin));
    const std::size_t split = piece.starts_with("--") ? piece.find_first_of("= ") : std::string_view::npos;
    if (!piece.empty()) words.emplace_back(piece.substr(0, split));
    if (split == std::string_view::npos) continue;
    if (piece[split] == '=')
      words.back().append("=").append(bare(piece.substr(split + 1)));
    else
      words.emplace_back(bare(piece.substr(split + 1)));
  }
  return words;
}

std::vector<Flag> flags_in_command(const model::Service& proxy) {
  std::vector<std::string> words;
  std::vector<const model::Text*> sources;
  for (const std::vector<model::Text>* lines : {&proxy.entrypoint, &proxy.command})
    for (const model::Text& line : *lines) {
      std::ranges::move(words_in(*line), std::back_inserter(words));
      sources.resize(words.size(), &line);
    }
  // The words before "--" are those of a wrapper, such as wait-for-it.sh.
  if (const auto end = std::ranges::find(words, "--"); end != words.end()) std::fill(words.begin(), end, "");
  std::vector<Flag> flags = read_flags(words);
  std::erase_if(flags, [](const Flag& flag) { return flag.name.empty(); });
  for (Flag& flag : flags) {
    flag.written = sources[flag.first_word];
    flag.how = sources[flag.last_word]->how();
  }
  return flags;
}

}  // namespace

std::string Flag::text() const { return name.empty() ? value : "--" + name + "=" + value; }

bool Flag::is(std::string_view pattern) const { return segments_after(name, pattern) == ""; }

bool Flag::is_under(std::string_view pattern) const { return segments_after(name, pattern).has_value(); }

bool Flag::is_on() const { return has_value_among(*this, " true t 1 "); }

bool Flag::is_off() const { return has_value_among(*this, " false f 0 "); }

std::string Flag::subject() const {
  std::string_view rest = name;
  take_segment(rest);
  return std::string(take_segment(rest));
}

std::vector<Flag> read_flags(std::span<const std::string> words) {
  std::vector<Flag> flags;
  for (std::size_t i = 0; i < words.size(); i = flags.back().last_word + 1) {
    const std::string& word = words[i];
    const std::string name = word.starts_with("--") ? docker::split_template(word.substr(2), '=').front() : "";
    if (name.empty())
      flags.push_back({"", word, i, i});
    else if (word.size() > name.size() + 2)
      flags.push_back({name, word.substr(name.size() + 3), i, i});
    else if (i + 1 == words.size() || words[i + 1].starts_with('-'))
      flags.push_back({name, "true", i, i});
    else
      flags.push_back({name, words[i + 1], i, i + 1});
  }
  return flags;
}

std::vector<Flag> flags_in_environment(const model::Service& proxy) {
  constexpr std::string_view kPrefix = "TRAEFIK_";
  std::vector<Flag> flags;
  for (const auto& [name, value] : proxy.env) {
    if (!name->starts_with(kPrefix) || name == kPrefix) continue;
    std::string dotted = text::lower_case(name->substr(kPrefix.size()));
    std::ranges::replace(dotted, '_', '.');
    const model::Text& written = value.is_given() ? value : name;
    flags.push_back({.name = dotted, .value = *value, .written = &written, .how = written.how(), .is_variable = true});
  }
  return flags;
}

std::vector<Flag> flags_of(const model::Service& proxy) {
  std::vector<Flag> flags = flags_in_command(proxy);
  return flags.empty() ? flags_in_environment(proxy) : std::move(flags);
}

const Flag* find_flag(std::span<const Flag> flags, std::string_view pattern) {
  const Flag* last = nullptr;
  for (const Flag& flag : flags)
    if (flag.is(pattern)) last = &flag;
  return last;
}

bool enables(std::span<const Flag> flags, std::string_view pattern) {
  // A provider that is off stays so, whatever options it has.
  const Flag* provider = find_flag(flags, pattern.substr(0, pattern.find('.', pattern.find('.') + 1)));
  if (pattern.starts_with("providers.") && provider != nullptr && provider->is_off()) return false;
  return std::ranges::any_of(
      flags, [&](const Flag& flag) { return flag.is_under(pattern) && !(flag.is(pattern) && flag.is_off()); });
}

}  // namespace planner::traefik
