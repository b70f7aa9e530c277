#include "planner/input/stackfile/mere_pin.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/fitting_recipe.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::stackfile {
namespace {

constexpr std::string_view kDataWords =
    " data volume volumes storage persistent persistence stateful db database pin pinned certs certificates ";
constexpr std::string_view kLaws = " compliance compliant pci gdpr hipaa ";

/// Returns the runs of letters in lower case: "db" and "data" for "DB1_data".
std::vector<std::string> words_in(std::string_view text) {
  std::string letters = text::lower_case(text);
  std::ranges::replace_if(
      letters, [](char each) { return each < 'a' || each > 'z'; }, ' ');
  std::vector<std::string> words = docker::split_template(letters, ' ');
  std::erase(words, "");
  return words;
}

bool restricts(const std::string& word) {
  constexpr std::string_view kPlaces =
      " region zone az group dc datacenter datacentre center centre country continent location site city geo rack "
      "provider cloud eu us ";
  constexpr std::string_view kRules =
      " env environment stage tier tenant prod production staging dev test secure "
      "security encrypted encryption dmz public private internal external ";
  constexpr std::string_view kHardware =
      " gpu cuda nvidia cpu ram memory highmem ssd nvme hdd fast disk usb device platform arch architecture os ";
  return text::is_listed(word, kPlaces) || text::is_listed(word, kRules) || text::is_listed(word, kLaws) ||
         text::is_listed(word, kHardware);
}

/// Returns the names of the service and of its volumes in lower case, without the name of their stack.
std::vector<std::string> own_names(const model::Service& service) {
  std::vector<std::string> names{text::lower_case(service.key())};
  for (const model::Mount& mount : service.volumes)
    if (mount.type == "volume") names.push_back(text::lower_case(*service.source_in_stack(mount)));
  return names;
}

/// Returns true if each word of the label is about the service or its data.
bool names_only_data(const model::Service& service, const std::string& label) {
  std::string names = catalogue::program_name(service);
  if (catalogue::database_served(service) == "PostgreSQL") names += " pg postgres postgresql";
  for (const std::string& name : own_names(service)) names += " " + name;
  const std::vector<std::string> own = words_in(names);
  return std::ranges::all_of(words_in(label), [&](std::string word) {
    if (text::is_listed(word, kDataWords)) return true;
    if (word.ends_with("data")) word.resize(word.size() - std::string_view("data").size());
    return !restricts(word) && std::ranges::count(own, word) > 0;
  });
}

}  // namespace

bool is_pin_label(std::string_view key) {
  return key.find('.') != std::string_view::npos && key.ends_with(kEndOfPinLabel);
}

bool restricts_nodes(std::string_view constraint) { return std::ranges::any_of(words_in(constraint), restricts); }

bool is_mere_pin(std::string_view constraint, const model::Service& service, std::span<const model::Service> others) {
  constexpr std::string_view kLabels = "node.labels.";
  const std::string plain = docker::with_variables_as(constraint, "variable");
  const std::optional<docker::Constraint> asked = docker::parse_constraint(plain);
  if (!asked || !asked->equal || !picks_nodes(plain)) return false;
  const std::string key = text::lower_case(asked->key);
  if (text::is_listed(key, " node.hostname node.id node.labels.hostname ")) return true;
  if (key == "node.labels.name") return !restricts_nodes(asked->value);
  const bool may_have_data = !service.volumes.empty() || recipe_for(service) != nullptr;
  if (!key.starts_with(kLabels) || !may_have_data || !text::is_listed(text::lower_case(asked->value), " true yes 1 "))
    return false;

  // The name of a stack may come first, and may have a word such as prod.
  const std::string label = key.substr(kLabels.size()), last = label.substr(label.rfind('.') + 1);
  const std::vector<std::string> names = own_names(service);
  const auto is_named = [&](const model::Service& each) {
    return last == own_names(each).front() + std::string(kEndOfPinLabel);
  };
  if (is_named(service)) return true;
  if (std::ranges::any_of(words_in(label), [](const auto& word) { return text::is_listed(word, kLaws); })) return false;
  if (last != label && std::ranges::count(names.begin() + 1, names.end(), last) > 0) return true;
  if (!is_pin_label(label)) return names_only_data(service, label);
  return names_only_data(service, last) || std::ranges::any_of(others, is_named);
}

}  // namespace planner::stackfile
