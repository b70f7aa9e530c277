// Prints what changed between two reports. A change that is the same on several levels appears once in the text.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <nlohmann/json.hpp>
#include <tuple>

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/comparison/report_changes.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/report_formats.hpp"

namespace planner::comparison {
namespace {

using report::Paragraph;
using report::plain;
using report::Section;
using report::Story;

/// Gives the wording for a value of the JSON report, in the present tense and in the past tense.
struct Tenses {
  std::string_view value, now, earlier;
};

constexpr std::array<Tenses, 4> kDataTenses{{
    {"none", "loses no data", "lost none"},
    {"recent", "can lose its last writes", "could lose its last writes"},
    {"unknown", "can lose an unknown part of its data", "could lose an unknown part"},
    {"all", "can lose all its data", "could lose all of it"},
}};

bool is_given(const ChangedValue& value) { return !std::holds_alternative<std::monostate>(value); }

const Tenses& data_tenses(const ChangedValue& value) {
  return *std::ranges::find(kDataTenses, std::get<std::string>(value), &Tenses::value);
}

const application::StateWords& state_tenses(const ReportChange& change, const ChangedValue& value) {
  using application::PartKind, application::State;
  constexpr std::array kStates{State::works, State::recovers, State::unknown, State::may_stop, State::stops};
  const auto is_named = [&](State each) { return name_of(each) == std::get<std::string>(value); };
  return application::state_words(*std::ranges::find_if(kStates, is_named),
                                  change.kind == "swarm" ? PartKind::swarm : PartKind::service);
}

std::string subject_of(const ReportChange& change) { return part_words(change.kind, change.part); }

std::string because(const ReportChange& change) { return change.why.empty() ? "" : ", because " + change.why; }

std::string state_words(const ReportChange& change, const std::string& losses) {
  const std::string_view now = state_tenses(change, change.after).verb;
  if (!is_given(change.before))
    return fmt::format("The application now needs {}, which {} after the loss of {}{}.", subject_of(change), now,
                       losses, because(change));
  return fmt::format("After the loss of {}, {} now {}{}. Before, it {}.", losses, subject_of(change), now,
                     because(change), state_tenses(change, change.before).past);
}

std::string availability_words(const ReportChange& change) {
  const auto figure = [](const ChangedValue& value) {
    const double minutes = std::get<double>(value);
    return fmt::format("{} ({} of downtime a year)", text::percentage(availability::percent_without(minutes)),
                       text::downtime(minutes));
  };
  if (!is_given(change.before)) return fmt::format("The availability is now known: {}.", figure(change.after));
  if (!is_given(change.after))
    return fmt::format("The spec no longer has failure rates. The availability was {}.", figure(change.before));
  return fmt::format("The availability goes from {} to {}{}.", figure(change.before), figure(change.after),
                     because(change));
}

std::string data_change_words(const ReportChange& change, const std::string& losses) {
  if (!is_given(change.after))
    return fmt::format("The report no longer counts any data of {}. Check that it has none to keep.",
                       subject_of(change));
  const std::string_view now = data_tenses(change.after).now;
  if (!is_given(change.before)) return fmt::format("If {} never returns, {} {}.", losses, subject_of(change), now);
  return fmt::format("If {} never returns, {} now {}{}. Before, it {}.", losses, subject_of(change), now,
                     because(change), data_tenses(change.before).earlier);
}

std::string volume_words(const ReportChange& change) {
  if (change.after == ChangedValue("task"))
    return fmt::format("Without a volume for the data of {}, each new task starts empty.", subject_of(change));
  if (change.before == ChangedValue("task"))
    return fmt::format("The data of {} is now in a volume.", subject_of(change));
  if (change.after == ChangedValue("volume"))
    return fmt::format("After the loss of its node, {} no longer comes back empty.", subject_of(change));
  return fmt::format(
      "After the loss of its node, {} now comes back empty, because Swarm may start it on a node that lacks its data.",
      subject_of(change));
}

std::string condition_words(const ReportChange& change) {
  if (!is_given(change.after)) return fmt::format("This assumption is gone: {}.", std::get<std::string>(change.before));
  const std::string words = fmt::format("The verdict now holds only if {}.", std::get<std::string>(change.after));
  if (!change.worse) return words;
  const std::string subject = change.part.empty()      ? "the application"
                              : change.part == "entry" ? part_words("entry", change.part)
                                                       : change.part;
  return fmt::format("{} This assumption is new for {}{}.", words, subject, because(change));
}

std::string part_change_words(const ReportChange& change) {
  if (!is_given(change.after))
    return fmt::format("This change removes {}{}{}.", subject_of(change), change.why.empty() ? "" : ", ", change.why);
  const bool required = change.after == ChangedValue("required");
  if (is_given(change.before))
    return fmt::format("The application {} {}.", required ? "now needs" : "no longer needs", subject_of(change));
  return required
             ? fmt::format("The application now needs {}, which works or recovers after each loss.", subject_of(change))
             : fmt::format("The report now has {}, which the application does not need.", subject_of(change));
}

/// Describes a change in sentences. `losses` reads like "one node or one zone".
std::string change_words(const ReportChange& change, const std::string& losses) {
  switch (change.aspect) {
    case Aspect::data_left: return change.why;
    case Aspect::name: return fmt::format("{} replaces {}.", change.part, std::get<std::string>(change.before));
    case Aspect::restart:
      return fmt::format("After a loss, {} now {}{}. Before, that was {:.0f} s.", subject_of(change),
                         application::pauses_for(std::get<double>(change.after)), because(change),
                         std::ceil(std::get<double>(change.before)));
    case Aspect::runs:
      if (change.after == ChangedValue("works"))
        return fmt::format("Now {} runs. Before, it did not.", subject_of(change));
      return fmt::format("Even without a loss, {} does not work: {}.", subject_of(change), change.why);
    case Aspect::one_domain:
      return change.worse ? fmt::format("All nodes are now in {}, whose loss stops everything.", losses)
                          : fmt::format("The nodes are no longer all in {}.", losses);
    case Aspect::state: return state_words(change, losses);
    case Aspect::data_lost: return data_change_words(change, losses);
    case Aspect::volume: return volume_words(change);
    case Aspect::managers:
      return fmt::format("The managers now survive the loss of {}{}. Before, they survived {}.",
                         text::counted(static_cast<int>(std::get<double>(change.after)), change.loss), because(change),
                         std::get<double>(change.before));
    case Aspect::availability: return availability_words(change);
    case Aspect::condition: return condition_words(change);
    case Aspect::part: return part_change_words(change);
  }
  return "";
}

/// Builds a section in which changes that differ only in their level share one item.
Section section_of(std::string title, const std::vector<ReportChange>& changes, bool worse) {
  using Key = std::tuple<Aspect, std::string, std::string, ChangedValue, ChangedValue>;
  std::map<Key, std::size_t> known;
  std::vector<std::pair<const ReportChange*, std::vector<std::string>>> merged;
  for (const ReportChange& change : changes) {
    if (change.worse != worse) continue;
    const std::string subject = change.aspect == Aspect::managers    ? change.loss
                                : change.aspect == Aspect::condition ? ""
                                                                     : change.part;
    const auto [found, fresh] =
        known.try_emplace({change.aspect, change.kind, subject, change.before, change.after}, merged.size());
    if (fresh) merged.emplace_back().first = &change;
    merged[found->second].second.push_back("one " + change.loss);
  }
  Section section{std::move(title), {}};
  for (const auto& [change, losses] : merged)
    section.blocks.emplace_back(Paragraph{change_words(*change, text::join(losses, " or ")), "", "-", 0});
  return section;
}

std::vector<std::string> topics_not_compared(const ReportTopics& topics) {
  std::vector<std::string> names;
  if (!topics.parts) names.emplace_back("individual services");
  if (!topics.conditions) names.emplace_back("assumptions");
  if (!topics.downtime) names.emplace_back("downtime");
  if (!topics.stored_data) names.emplace_back("the location of data");
  return names;
}

/// Says what the reader must know if another release wrote the earlier report.
Section other_release_section(const ReportChanges& found, const std::string& file) {
  // The locations of data come from the user's files, and no check decides them.
  const auto is_judged = [](const ReportChange& change) { return change.aspect != Aspect::data_left; };
  Section section;
  if (!found.topics.are_all())
    section.blocks.emplace_back(plain(fmt::format("Not compared, because an early release of swarmplan wrote {}: {}.",
                                                  file, text::enumerate(topics_not_compared(found.topics)))));
  if (found.checks_differ && std::ranges::any_of(found.changes, is_judged))
    section.blocks.emplace_back(plain(fmt::format(
        "A release with other checks wrote {}, so a change may come from the upgrade and not from your files.", file)));
  if (!section.blocks.empty())
    section.blocks.emplace_back(
        plain("To avoid that, run this release on the old files, and compare with its report."));
  return section;
}

Story changes_story(const ReportChanges& found, const std::string& file, int columns) {
  Story story{found.name, "", file, {section_of("Worse", found.changes, true)}, columns, false};
  const int worse = static_cast<int>(story.sections.front().blocks.size());
  const std::string_view if_none = !found.services_compared ? ": the services were not compared"
                                   : found.topics.are_all() ? ": nothing got worse"
                                                            : ": nothing that was compared got worse";
  story.name += worse == 0 ? std::string(if_none) : fmt::format(": {} got worse", text::counted(worse, "thing"));
  story.sections.push_back(section_of("Other changes", found.changes, false));
  if (!found.services_compared)
    story.sections.push_back(
        {"", {plain("The compose files of the earlier report had errors, so it says nothing about the services.")}});
  story.sections.push_back(other_release_section(found, file));
  std::erase_if(story.sections, [](const Section& section) { return section.blocks.empty(); });
  return story;
}

Json json_changes(const ReportChanges& found) {
  constexpr std::array<const char*, 12> kAspects{"data_left",    "runs",      "one_domain", "state",
                                                 "data_lost",    "volume",    "restart",    "managers",
                                                 "availability", "condition", "part",       "name"};
  const auto or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
  const auto json_of = [](const ReportChange& change, const ChangedValue& value) {
    if (const auto* text = std::get_if<std::string>(&value)) return Json(*text);
    if (!is_given(value)) return Json();
    const double number = std::get<double>(value);
    if (change.aspect == Aspect::restart) return Json(number);
    return change.aspect == Aspect::managers ? Json(static_cast<int>(number))
                                             : Json(availability::percent_without(number));
  };
  Json changes = Json::array();
  for (const ReportChange& change : found.changes)
    changes.push_back({{"part", or_null(change.part)},
                       {"loss", or_null(change.loss)},
                       {"before", json_of(change, change.before)},
                       {"after", json_of(change, change.after)},
                       {"worse", change.worse},
                       {"what", kAspects.at(static_cast<std::size_t>(change.aspect))},
                       {"text", change_words(change, "one " + change.loss)}});
  return {{"changes", std::move(changes)},
          {"worse", found.worse()},
          {"complete", found.services_compared && found.topics.are_all()},
          {"data_compared", found.services_compared && found.topics.stored_data},
          {"checks_differ", found.checks_differ},
          {"not_compared", topics_not_compared(found.topics)}};
}

}  // namespace

std::string part_words(const std::string& kind, const std::string& id) {
  if (id.empty()) return "the application";
  if (kind == "swarm") return "the Swarm";
  return kind == "service" || kind == "quorum" ? id : "the " + application::common_noun(id);
}

std::vector<std::string> change_paragraphs(const std::vector<ReportChange>& changes, bool worse) {
  std::vector<std::string> paragraphs;
  for (const report::Block& block : section_of("", changes, worse).blocks)
    paragraphs.push_back(std::get<Paragraph>(block).text);
  return paragraphs;
}

std::string print_changes(const ReportChanges& changes, const std::string& file, std::string_view format, int columns) {
  if (format == "json") return (json_text(json_changes(changes)) + "\n").text();
  if (changes.changes.empty() && changes.services_compared && changes.topics.are_all()) return "Nothing changed.\n";
  const Story story = changes_story(changes, file, columns);
  return format == "markdown" ? story_markdown(story).text() : terminal_lines(story_text(story)).text();
}

}  // namespace planner::comparison
