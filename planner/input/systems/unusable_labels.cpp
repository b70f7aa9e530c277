// swarmplan does not guess what an unusable label should have said. It guarantees nothing for the service instead,
// unless the label could only have made the verdict better.
#include "planner/input/systems/unusable_labels.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/catalogue/product.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/left_over_mark.hpp"
#include "planner/input/stackfile/recipe_copy.hpp"

namespace planner::systems {
namespace {

constexpr std::string_view kLabelKeys[] = {model::kUsesLabel,   model::kOptionalLabel, model::kDataLabel,
                                           model::kQuorumLabel, model::kNeedsLabel,    model::kProductLabel,
                                           model::kOnceLabel,   model::kScheduledLabel};
constexpr std::string_view kWrittenByProgram[] = {"swarmplan.files", "swarmplan.policy", stackfile::kLeftOverLabel,
                                                  stackfile::kRecipeLabel};
constexpr int kMostTypos = 2;

/// Holds the key and the value that the user probably intended.
struct MeantLabel {
  std::string_view key;  // The key is one of kLabelKeys, or empty if none is similar.
  std::string value;
  bool joined = false;  // The value is part of the name, as in the list item "swarmplan.data: node".
};

MeantLabel meant_by(const model::Pair& label) {
  const std::string name = text::lower_case(*label.name);
  const std::size_t end = std::min(name.find_first_of(": "), name.size());
  const std::size_t value = std::min(name.find_first_not_of(": \"'", end), name.size());
  const std::string key = name.substr(0, end);
  const std::string_view near = text::nearest(key, kLabelKeys);
  const bool joined = value < name.size();
  return {!near.empty() && text::edit_distance(near, key) <= kMostTypos ? near : std::string_view(),
          joined ? name.substr(value) : plain_text(label.value), joined};
}

std::string advice_on_product(const std::string& value) {
  std::vector<std::string_view> ids;
  for (const catalogue::Product& product : catalogue::products()) ids.push_back(product.id);
  const std::string_view meant = text::nearest(value, ids);
  return meant.empty() || text::edit_distance(meant, value) > kMostTypos
             ? "remove the label, or write a name from the page \"Products\" of the manual"
             : fmt::format("did you mean {}?", meant);
}

class LabelChecker {
 public:
  LabelChecker(const NamedService& named, bool in_quorum) : service_(*named.service), in_quorum_(in_quorum) {
    for (const model::Pair& label : service_.labels)
      if (is_for_swarmplan(label)) check_service_label(label);
    for (const model::Pair& label : named.container_labels)
      if (is_for_swarmplan(label)) check_container_label(label);
  }

  std::vector<UnusableLabel> take() { return std::move(found_); }

 private:
  void check_service_label(const model::Pair& label);
  void check_container_label(const model::Pair& label);
  void check_value(const model::Pair& label);
  bool may_make_worse(const MeantLabel& meant) const;

  const model::Pair* label_in_effect(std::string_view key) const {
    const auto found = std::ranges::find_if(service_.labels, [&](const model::Pair& each) { return each.name == key; });
    return found == service_.labels.end() ? nullptr : &*found;
  }

  /// `message` follows the prefix "services.NAME." in the finding.
  void add(const model::Pair& label, const std::string& message, std::string help, std::string uncertainty,
           text::Severity severity = text::Severity::error) {
    found_.push_back({{.severity = severity,
                       .message = fmt::format("services.{}.{}", service_.name, message),
                       .where = label.name.where,
                       .place = service_.name,
                       .help = std::move(help)},
                      std::move(uncertainty)});
  }

