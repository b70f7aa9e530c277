// Runs the rules on the input, in the order of the registry.
#include <algorithm>
#include <iterator>
#include <tuple>

#include "planner/rules/allow.hpp"
#include "planner/rules/check_stack.hpp"
#include "planner/rules/practice.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {
namespace {

void append(std::vector<text::Finding>& to, std::vector<text::Finding> from) {
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
}

bool is_practice(const Rule& rule) {
  static const std::span<const Rule* const> kAdvice =
      std::ranges::find(rule_groups(), "practice", &RuleGroup::name)->rules;
  return std::ranges::find(kAdvice, &rule) != kAdvice.end();
}

bool any_rule(const Rule& rule) { return !is_practice(rule); }

/// Returns whether the rule needs only a stack file, no spec or layout.
bool looks_at_files_alone(const Rule& rule) {
  const auto at_spec = [](const Check& check) {
    return std::holds_alternative<CheckOf<Facts>>(check) || std::holds_alternative<CheckOf<JudgedStack>>(check);
  };
  return !is_practice(rule) && !rule.on_layout && !at_spec(rule.check) && !at_spec(rule.also);
}

/// The findings of the rules that `takes` accepts, with input as in check_spec and check_files.
template <typename Feed>
std::vector<text::Finding> run(Feed feed, bool (*takes)(const Rule& rule)) {
  std::vector<text::Finding> findings;
  for (const Rule* rule : all_rules()) {
    if (!takes(*rule)) continue;
    for (const Check& check : {rule->check, rule->also}) {
      std::vector<text::Finding> found = std::visit(feed, check);
      for (text::Finding& finding : found) finding.rule = rule->name;
      append(findings, std::move(found));
    }
  }
  return findings;
}

/// A finding in another file, such as a compose file of the spec, already has its file name.
std::vector<text::Finding> in_file(std::vector<text::Finding> findings, const std::string& file) {
  for (text::Finding& finding : findings)
    if (finding.file.empty()) finding.file = file;
  return findings;
}

std::vector<text::Finding> on_comments(CheckOf<AllowanceInFile> check, std::span<const text::Allowance> allowances,
                                       std::string_view today, bool unused = false) {
  std::vector<text::Finding> findings;
  for (const text::Allowance& allowance : allowances)
    for (text::Finding& finding : check({allowance, today, unused})) {
      finding.where = allowance.where;
      findings.push_back(std::move(finding));
    }
  return findings;
}

/// Findings on those comments whose rule `applied` accepts, and which silenced nothing.
std::vector<text::Finding> on_unused(const std::string& file, std::span<const text::Allowance> allowances,
                                     std::span<const Allowed> allowed, std::string_view today,
                                     bool (*applied)(const Rule& rule)) {
  std::vector<text::Allowance> unused;
  for (const text::Allowance& allowance : allowances) {
    const Rule* of = find_rule(allowance.rule);
    if (of == nullptr || allowance.reason.empty() || is_over(allowance, today) || !applied(*of)) continue;
    const auto by_it = [&](const Allowed& one) {
      return one.file == file && std::ranges::find(one.comments, allowance.where) != one.comments.end();
    };
    if (std::ranges::none_of(allowed, by_it)) unused.push_back(allowance);
  }
  const Rule& rule = *find_rule("allow-unused");
  std::vector<text::Finding> findings =
      in_file(on_comments(std::get<CheckOf<AllowanceInFile>>(rule.check), unused, today, true), file);
  for (text::Finding& finding : findings) finding.rule = rule.name;
  return findings;
}

/// Returns whether the rule finds the same in a stack file, whatever is given with it.
bool same_wherever(const Rule& rule) {
  const auto looks_around = [](const Check& check) { return std::holds_alternative<CheckOf<FileAndLayout>>(check); };
  return looks_at_files_alone(rule) && !rule.wider && !looks_around(rule.check) && !looks_around(rule.also);
}

bool applied_to_specs(const Rule& rule) { return !is_practice(rule) && !rule.on_layout; }

struct OnSpec {
  const Facts& facts;

  std::vector<text::Finding> operator()(CheckOf<Facts> check) const { return in_file(check(facts), facts.file); }
  std::vector<text::Finding> operator()(CheckOf<JudgedStack> check) const {
    if (!facts.capacity) return {};
    return in_file(check({facts.stack, *facts.capacity, facts.cluster}), facts.file);
  }
  std::vector<text::Finding> operator()(CheckOf<live::Dump> check) const {
    if (!facts.dump) return {};
    return in_file(check(*facts.dump), facts.file);
  }
  std::vector<text::Finding> operator()(CheckOf<AllowanceInFile> check) const {
    return in_file(on_comments(check, facts.cluster.allowances, facts.today), facts.file);
  }
  template <typename Other>
  std::vector<text::Finding> operator()(Other) const {
    return {};
  }
};

std::vector<FileAndLayout> files_of(const Facts& facts) {
  std::vector<FileAndLayout> files;
  for (std::size_t i = 0; i < facts.stack_files.size(); ++i)
    files.push_back({facts.stack_files[i], facts.on_layout.empty() ? nullptr : &facts.on_layout[i], facts.cluster,
                     facts.stack_files});
  return files;
}

struct OnFiles {
  std::span<const FileAndLayout> files;
  std::string_view today;

