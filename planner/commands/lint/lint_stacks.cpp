#include "planner/commands/lint/lint_stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <mutex>

#include "planner/analysis/capacity/unseen_nodes.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/commands/lint/on_all_cores.hpp"
#include "planner/commands/pipeline/check_stacks.hpp"
#include "planner/commands/pipeline/open_stacks.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::lint {
namespace {

/// The callbacks keep what they have read, so only one thread at a time may call them.
model::InputFiles for_threads(const model::InputFiles& inputs, std::mutex& mutex) {
  const auto locked = [&mutex](const auto& callback) {
    return [&mutex, &callback](const std::string& path) {
      const std::lock_guard lock(mutex);
      return callback(path);
    };
  };
  model::InputFiles shared = inputs;
  if (inputs.read) shared.read = locked(inputs.read);
  if (inputs.size) shared.size = locked(inputs.size);
  return shared;
}

}  // namespace

StackJudge::StackJudge(const text::Sources& sources, const LintInput& input, const model::InputFiles& inputs,
                       pipeline::Ask ask)
    : sources_(sources), input_(input), inputs_(inputs), ask_(std::move(ask)) {
  none_.shared = inputs.places.shared;
}

StackJudge::Layout StackJudge::layout_from(const std::string& name, std::string_view text,
                                           const pipeline::Assessed& assessed) const {
  return {name, pipeline::checked_layout(assessed), pipeline::read_layout(text, name, inputs_)};
}

void StackJudge::add_spec(const std::string& name, std::string_view text, const pipeline::Assessed& assessed) {
  specs_.push_back(text::path_from(input_.working_folder, name));
  if (assessed.report && ask_.with_stack_files) layouts_.emplace(specs_.back(), layout_from(name, text, assessed));
}

void StackJudge::add_dump(const std::string& name, std::string_view text, const pipeline::Assessed& assessed) {
  running_.reset();
  if (++dumps_ == 1 && assessed.report && ask_.with_stack_files) running_ = layout_from(name, text, assessed);
}

const StackJudge::Layout* StackJudge::find_layout(const std::string& file) const {
  if (specs_.empty()) return running_ ? &*running_ : nullptr;
  const auto layout = layouts_.find(spec_of(text::path_from(input_.working_folder, file), specs_));
  return layout == layouts_.end() ? nullptr : &layout->second;
}

const model::Cluster* StackJudge::layout_of(const std::string& file) const {
  const Layout* layout = find_layout(file);
  return layout == nullptr ? nullptr : &layout->checked.for_files;
}

bool StackJudge::is_beside_list(const std::string& file) const {
  if (const model::Cluster* own = layout_of(file)) return own->lists_stacks();
  const std::string path = text::path_from(input_.working_folder, file);
  return std::ranges::any_of(layouts_, [&](const auto& spec) {
    return spec.second.checked.for_files.lists_stacks() && path.starts_with(text::folder_of(spec.first));
  });
}

std::vector<std::vector<StackFiles>> StackJudge::by_swarm(const std::vector<StackFiles>& stacks) const {
  std::map<const Layout*, std::size_t> numbers;
  std::vector<std::vector<StackFiles>> swarms;
  for (const StackFiles& stack : stacks) {
    const auto [number, is_new] = numbers.emplace(find_layout(stack.files.front()), swarms.size());
    if (is_new) swarms.emplace_back();
    swarms[number->second].push_back(stack);
  }
  return swarms;
}

pipeline::Assessed StackJudge::assess(const std::vector<StackFiles>& stacks, model::InputFiles inputs,
                                      const pipeline::Ask& ask) const {
  for (const StackFiles& stack : stacks)
    for (const std::string& file : stack.files) inputs.stacks.push_back({file, sources_.at(file), stack.stack});
  const Layout* layout = find_layout(inputs.stacks.front().name);
  const std::string& name = layout == nullptr ? inputs.stacks.front().name : layout->name;
  pipeline::Opened opened =
      pipeline::open_stacks(layout == nullptr ? std::nullopt : std::optional(layout->opened), name, inputs);
  return pipeline::assess_with_findings(std::move(opened), name, inputs, ask,
                                        layout == nullptr ? nullptr : &layout->checked);
}

pipeline::Assessed StackJudge::assess(const std::vector<StackFiles>& stacks, bool guessed) const {
  model::InputFiles inputs = inputs_;
  inputs.stacks_guessed = guessed;
  return assess(stacks, std::move(inputs), ask_);
}

rules::Checked StackJudge::check_one(const LooseFile& file, const std::vector<const model::Service*>* traefiks,
                                     const model::InputFiles& inputs) const {
  const model::Cluster* layout =
      file.stack.found && is_beside_list(file.stack.file) ? nullptr : layout_of(file.stack.file);
  rules::FileAndLayout in{file.stack, nullptr, layout == nullptr ? none_ : *layout, file.beside, false, traefiks};
  const bool has_more =
      layout != nullptr || (layout_of(file.stack.file) == nullptr && capacity::may_fit_nowhere(file.stack.services));
  if (!has_more || file.names.empty()) return pipeline::check_written_file(in, ask_, inputs_.today);

  StackFiles deployed{"", file.names};
  const auto is_base = [&](const stackfile::StackFile& other) {
    return adds_to(file.stack, other) && sources_.contains(other.file);
  };
  if (const auto base = std::ranges::find_if(file.beside, is_base); base != file.beside.end())
    deployed.files.insert(deployed.files.begin(), base->file);
  pipeline::Ask on_swarm = ask_;
  on_swarm.file_rules = pipeline::FileRules::none;
  pipeline::Assessed assessed = assess({deployed}, inputs, on_swarm);
  if (!assessed.report || !assessed.compose.empty()) return pipeline::check_written_file(in, ask_, inputs_.today);

  in.swarm_judged = pipeline::is_swarm_judged(assessed.report->facts);
  rules::Checked checked = pipeline::check_written_file(in, ask_, inputs_.today);
  for (text::Finding& finding : assessed.report->findings)
    if (std::ranges::count(file.names, finding.file) > 0) checked.findings.push_back(std::move(finding));
  std::ranges::move(assessed.allowed, std::back_inserter(checked.allowed));
  rules::drop_repeated(checked.findings, checked.allowed);
  rules::sort_findings(checked.findings);
  return checked;
}

std::vector<rules::Checked> StackJudge::check(const std::vector<LooseFile>& files) const {
  std::map<const stackfile::StackFile*, std::vector<const model::Service*>> traefiks;
  for (const LooseFile& file : files)
    if (!traefiks.contains(file.beside.data())) traefiks.emplace(file.beside.data(), rules::traefiks_in(file.beside));
  std::mutex mutex;
  model::InputFiles inputs = for_threads(inputs_, mutex);
  inputs.part_of_stack = true;
  std::vector<rules::Checked> checked(files.size());
  on_all_cores(files.size(),
               [&](std::size_t i) { checked[i] = check_one(files[i], &traefiks.at(files[i].beside.data()), inputs); });
  return checked;
}

std::string StackJudge::without_layout(std::vector<std::string> files) const {
  constexpr std::size_t kMostNamed = 10;
  if (specs_.size() < 2) return {};
  std::erase_if(files, [&](const std::string& file) { return layout_of(file) != nullptr; });
  if (files.empty()) return {};
  return fmt::format(
      "Judged without a layout, since their folder and those above have no single valid spec: {}. To judge a stack "
      "file "
      "on a layout, name it with one spec.",
      text::folded(files, kMostNamed));
}

}  // namespace planner::lint
