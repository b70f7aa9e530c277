#include "planner/commands/lint/stack_candidates.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/input/stackfile/moved_service.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::lint {
namespace {

using stackfile::name_has_word;

constexpr const char* kJobs = "jobs that run once";
constexpr std::string_view kTrialWords =
    " archive archived bak demo deprecated e2e example examples fixtures k8s kubernetes old sample samples test tests ";

/// A script deploys a file such as docker-compose.import.yml into another stack for a moment.
bool is_extra_job(const std::string& path, const stackfile::StackFile& file) {
  const auto runs_once = [](const model::Service& each) {
    return each.image.is_given() && each.restart_condition() == "none";
  };
  return stackfile::stem_of(path).find('.') != std::string::npos && std::ranges::all_of(file.services, runs_once);
}

/// `file` is null if the text is not YAML. Such a stack is listed, so that its error is seen.
StackCandidate candidate_of(const std::string& path, const std::string& text, const stackfile::StackFile* file) {
  StackCandidate candidate{path, stackfile::subject_of(path)};
  if (file == nullptr) return candidate;
  candidate.for_swarm = recognize_services(*file).kind == FoundKind::stack;
  candidate.definitions.add(*file);
  const yaml::YamlValue* version = file->root.get("version");
  candidate.fits_swarm = version == nullptr || version->text.starts_with("3");
  for (const yaml::YamlField& service : stackfile::written_services(*file)) {
    candidate.services.insert(service.key);
    const auto has = [&](std::string_view key) { return service.value.get(key) != nullptr; };
    if (!has("image")) candidate.without_image.insert(service.key);
    if (has("restart")) candidate.has_restart = true;
    for (const std::string_view key : {"build", "container_name", "extends", "network_mode", "privileged", "profiles"})
      if (has(key) && !has("deploy")) candidate.fits_swarm = false;
  }
  for (const model::Service& service : file->services)
    for (const model::PortMapping& port : service.ports)
      if (port.published && !port.is_assumed() && (!port.is_host() || service.is_global()))
        candidate.ports.emplace(*port.published, *port.protocol);
  const model::GivenStack given{path, text};
  for (const stackfile::MovedService& moved : stackfile::services_moved_from({&given, 1}))
    candidate.recipes.push_back(moved.file);
  return candidate;
}

bool is_variant_of(const StackCandidate& file, const StackCandidate& base) {
  if (file.subject == base.subject) return file.shares_service(base) || !file.is_whole();
  return file.shares_service(base) && (file.extends_name_of(base) || (!file.is_whole() && base.subject.empty()));
}

}  // namespace

bool have_common_service(const std::set<std::string>& one, const std::set<std::string>& other) {
  return std::ranges::any_of(one, [&](const std::string& name) { return other.contains(name); });
}

std::vector<std::string> paths_of(const Variants& files) {
  std::vector<std::string> paths;
  for (const StackCandidate* file : files) paths.push_back(file->path);
  for (const StackCandidate* file : files)
    for (const std::string& recipe : file->recipes)
      if (std::ranges::count(paths, recipe) == 0) paths.push_back(recipe);
  return paths;
}

bool has_port_among(const Variants& files, const PublishedPorts& taken) {
  return std::ranges::any_of(files, [&](const StackCandidate* file) {
    return std::ranges::any_of(file->ports, [&](const auto& port) { return taken.contains(port); });
  });
}

bool is_in_examples(const std::string& path) {
  for (std::string folder = text::folder_of(path); !folder.empty(); folder = text::folder_of(folder)) {
    folder.pop_back();
    const std::vector<std::string> words = stackfile::words_of_name(folder.substr(folder.rfind('/') + 1));
    if (words.size() == 1 && text::is_listed(words.front(), kTrialWords)) return true;
  }
  return false;
}

bool is_named_for_trials(const std::string& path) {
  const bool has_word = name_has_word(path, stackfile::kOtherEnvironments) || name_has_word(path, " bak old ") ||
                        text::lower_case(stackfile::stem_of(path)).find(" copy") != std::string::npos;
  return has_word && stackfile::words_of_name(stackfile::stem_of(path)).size() > 1;
}

StackCandidate read_candidate(const std::string& path, const std::string& text) {
  const std::optional<stackfile::StackFile> file = stackfile::read_stack_file(text, path).stack;
  return candidate_of(path, text, file ? &*file : nullptr);
}

std::vector<StackCandidate> read_candidates(const text::Sources& sources, const IncompleteFiles& incomplete,
                                            FoundStacks& found) {
  std::vector<StackCandidate> candidates;
  for (const auto& [path, text] : sources) {
    if (text.find("services") == std::string::npos) continue;
    const bool is_template = has_template_syntax(text);
    const std::optional<stackfile::StackFile> file = stackfile::read_stack_file(text, path).stack;
    if (file && !is_template ? file->services.empty() || recognize_services(*file).kind == FoundKind::other
                             : text.find("services:") == std::string::npos || !is_meant_for_docker(path, text))
      continue;
    if (is_in_examples(path) || is_named_for_trials(path))
      found.skipped[kTrials].push_back(path);
    else if (is_template || !incomplete.why_template(path, file ? &*file : nullptr).empty())
      found.skipped[kTemplates].push_back(path);
    else if (file && is_extra_job(path, *file))
      found.skipped[kJobs].push_back(path);
    else
      candidates.push_back(candidate_of(path, text, file ? &*file : nullptr));
  }

  std::set<std::string> recipes;
  for (const StackCandidate& each : candidates) recipes.insert(each.recipes.begin(), each.recipes.end());
  std::erase_if(candidates, [&](const StackCandidate& each) { return recipes.contains(each.path); });
  return candidates;
}

std::vector<Variants> group_variants(std::vector<StackCandidate>& candidates) {
  std::ranges::stable_sort(candidates, {}, [](const StackCandidate& each) {
    return std::tuple(text::folder_of(each.path), !each.is_whole(), each.path.size());
  });
  std::vector<Variants> groups;
  std::size_t first_of_folder = 0;
  for (const StackCandidate& file : candidates) {
    if (!groups.empty() && text::folder_of(groups.back().front()->path) != text::folder_of(file.path))
      first_of_folder = groups.size();
    const std::span<Variants> near = std::span(groups).subspan(first_of_folder);
    const auto group =
        std::ranges::find_if(near, [&](const Variants& each) { return is_variant_of(file, *each.front()); });
    (group == near.end() ? groups.emplace_back() : *group).push_back(&file);
  }
  return groups;
}

Variants deployed_of(const Variants& group) {
  const StackCandidate* base = group.front();
  Variants others;
  for (const StackCandidate* file : std::span(group).subspan(1)) {
    const bool is_only_addition = group.size() == 2 && !file->is_whole() && !name_has_word(file->path, " local ");
    if (file->for_swarm && (file->subject == base->subject || is_only_addition)) others.push_back(file);
  }
  if (others.empty() || (others.size() > 1 && base->for_swarm)) return {base};

  const StackCandidate* other = others.front();
  if (other->is_whole() && !other->extends_name_of(*base)) return {base->for_swarm ? base : other};
  if (other->is_whole() && std::ranges::includes(other->services, base->services)) return {other};
  const bool adds = others.size() == 1 && std::ranges::includes(base->services, other->without_image);
  return adds ? Variants{base, other} : Variants{base};
}

}  // namespace planner::lint
