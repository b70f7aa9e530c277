// Gives each rule the inputs that its check function takes, and completes its findings.
#include "planner/rules/run_rules.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>

namespace planner::rules {
namespace {

template <typename Input>
bool takes(const Rule& rule) {
  return std::holds_alternative<CheckOf<Input>>(rule.check) || std::holds_alternative<CheckOf<Input>>(rule.also);
}

/// Returns whether the rule finds the same in a stack file, whatever is given with it.
bool ignores_other_files(const Rule& rule) {
  return needs_only_files(rule) && !rule.wider && !takes<FileAndLayout>(rule);
}

/// Calls a check function of one rule once for each input of its type.
struct RuleRun {
  const Inputs& inputs;
  const Rule& rule;
  std::vector<text::Finding>& findings;

  /// A finding in another file, such as a compose file of the spec, already has its file name.
  void add(std::vector<text::Finding> found, std::string_view file) const {
    for (text::Finding& finding : found) {
      finding.rule = rule.name;
      if (finding.file.empty()) finding.file = file;
      findings.push_back(std::move(finding));
    }
  }
  void add_at(std::vector<text::Finding> found, std::string_view file, const text::Allowance& comment) const {
    for (text::Finding& finding : found) finding.where = comment.where;
    add(std::move(found), file);
  }

  void operator()(std::monostate) const {}
  void operator()(CheckOf<Facts> check) const {
    if (inputs.facts == nullptr) return;
    std::vector<text::Finding> found = check(*inputs.facts);
    for (text::Finding& finding : found)
      finding.about_layout = finding.file.empty() && finding.where == inputs.facts->cluster.where;
    add(std::move(found), inputs.facts->file);
  }
  void operator()(CheckOf<live::Swarm> check) const {
    if (inputs.facts != nullptr && inputs.facts->dump) add(check(*inputs.facts->dump), inputs.facts->file);
    if (inputs.dump != nullptr) add(check(*inputs.dump), inputs.dump->file);
  }
  void operator()(CheckOf<AbsentNodes> check) const {
    if (inputs.absent != nullptr) add(check(*inputs.absent), inputs.absent->file);
  }
  void operator()(CheckOf<stackfile::StackFile> check) const {
    for (const FileAndLayout& in : inputs.files) add(check(in.stack), in.stack.file);
  }
  void operator()(CheckOf<FileAndLayout> check) const {
    for (const FileAndLayout& in : inputs.files) add(check(in), in.stack.file);
  }
  void operator()(CheckOf<ServiceInFile> check) const {
    for (const FileAndLayout& in : inputs.files) {
      const std::span<const yaml::YamlField> written = stackfile::written_services(in.stack);
      for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
        const model::Service& service = in.stack.services[i];
        const capacity::StackRoom* eligible = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
        std::vector<text::Finding> found =
            check({in.stack, service, written[i], eligible, in.layout, in.files, in.stack_name});
        for (text::Finding& finding : found)
          if (finding.place.empty()) finding.place = service.name;
        add(std::move(found), in.stack.file);
      }
    }
  }
  void operator()(CheckOf<JudgedStack> check) const {
    if (const Facts* facts = inputs.facts; facts != nullptr && facts->capacity)
      add(check({facts->stack, *facts->capacity, facts->cluster}), facts->file);
    for (const FileAndLayout& in : inputs.files) {
      if (in.judged == nullptr || !in.judged->capacity) continue;
      std::vector<text::Finding> found = check({in.judged->stack, *in.judged->capacity, in.layout});
      for (text::Finding& finding : found)
        if (!finding.services.empty()) finding.where = where_of(in.judged->stack, finding.services.front());
      add(std::move(found), in.stack.file);
    }
  }
  void operator()(CheckOf<AllowanceInFile> check) const {
    if (const Facts* facts = inputs.facts)
      for (const text::Allowance& comment : facts->cluster.allowances)
        add_at(check({comment, facts->cluster.today}), facts->file, comment);
    for (const FileAndLayout& in : inputs.files)
      for (const text::Allowance& comment : in.stack.allowances)
        add_at(check({comment, inputs.today}), in.stack.file, comment);
  }
  void operator()(CheckOf<UnusedAllowance> check) const {
    for (const UnusedAllowance& in : inputs.unused) add_at(check(in), in.file, in.allowance);
  }
};

}  // namespace

bool is_practice(const Rule& rule) {
  static const std::span<const Rule* const> kAdvice =
      std::ranges::find(rule_groups(), "practice", &RuleGroup::name)->rules;
  return std::ranges::find(kAdvice, &rule) != kAdvice.end();
}

