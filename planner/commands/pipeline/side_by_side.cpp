#include "planner/commands/pipeline/side_by_side.hpp"

#include "planner/base/text/path.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::pipeline {

stackfile::StackFile seen_from_outside(const stackfile::StackFile& file, const std::string& stack,
                                       const std::string& shown) {
  stackfile::StackFile seen{.file = shown, .services = file.services, .root = file.root};
  seen.folder_of_paths = text::folder_of(file.file);
  if (stack.empty()) return seen;
  for (model::Service& service : seen.services) {
    service.name = stackfile::deployed_name(stack, service.name);
    service.stack = stack;
  }
  return seen;
}

SideBySide::SideBySide(std::vector<stackfile::StackFile> all)
    : all_(std::move(all)), traefiks_(rules::traefiks_in(all_)) {}

void SideBySide::with(std::size_t index, stackfile::StackFile& own,
                      const std::function<void(const stackfile::StackFile&, const Neighbours&)>& check) {
  Neighbours neighbours{all_, traefiks_};
  for (const model::Service& service : all_[index].services) std::erase(neighbours.traefiks, &service);
  std::swap(all_[index], own);
  for (const model::Service* traefik : rules::traefiks_in({&all_[index], 1})) neighbours.traefiks.push_back(traefik);
  check(all_[index], neighbours);
  std::swap(all_[index], own);
}

}  // namespace planner::pipeline
