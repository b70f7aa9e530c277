#include "planner/commands/init/running_names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/stackfile/read_stack.hpp"

namespace planner::init {
namespace {

using ServiceKeys = std::set<std::string>;

std::size_t count_common(const ServiceKeys& one, const ServiceKeys& other) {
  return static_cast<std::size_t>(std::ranges::count_if(one, [&](const auto& key) { return other.contains(key); }));
}

/// Returns the running stacks that fit equally well. One fits if it has more than half of the services.
std::vector<std::string> fitting_stacks(const ServiceKeys& own, const lint::ServicesByStack& running) {
  std::vector<std::string> names;
  double best = 0;
  for (const auto& [name, services] : running) {
    const std::size_t common = count_common(own, services);
    if (common * 2 <= own.size()) continue;
    const double share = static_cast<double>(common) / static_cast<double>(own.size() + services.size() - common);
    if (share > best) names.clear();
    if (share >= best) names.push_back(name);
    best = std::max(best, share);
  }
  return names;
}

/// Maps the key of a service to the name of its image, without the registry and the tag.
using Images = std::map<std::string, std::string>;

Images images_in(const lint::StackFiles& stack, const model::FileLookup& read) {
  Images images;
  for (const std::string& path : stack.files)
    if (const auto file = stackfile::read_stack_file(read(path).text.value_or(""), path).stack)
      for (const model::Service& service : file->services)
        if (service.image.is_given()) images[service.name] = catalogue::image_word(service);
  return images;
}

class Renamer {
 public:
  Renamer(const live::Swarm& dump, const lint::ServicesByStack& running, const lint::FoundStacks& found)
      : running_(running), found_(found) {
    for (const live::RunningService& service : dump.services)
      running_images_[service.name] = catalogue::image_word(service);
    for (const lint::StackFiles& stack : found.stacks)
      if (running.contains(stack.stack) && count_common(found.services.at(stack.stack), running.at(stack.stack)) > 0)
        confirmed_.insert(stack.stack);
  }

  void add(const lint::StackFiles& stack, const Images& images) {
    const ServiceKeys& services = found_.services.at(stack.stack);
    const std::string running_name = name_in_swarm(stack, services, images);
    std::string name = running_name.empty() ? stack.stack : running_name;
    // A guess must not take the name of another stack, which a deploy would then change.
    while (running_name.empty() && (running_.contains(name) || renamed.services.contains(name))) name += "-new";
    const auto line = found_.named_by.find(stack.stack);
    if (line != found_.named_by.end() && !running_name.empty() && name != stack.stack)
      doubts.push_back(fmt::format("{} deploys {} as {}, but these services run as {}. The spec has the running name.",
                                   line->second, stack.files.front(), stack.stack, name));
    if (running_name.empty())
      doubts.push_back(fmt::format("No running stack is known to have the services of {}, so the name {} is a guess.",
                                   stack.files.front(), name));
    else
      renamed.named_by[name] = kNamedBySwarm;
    if (found_.deployed_by.contains(stack.stack)) renamed.deployed_by.emplace(name, found_.deployed_by.at(stack.stack));
    if (const auto variable = found_.name_variables.find(stack.stack); variable != found_.name_variables.end())
      renamed.name_variables.emplace(name, variable->second);
    renamed.services[name].insert(services.begin(), services.end());
    std::ranges::copy(stack.files, std::back_inserter(files[name]));
  }

  lint::FoundStacks renamed;
  std::map<std::string, std::vector<std::string>> files;
  std::vector<std::string> doubts;

 private:
  /// Unrelated applications often have the same keys, such as web and db, and the same image for their database.
  bool has_other_images(const std::string& stack, const Images& images) const {
    int same = 0, other = 0;
    for (const auto& [key, image] : images)
      if (const auto runs = running_images_.find(fmt::format("{}_{}", stack, key));
          runs != running_images_.end() && !image.empty() && image.find('$') == std::string::npos)
        ++(runs->second == image ? same : other);
    return other > 0 && other >= same;
  }

  std::string name_in_swarm(const lint::StackFiles& stack, const ServiceKeys& services, const Images& images) {
    if (confirmed_.contains(stack.stack)) return stack.stack;
    std::vector<std::string> names = fitting_stacks(services, running_);
    std::erase_if(names, [&](const std::string& name) {
      const lint::ServicesByStack& owners = confirmed_.contains(name) ? found_.services : renamed.services;
      return has_other_images(name, images) || (owners.contains(name) && count_common(services, owners.at(name)) > 0);
    });
    if (names.size() > 1)
      doubts.push_back(fmt::format("The stacks {} have the services of {}. Write the name of the one that you mean.",
                                   text::enumerate(names), stack.files.front()));
    return names.size() == 1 ? names.front() : "";
  }

  const lint::ServicesByStack& running_;
  const lint::FoundStacks& found_;
  Images running_images_;            // Its keys are whole names, such as shop_web.
  std::set<std::string> confirmed_;  // These found stacks already have their running names.
};

}  // namespace

lint::ServicesByStack running_stacks(const live::Swarm& dump) {
  lint::ServicesByStack stacks;
  for (const live::RunningService& service : dump.services)
    if (layout::is_cluster_name(service.stack) && service.name.starts_with(service.stack + "_"))
      stacks[service.stack].insert(service.name.substr(service.stack.size() + 1));
  return stacks;
}

std::map<std::string, std::string> nodes_of_services(const live::Swarm& dump, const std::string& stack) {
  std::map<std::string, std::string> nodes;
  for (const live::RunningService& service : dump.services)
    for (const live::Task& task : service.tasks)
      if (const live::Node* node = task.is_running() && service.stack == stack ? dump.find_node(task.node) : nullptr)
        nodes.emplace(service.key(), node->hostname);
  return nodes;
}

std::vector<std::string> take_running_names(const live::Swarm& dump, const model::FileLookup& read,
                                            lint::FoundStacks& found) {
  const lint::ServicesByStack running = running_stacks(dump);
  Renamer renamer(dump, running, found);
  for (const lint::StackFiles& stack : found.stacks) renamer.add(stack, images_in(stack, read));
  for (auto& [name, files] : renamer.files) renamer.renamed.stacks.push_back({name, std::move(files)});
  std::vector<std::string> unlisted;
  for (const auto& [name, services] : running)
    if (!renamer.files.contains(name)) unlisted.push_back(name);
  if (!unlisted.empty())
    renamer.doubts.push_back(fmt::format("The spec has no file for these running stacks, and so leaves them alone: {}.",
                                         text::enumerate(unlisted)));
  found.stacks = std::move(renamer.renamed.stacks);
  found.services = std::move(renamer.renamed.services);
  found.deployed_by = std::move(renamer.renamed.deployed_by);
  found.named_by = std::move(renamer.renamed.named_by);
  found.name_variables = std::move(renamer.renamed.name_variables);
  return std::move(renamer.doubts);
}

}  // namespace planner::init
