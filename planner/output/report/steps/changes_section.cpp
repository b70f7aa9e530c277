#include "planner/output/report/steps/changes_section.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/output/report/steps/advice_steps.hpp"
#include "planner/output/report/steps/replacement_steps.hpp"
#include "planner/output/report/verdict/availability_section.hpp"

namespace planner::report {
namespace {

/// A spec can have a table only once, so only the first lines with node labels have its header.
class StepPrinter {
 public:
  explicit StepPrinter(Section& section) : section_(section) {}

  void add(std::vector<FixLines> steps, int depth) {
    for (FixLines& each : steps) {
      const bool has_labels = !each.lines.empty() && each.lines.front().starts_with(kLabelsTable);
      if (has_labels && std::exchange(has_labels_table_, true)) {
        const auto is_header = [](const std::string& line) { return line.starts_with('['); };
        const auto end = std::find_if(each.lines.begin() + 1, each.lines.end(), is_header);
        std::vector<std::string> keys(each.lines.begin() + 1, end);
        if (const std::size_t comment = each.lines.front().find('#'); comment != std::string::npos)
          keys.insert(keys.begin(), each.lines.front().substr(comment));
        print({fmt::format("In {}, add these keys under {}:", each.file, kLabelsTable), each.file, each.language, keys},
              depth);
        each.lines.erase(each.lines.begin(), end);
        if (each.lines.empty()) continue;
      }
      print(std::move(each), depth);
    }
  }

 private:
  void print(FixLines step, int depth) {
    section_.blocks.emplace_back(Paragraph{std::move(step.lead), "", "", depth});
    if (!step.lines.empty())
      section_.blocks.emplace_back(Listing{std::move(step.language), std::move(step.lines), depth});
  }

  Section& section_;
  bool has_labels_table_ = false;
};

/// Returns true if requests are known to go to a service of the application, so that the others are not its main one.
bool knows_main_service(const rules::Facts& facts) {
  const application::Application& all = facts.application;
  std::set<std::string_view> proxies;
  for (std::size_t i = 0; i < facts.cluster.roles.size(); ++i)
    if (facts.cluster.roles[i].proxy) proxies.insert(facts.cluster.services[i].declared_name());
  const auto is_main = [&](std::size_t index) {
    const application::Part& part = all.parts[index];
    return part.required && !part.service.store && !proxies.contains(part.id);
  };
  return std::ranges::any_of(
      application::find_part(all, application::PartKind::entry)->dependencies.includes, [&](std::size_t index) {
        return is_main(index) || std::ranges::any_of(all.parts[index].dependencies.routes, is_main);
      });
}

/// Suggests declaring a weak service optional, because only the user knows which services matter. It never suggests a
/// service that may get requests, even from another stack.
std::string optional_hint(const ReportContext& context) {
  const model::Cluster& cluster = context.facts.cluster;
  const auto weak = std::ranges::find_if(context.verdict.weaknesses, [&](const Weakness& each) {
    return each.hit.part->kind == application::PartKind::service && !each.hit.part->stands_for_all &&
           !each.hit.part->service.store;
  });
  if (weak == context.verdict.weaknesses.end() || !knows_main_service(context.facts)) return "";
  const application::Part& part = *weak->hit.part;
  const auto service = std::ranges::find(cluster.services, part.id, &model::Service::declared_name);
  const model::ServiceRole& role = cluster.roles[static_cast<std::size_t>(service - cluster.services.begin())];
  const auto is_external = [&](const model::Attachment& network) {
    const auto defined = std::ranges::find(cluster.objects.networks, *network.name, &yaml::YamlField::key);
    return defined != cluster.objects.networks.end() && defined->value.find("external") != nullptr;
  };
  const auto routes_to_it = [&](const application::Part& proxy) {
    return std::ranges::binary_search(proxy.dependencies.routes,
                                      static_cast<std::size_t>(&part - context.facts.application.parts.data()));
  };
  if (role.published || role.routed || role.proxy || std::ranges::any_of(service->networks, is_external) ||
      std::ranges::any_of(context.facts.application.parts, routes_to_it) ||
      !why_it_matters(context.facts.application, part).empty())
    return "";
  return fmt::format("If the application works without {}, say so with {}.", part.id,
                     cluster.prefers_labels() ? "the label swarmplan.optional=true" : "`optional = true`");
}

}  // namespace

void add_lines(std::vector<FixLines> lines, int depth, Section& section) {
  StepPrinter(section).add(std::move(lines), depth);
}

Section changes_section(const ReportContext& context, const std::vector<text::Finding>& findings) {
  const std::vector<AdviceStep> steps = advice_steps(context, findings);
  const int depth = steps.size() == 1 ? 0 : 1;
  Section section{"What to change", {}, Purpose::changes};
  const file_edits::WrittenInput input(context.facts);
  ReplacementSteps replacements(input);
  StepPrinter printer(section);
  int number = 0;
  for (const AdviceStep& step : steps) {
    section.blocks.emplace_back(
        Paragraph{as_sentence(advice::in_full(step.advice)), "", depth == 0 ? "" : fmt::format("{}.", ++number), 0});
    printer.add(lines_of(input, step.advice.edit), depth);
    if (step.replacement) printer.add(replacements.instead_of(*step.replacement), depth);
    if (!step.sharing.empty()) printer.add(replacements.sharing_data_of(step.sharing), depth);
    printer.add(step.after, depth);
  }
  if (const std::string after = availability_after_words(context.facts); !after.empty() && !steps.empty())
    section.blocks.emplace_back(plain(after));
  if (const std::string hint = optional_hint(context); !hint.empty()) section.blocks.emplace_back(plain(hint));
  return section;
}

}  // namespace planner::report