  /// The findings of `check` on each stack file.
  template <typename OneFile>
  std::vector<text::Finding> each_file(OneFile check) const {
    std::vector<text::Finding> findings;
    for (const FileAndLayout& in : files) append(findings, in_file(check(in), in.stack.file));
    return findings;
  }
  std::vector<text::Finding> operator()(CheckOf<stackfile::StackFile> check) const {
    return each_file([&](const FileAndLayout& in) { return check(in.stack); });
  }
  std::vector<text::Finding> operator()(CheckOf<ServiceInFile> check) const {
    return each_file([&](const FileAndLayout& in) {
      std::vector<text::Finding> findings;
      const std::span<const yaml::YamlField> written = stackfile::written_services(in.stack);
      for (std::size_t i = 0; i < in.stack.services.size(); ++i) {
        const stackfile::StackFileService& service = in.stack.services[i];
        const capacity::StackRoom* room = in.judged == nullptr ? nullptr : &in.judged->rooms[i];
        for (text::Finding& finding : check({in.stack, service, written[i], room, in.layout, in.files})) {
          if (finding.place.empty()) finding.place = service.name;
          findings.push_back(std::move(finding));
        }
      }
      return findings;
    });
  }
  std::vector<text::Finding> operator()(CheckOf<FileAndLayout> check) const { return each_file(check); }
  std::vector<text::Finding> operator()(CheckOf<JudgedStack> check) const {
    return each_file([&](const FileAndLayout& in) {
      if (in.judged == nullptr || !in.judged->capacity) return std::vector<text::Finding>();
      return check({in.judged->stack, *in.judged->capacity, in.layout, false});
    });
  }
  std::vector<text::Finding> operator()(CheckOf<AllowanceInFile> check) const {
    return each_file([&](const FileAndLayout& in) { return on_comments(check, in.stack.allowances, today); });
  }
  template <typename Other>
  std::vector<text::Finding> operator()(Other) const {
    return {};
  }
};

/// A service of a compose file has the position of the key that names the file; its findings belong to its own line.
void move_to_compose_files(std::vector<text::Finding>& findings, const Facts& facts) {
  const model::ComposeSource& source = facts.cluster.compose_source;
  const yaml::YamlField* services = source.root.find("services");
  if (facts.cluster.compose.empty() || services == nullptr) return;
  for (text::Finding& finding : findings) {
    if (finding.file != facts.file || finding.where != facts.cluster.compose.front().where) continue;
    const yaml::YamlField* service = services->value.find(finding.place);
    if (service == nullptr) continue;
    finding.where = service->where;
    finding.file = source.files[static_cast<std::size_t>(service->where.file)];
  }
}

void sort(std::vector<text::Finding>& findings) {
  std::ranges::stable_sort(findings, {}, [](const text::Finding& finding) {
    return std::tie(finding.file, finding.where.line, finding.where.column, finding.rule);
  });
}

Checked on_files(const OnFiles& feed, bool (*takes)(const Rule& rule), bool (*applied)(const Rule& rule)) {
  Checked checked{run(feed, takes), {}};
  for (const FileAndLayout& in : feed.files) {
    std::vector<Allowed> allowed = silence(checked.findings, in.stack.file, in.stack.allowances, feed.today);
    append(checked.findings, on_unused(in.stack.file, in.stack.allowances, allowed, feed.today, applied));
    std::ranges::move(allowed, std::back_inserter(checked.allowed));
  }
  sort(checked.findings);
  return checked;
}

}  // namespace

Checked check_spec(const Facts& facts) {
  Checked checked{run(OnSpec{facts}, any_rule), {}};
  checked.allowed = silence(checked.findings, facts.file, facts.cluster.allowances, facts.today);
  move_to_compose_files(checked.findings, facts);
  sort(checked.findings);
  return checked;
}

std::vector<text::Finding> check_unused(const Facts& facts, std::span<const Allowed> allowed) {
  return on_unused(facts.file, facts.cluster.allowances, allowed, facts.today, applied_to_specs);
}

std::vector<text::Finding> check_alone(const Facts& facts) {
  return run(OnFiles{files_of(facts), facts.today}, looks_at_files_alone);
}

std::vector<text::Finding> check_refused(const Facts& facts) {
  return run(OnFiles{files_of(facts), facts.today},
             [](const Rule& rule) { return rule.refused && looks_at_files_alone(rule); });
}

Checked check_files(const Facts& facts) { return on_files({files_of(facts), facts.today}, any_rule, same_wherever); }

Checked check_practice(const Facts& facts) {
  return on_files({files_of(facts), facts.today}, is_practice, is_practice);
}

Checked check_stack(const FileAndLayout& in, std::string_view today, bool practice) {
  const OnFiles feed{{&in, 1}, today};
  Checked checked = on_files(feed, any_rule, same_wherever);
  if (!practice) return checked;
  Checked advice = on_files(feed, is_practice, is_practice);
  append(checked.findings, std::move(advice.findings));
  std::ranges::move(advice.allowed, std::back_inserter(checked.allowed));
  return checked;
}

std::vector<text::Finding> check_file(const Rule& rule, const stackfile::StackFile& stack) {
  if (const auto* alone = std::get_if<CheckOf<stackfile::StackFile>>(&rule.check)) return (*alone)(stack);
  return std::get<CheckOf<FileAndLayout>>(rule.check)({stack, nullptr, model::Cluster(), {}});
}

std::vector<text::Finding> check_running(const Facts& facts) {
  return run(OnFiles{files_of(facts), facts.today}, [](const Rule& rule) { return rule.running; });
}

std::vector<text::Finding> check_one_swarm(const live::Dump& dump) {
  const Rule& rule = *find_rule("several-swarms");
  std::vector<text::Finding> findings = in_file(std::get<CheckOf<live::Dump>>(rule.check)(dump), dump.file);
  for (text::Finding& finding : findings) finding.rule = rule.name;
  return findings;
}

Checked check_absent(const Facts& facts) {
  Checked checked{run(OnSpec{facts}, [](const Rule& rule) { return rule.name == "node-absent"; }), {}};
  checked.allowed = silence(checked.findings, facts.file, facts.cluster.allowances, facts.today);
  return checked;
}

}  // namespace planner::rules
