// Computes the properties that follow from the fields of a service.
#include "planner/base/model/service.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <string_view>

namespace planner::model {
namespace {

constexpr std::string_view kNodeLabel = "node.labels.";

const Text& missing_text() {
  static const Text kMissing;
  return kMissing;
}

Text without_stack(const Text& name, const Service& service) {
  const std::string& stack = service.stack;
  if (stack.empty() || !name->starts_with(stack + "_")) return name;
  return {name->substr(stack.size() + 1), name.where};
}

}  // namespace

bool PortMapping::has_variable() const {
  return target.has_variable() || published.has_variable() || protocol.has_variable() || mode.has_variable();
}

std::int64_t Resources::nano_cpus() const {
  constexpr double kMostCpus = 9e9;  // This many CPUs still fit in 64 bits as nano-CPUs.
  return std::llround(std::min(cpus.value_or(0), kMostCpus) * 1e9);
}

std::vector<std::pair<std::string, std::int64_t>> Resources::generic_amounts() const {
  std::vector<std::pair<std::string, std::int64_t>> amounts;
  for (const auto& [kind, amount] : generic)
    if (kind && !kind->empty() && amount) amounts.emplace_back(*kind, *amount);
  return amounts;
}

bool Resources::has_variable() const {
  return cpus.has_variable() || memory.has_variable() || pids.has_variable() ||
         std::ranges::any_of(generic, [](const GenericResource& each) {
           return each.kind.has_variable() || each.amount.has_variable();
         });
}

int Service::count() const { return bounded(replicas.value_or(1)); }

std::vector<std::string> Service::spread() const {
  std::vector<std::string> keys;
  for (const Text& preference : preferences)
    if (preference->starts_with(kNodeLabel)) keys.push_back(preference->substr(kNodeLabel.size()));
  return keys;
}

std::string_view Service::label(std::string_view key) const {
  const auto found = std::find_if(labels.rbegin(), labels.rend(), [&](const Pair& each) { return each.name == key; });
  return found == labels.rend() ? std::string_view() : *found->value;
}

std::string Service::key() const { return *without_stack(name, *this); }

std::string Service::declared_key() const { return *without_stack(declared_name(), *this); }

Text Service::source_in_stack(const Mount& mount) const {
  return mount.source_before_join.is_given() ? mount.source_before_join : without_stack(mount.source, *this);
}

Text Service::source_in_stack(const FileGrant& grant) const {
  return grant.source_before_join.is_given() ? grant.source_before_join : without_stack(grant.source, *this);
}

const Resources& Service::reserved() const {
  static const Resources kNothing;
  return reserve ? *reserve : kNothing;
}

const Text& Service::restart_condition() const { return restart ? restart->condition : missing_text(); }

const Text& Service::update_order() const { return update ? update->order : missing_text(); }

bool is_run_once(const Service& service) { return service.is_job() || service.label(kOnceLabel) == "true"; }

bool is_scheduled(const Service& service) {
  return service.mode == "replicated" &&
         (service.label("swarm.cronjob.enable") == "true" || service.label(kScheduledLabel) == "true");
}

std::string mode_of(bool global, bool job) {
  return std::string(global ? "global" : "replicated") + (job ? "-job" : "");
}

Text spread_over(const std::string& label, text::SourceRange where) { return {std::string(kNodeLabel) + label, where}; }

int bounded(std::int64_t number) {
  return static_cast<int>(std::min<std::int64_t>(number, std::numeric_limits<int>::max()));
}

std::vector<std::string> values_of(const std::vector<Text>& texts) {
  std::vector<std::string> values;
  values.reserve(texts.size());
  for (const Text& text : texts) values.push_back(*text);
  return values;
}

}  // namespace planner::model