bool runs_by_default(const Rule& rule) { return !is_practice(rule); }

bool needs_all_stacks(const Rule& rule) {
  return rule.on_all_stacks || takes<JudgedStack>(rule) || group_of(rule).name == "goals";
}

bool needs_only_files(const Rule& rule) {
  return runs_by_default(rule) && !rule.on_layout && !takes<Facts>(rule) && !takes<JudgedStack>(rule);
}

std::vector<text::Finding> run_rules(const Inputs& inputs, RuleFilter filter) {
  std::vector<text::Finding> findings;
  for (const Rule* rule : all_rules()) {
    if (!filter(*rule)) continue;
    const RuleRun run{inputs, *rule, findings};
    std::visit(run, rule->check);
    std::visit(run, rule->also);
  }
  return findings;
}

void drop_repeated(std::vector<text::Finding>& findings, std::span<const Allowed> allowed) {
  if (std::ranges::all_of(findings, [](const text::Finding& each) { return each.same_as.empty(); })) return;
  std::set<std::pair<std::string, std::string>> said;  // Each pair has a rule, and a place or an empty string.
  const auto add = [&](const text::Finding& each) {
    if (each.severity != text::Severity::info) said.insert({{each.rule, each.place}, {each.rule, ""}});
  };
  for (const text::Finding& each : findings) add(each);
  for (const Allowed& each : allowed) add(each.finding);
  std::erase_if(findings, [&](const text::Finding& each) {
    return std::ranges::any_of(each.same_as, [&](std::string_view rule) {
      return said.contains({std::string(rule), each.place});
    });
  });
}

void drop_copies(std::vector<text::Finding>& findings) {
  std::set<std::tuple<std::string, int, int, text::Severity, std::string>> said;
  std::erase_if(findings, [&](const text::Finding& each) {
    return !said.emplace(each.file, each.where.line, each.where.column, each.severity, each.message).second;
  });
}

bool stops_its_stack(const text::Finding& finding) {
  const Rule* rule = find_rule(finding.rule);
  return rule != nullptr && rule->stops_stack && finding.severity == text::Severity::error && !finding.settings.empty();
}

void sort_findings(std::vector<text::Finding>& findings) {
  std::ranges::stable_sort(findings, {}, [](const text::Finding& finding) {
    return std::tie(finding.file, finding.where.line, finding.where.column, finding.rule);
  });
}

std::vector<UnusedAllowance> unused_allowances(std::string_view file, std::span<const text::Allowance> allowances,
                                               std::span<const Allowed> allowed, std::string_view today,
                                               RuleFilter ran) {
  std::vector<UnusedAllowance> unused;
  for (const text::Allowance& allowance : allowances) {
    const Rule* rule = find_rule(allowance.rule);
    if (rule == nullptr || !text::is_in_force(allowance, today) || !ran(*rule)) continue;
    const auto by_it = [&](const Allowed& one) {
      return one.file == file && std::ranges::find(one.comments, allowance.where) != one.comments.end();
    };
    if (std::ranges::none_of(allowed, by_it)) unused.push_back({allowance, file});
  }
  return unused;
}

bool is_allowed_anywhere(const Facts& facts, RuleId id, std::span<const text::Allowance> more) {
  const auto has_comment = [&](std::span<const text::Allowance> comments) {
    return std::ranges::any_of(comments, [&](const text::Allowance& each) {
      return each.rule == rule_name(id) && text::is_in_force(each, facts.cluster.today);
    });
  };
  return has_comment(facts.cluster.allowances) || has_comment(more) ||
         std::ranges::any_of(facts.cluster.compose_source.allowances, has_comment);
}

Checked apply_allowances(std::vector<text::Finding> findings, const stackfile::StackFile& stack, std::string_view today,
                         RuleFilter ran) {
  std::vector<Allowed> allowed = silence(findings, stack.file, stack.allowances, today);
  // An allow comment that is unused here may be needed when the file is checked with a spec or with other files.
  std::vector<UnusedAllowance> unused;
  for (const UnusedAllowance& comment : unused_allowances(stack.file, stack.allowances, allowed, today, ran))
    if (const Rule& rule = *find_rule(comment.allowance.rule); is_practice(rule) || ignores_other_files(rule))
      unused.push_back(comment);
  if (!unused.empty()) std::ranges::move(run_rules({.unused = unused}), std::back_inserter(findings));
  drop_repeated(findings, allowed);
  sort_findings(findings);
  return {std::move(findings), std::move(allowed)};
}

}  // namespace planner::rules