  const model::Service& service_;
  bool in_quorum_;
  std::vector<UnusableLabel> found_;
};

bool LabelChecker::may_make_worse(const MeantLabel& meant) const {
  if (label_in_effect(meant.key) != nullptr) return false;
  if (meant.key == model::kOnceLabel || meant.key == model::kScheduledLabel) return false;
  if (meant.key == model::kOptionalLabel) return meant.value != "true";
  if (meant.key == model::kDataLabel) return meant.value != "disposable" && meant.value != "all";
  if (meant.key == model::kProductLabel) return true;
  if (meant.key == model::kUsesLabel) return !service_.uses;
  return meant.key == model::kNeedsLabel || !in_quorum_;
}

void LabelChecker::check_service_label(const model::Pair& label) {
  if (std::ranges::count(kLabelKeys, *label.name) > 0) return check_value(label);
  const MeantLabel meant = meant_by(label);
  const std::string name = text::shortened(*label.name);
  const std::string message = fmt::format("deploy.labels: swarmplan has no label {}, and ignores it", name);
  if (meant.key.empty())
    return add(label, message, fmt::format("write one of {}", fmt::join(kLabelKeys, ", ")), "",
               text::Severity::warning);
  add(label, message,
      meant.joined ? fmt::format("in a list, write {}={}", meant.key, text::shortened(meant.value))
                   : fmt::format("write {}", meant.key),
      may_make_worse(meant) ? fmt::format("swarmplan does not know the label \"{}\"", name) : "");
}

void LabelChecker::check_container_label(const model::Pair& label) {
  const MeantLabel meant = meant_by(label);
  if (meant.key.empty()) return;
  const model::Pair* in_effect = label_in_effect(meant.key);
  if (in_effect != nullptr && plain_text(in_effect->value) == meant.value) return;
  add(label, fmt::format("labels: {} is a label of the containers here, and swarmplan ignores it", meant.key),
      "move it to deploy.labels, which are the labels of the service",
      may_make_worse(meant) ? fmt::format("the label {} is under labels, not under deploy.labels", meant.key) : "");
}

/// A value that is only known at deploy time is not a mistake, but it leaves the same uncertainty.
void LabelChecker::check_value(const model::Pair& label) {
  const std::string& key = *label.name;
  const std::string value = plain_text(label.value), shown = text::shortened(*label.value);
  const auto refuse = [&](std::string_view why, std::string help, bool is_uncertain) {
    add(label, fmt::format("deploy.labels.{} is \"{}\", {}", key, shown, why), std::move(help),
        is_uncertain ? fmt::format("the label {} is \"{}\", {}", key, shown, why) : "");
    if (label.value.how() == model::Given::at_deploy) found_.back().finding.message.clear();
  };
  if (key == model::kOptionalLabel && value != "true" && value != "false")
    refuse("so the service counts as required", "write \"true\" or \"false\"", false);
  if (key == model::kOnceLabel && label.value != "true" && label.value != "false")
    refuse("so the service is expected to keep running", "write \"true\" or \"false\"", false);
  // kept_data.cpp records the uncertainty for invalid values that are not empty.
  if (key == model::kDataLabel && std::ranges::count(model::kDataValues, value) == 0)
    refuse("which does not say where the data is", fmt::format("write one of {}", fmt::join(model::kDataValues, ", ")),
           value.empty());
  if (key == model::kProductLabel && catalogue::find_product(value) == nullptr)
    refuse("which is not a product that swarmplan knows", advice_on_product(value), true);
  if (key == model::kQuorumLabel && !is_quorum_name(*label.value)) {
    if (docker::is_service_name(*label.value))
      refuse("which is the name of another component of the application", "give the quorum another name", !in_quorum_);
    else
      refuse("which is not a name", "give the quorum a name of letters, digits, - and _", !in_quorum_);
  }
  if (key != model::kNeedsLabel) return;
  if (!is_member_count(*label.value))
    refuse("which is not a number of members", "write how many members must be up, or leave it out for a majority",
           !in_quorum_);
  else if (!in_quorum_ && label_in_effect(model::kQuorumLabel) == nullptr)
    refuse(fmt::format("which has no effect without {}", model::kQuorumLabel),
           fmt::format("give each member the label {}=NAME", model::kQuorumLabel), true);
}

}  // namespace

std::vector<UnusableLabel> unusable_labels(const NamedService& named, bool in_quorum) {
  return LabelChecker(named, in_quorum).take();
}

bool is_for_swarmplan(const model::Pair& label) {
  return text::lower_case(*label.name).starts_with("swarmplan.") &&
         std::ranges::count(kWrittenByProgram, *label.name) == 0;
}

bool is_quorum_name(std::string_view name) {
  return docker::is_service_name(name) && name != "swarm" && name != "entry" && name != "database" && name != "storage";
}

bool is_member_count(std::string_view value) {
  return number_in(value) > 0 && std::ranges::all_of(value, text::is_digit);
}

}  // namespace planner::systems
