#include "planner/analysis/drift/setting_differences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <span>

#include "planner/analysis/drift/setting_comparison.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/service_tree.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::drift {
namespace {

std::string words_or(const Texts& words, std::string_view none) {
  std::string line;
  for (const std::string& word : docker::masked_arguments(words))
    line += (line.empty() ? "" : " ") + text::shell_word(word);
  return words.empty() ? std::string(none) : line;
}

/// A snapshot masks passwords, which then cannot be compared.
bool has_same_words(Comparison& in, const Texts& planned, const Texts& live) {
  return std::ranges::equal(planned, live, [&](const auto& one, const auto& other) { return in.matches(one, other); });
}

/// Returns nullopt if the plan says nothing of them, or if one has a variable.
std::optional<Texts> planned_words(Comparison& in, const std::vector<model::Text>& words) {
  if (!std::ranges::all_of(words, [&](const model::Text& word) { return in.known(word).has_value(); })) return {};
  return words.empty() && !in.from_compose ? std::nullopt : std::optional(model::values_of(words));
}

void compare_words(Comparison& in, const char* what, std::vector<model::Text> model::Service::*words) {
  const std::optional<Texts> planned = planned_words(in, in.planned.*words);
  const Texts live = model::values_of(in.service.*words);
  if (!planned && !live.empty()) in.leave_out(what);
  if (!planned || has_same_words(in, *planned, live)) return;
  constexpr std::string_view none = "that of the image";
  in.add(what, words_or(*planned, none), words_or(live, none));
}

/// An amount that the spec does not state is none, or left alone.
void compare_resources(Comparison& in, const char* what, const model::Resources& wanted, bool all,
                       const model::Resources& live) {
  if (wanted.has_variable()) return;
  Texts before, after;
  const auto compare = [&](const char* name, bool stated, std::int64_t plan, std::int64_t now, auto in_words) {
    if ((!stated && !all) || plan == now) return;
    before.push_back(fmt::format("{} {}", name, now == 0 ? "none" : in_words(now)));
    after.push_back(fmt::format("{} {}", name, plan == 0 ? "none" : in_words(plan)));
  };
  compare("cpu", wanted.cpus.is_given(), wanted.nano_cpus(), live.nano_cpus(),
          [](std::int64_t nano) { return stackfile::cpus_text(static_cast<double>(nano) / 1e9); });
  compare("memory", wanted.memory.is_given(), *wanted.memory, *live.memory,
          [](std::int64_t bytes) { return bytes == 0 ? "0" : stackfile::size_text(bytes); });
  if (std::string_view(what) == "limits")
    compare("pids", wanted.pids.is_given(), *wanted.pids, *live.pids,
            [](std::int64_t count) { return std::to_string(count); });
  std::map<std::string, std::array<std::int64_t, 2>> kinds;  // planned, live
  for (const auto& [kind, amount] : wanted.generic_amounts()) kinds[kind][0] += amount;
  for (const auto& [kind, amount] : live.generic_amounts()) kinds[kind][1] += amount;
  for (const auto& [kind, amounts] : kinds) {
    if (amounts[0] == amounts[1]) continue;
    before.push_back(fmt::format("{} {}", kind, amounts[1]));
    after.push_back(fmt::format("{} {}", kind, amounts[0]));
  }
  if (before.empty()) return;
  if (!wanted.cpus && !wanted.memory && !wanted.pids && wanted.generic.empty()) in.leave_out(what);
  in.add(what, fmt::format("{}", fmt::join(after, ", ")), fmt::format("{}", fmt::join(before, ", ")));
}

/// A part that the plan leaves out may be as Swarm has it or as the stack of swarmplan does.
void compare_policy(Comparison& in, const char* what, std::span<const UsualPart> usual, const PolicyParts& planned,
                    const PolicyParts& live, const PolicyParts& in_stack = {}) {
  Texts before, after;
  for (const auto& [name, value] : usual) {
    const auto running = live.find(name);
    const auto deployed = in_stack.find(name);
    const auto written = planned.find(name);
    const bool is_written = written != planned.end();
    if (is_written && !in.known(written->second)) continue;  // known at the deploy only
    const std::string now(running == live.end() ? value : *running->second);
    const std::string wanted(is_written ? *written->second : deployed != in_stack.end() ? *deployed->second : value);
    if (is_same_value(now, wanted) || (!is_written && is_same_value(now, value))) continue;
    if (!is_written && !in.from_compose) {
      in.leave_out(what);
      continue;
    }
    before.push_back(fmt::format("{} {}", name, now));
    after.push_back(fmt::format("{} {}", name, wanted));
  }
  if (!before.empty())
    in.add(what, fmt::format("{}", fmt::join(after, ", ")), fmt::format("{}", fmt::join(before, ", ")));
}

void compare_check(Comparison& in) {
  const model::Healthcheck planned = in.planned.healthcheck.value_or(model::Healthcheck{}),
                           live = in.service.healthcheck.value_or(model::Healthcheck{});
  const std::optional<Texts> test = planned_words(in, planned.test);
  const Texts live_test = model::values_of(live.test);
  if (!test && !live_test.empty()) in.leave_out("health check");
  if (test && !has_same_words(in, *test, live_test)) {
    constexpr std::string_view none = "that of the image";
    in.add("test of the health check", words_or(*test, none), words_or(live_test, none));
    if (test == Texts{"NONE"}) return;  // The other parts do not matter then.
  }
  compare_policy(in, "health check", usual_check, parts_of(planned), parts_of(live));
}

struct Logging {
  model::Text driver;  // missing: that of the engine
  std::map<std::string, model::Text> options;
};

Logging logging_of(const model::Service& service) {
  const yaml::YamlValue* logging = service.other_keys.get("logging");
  if (logging == nullptr) return {};
  Logging result{docker::read_text(logging->get("driver")), {}};
  for (const auto& [name, value] : stackfile::read_pairs(logging->get("options"))) result.options[*name] = value;
  return result;
}

/// A snapshot may have the names of options alone.
void compare_logging(Comparison& in) {
  const Logging planned = logging_of(in.planned), live = logging_of(in.service);
  for (const auto& [key, value] : planned.options) in.known(value);
  if (!in.known(planned.driver) || !in.from_compose) {
    if (!live.driver->empty()) in.leave_out("logging");
    return;
  }
  const bool same_options =
      planned.options.size() == live.options.size() && std::ranges::all_of(live.options, [&](const auto& option) {
        const auto found = planned.options.find(option.first);
        return found != planned.options.end() &&
               (option.second->empty() || found->second.has_variable() || found->second == *option.second);
      });
  if (planned.driver == *live.driver && same_options) return;
  Texts after{*planned.driver}, before{*live.driver};
  for (const auto& [key, value] : planned.options)
    after.push_back(key + "=" + (in.known(value) ? docker::masked_value(key, *value) : "set at the deploy"));
  for (const auto& [key, value] : live.options)
    before.push_back(value->empty() ? key : key + "=" + docker::masked_value(key, *value));
  const auto in_words = [](Texts texts) {
    std::erase(texts, "");
    return texts.empty() ? std::string("that of the engine") : fmt::format("{}", fmt::join(texts, " "));
  };
  in.add("logging", in_words(after), in_words(before));
}

/// "net_admin" → "CAP_NET_ADMIN", as the client sends it.
std::string capability(const std::string& name) {
  const std::string upper = text::upper(name);
  return upper == "ALL" || upper.starts_with("CAP_") ? upper : "CAP_" + upper;
}

/// A number, or a soft and a hard one: "5:5".
std::string ulimit_words(const yaml::YamlValue& limit) {
  const auto part = [&](std::string_view key) {
    const yaml::YamlValue* value = limit.get(key);
    return docker::docker_text(value == nullptr ? limit : *value);
  };
  return part("soft") + ":" + part("hard");
}

/// The entries of a plain setting as Swarm prints them, in the syntax of a stack file.
Texts entries_of(const model::Service& service, std::string_view key, bool is_flag) {
  if (key == "stop_grace_period") return {docker::written_text(service.stop_grace_period)};
  if (key == "endpoint_mode") return {docker::written_text(service.endpoint_mode)};
  const yaml::YamlValue* value = service.other_keys.get(key);
  if (value == nullptr) return {};
  if (const model::Value<bool> flag = is_flag ? docker::read_flag(value) : model::Value<bool>(); flag.is_given())
    return {flag.has_variable() ? flag.written : *flag ? "true" : ""};
  Texts texts;
  if (value->is_scalar()) texts.push_back(docker::docker_text(*value));
  for (const yaml::YamlValue& item : value->items) {
    const std::size_t middle = key == "extra_hosts" ? item.text.find_first_of(":=") : std::string::npos;
    texts.push_back(middle != std::string::npos ? item.text.substr(middle + 1) + " " + item.text.substr(0, middle)
                    : key.starts_with("cap_")   ? capability(item.text)
                                                : item.text);
  }
  for (const yaml::YamlField& entry : value->entries)
    texts.push_back(entry.key + "=" +
                    (key == "ulimits" ? ulimit_words(entry.value) : docker::docker_text(entry.value)));
  return texts;
}

/// The sorted entries, or `usual` if there are none. Returns nullopt if one has a variable.
std::optional<std::string> setting_words(Comparison& in, const Texts& entries, std::string_view usual) {
  Texts texts;
  for (const std::string& entry : entries) {
    const std::optional<std::string> text = in.known(docker::read_text(entry));
    if (!text) return std::nullopt;
    if (!text->empty()) texts.push_back(*text);
  }
  std::ranges::sort(texts);
  return texts.empty() ? std::string(usual) : fmt::format("{}", fmt::join(texts, ", "));
}

void compare_others(Comparison& in) {
  struct Other {
    const char* key;
    const char* usual = "";
  };
  constexpr Other others[] = {{"hostname"},
                              {"user"},
                              {"working_dir"},
                              {"stop_signal"},
                              {"stop_grace_period", "10s"},
                              {"endpoint_mode", "vip"},
                              {"init", "false"},
                              {"read_only", "false"},
                              {"tty", "false"},
                              {"stdin_open", "false"},
                              {"cap_add"},
                              {"cap_drop"},
                              {"dns"},
                              {"dns_search"},
                              {"extra_hosts"},
                              {"sysctls"},
                              {"ulimits"}};
  for (const auto& [key, usual] : others) {
    const bool flag = std::string_view(usual) == "false";
    const Texts written = entries_of(in.planned, key, flag);
    const std::optional<std::string> planned = setting_words(in, written, usual);
    if (!planned) continue;
    const std::string& wanted = *planned;
    const std::string now = setting_words(in, entries_of(in.service, key, flag), usual).value_or("");
    if (is_same_value(now, wanted)) continue;
    if (!in.from_compose && (written.empty() || written.front().empty())) {
      in.leave_out("other settings");
      continue;
    }
    in.add(key, wanted.empty() ? std::nullopt : std::optional(wanted), now.empty() ? std::nullopt : std::optional(now));
  }
}

void compare_policies(Comparison& in) {
  const model::Service &planned = in.planned, &live = in.service;
  if (model::is_run_once(planned)) return;  // Each run is a new service, so the policies of the last one do not matter.
  const auto parts = []<class Policy>(const std::optional<Policy>& policy) {
    return policy ? parts_of(*policy) : PolicyParts();
  };
  compare_policy(in, "restart policy", usual_restart, parts(planned.restart), parts(live.restart));
  if (live.is_job()) return;
  compare_policy(in, "update policy", usual_update, parts(planned.update), parts(live.update),
                 planned.as_written ? PolicyParts() : parts_of(stackfile::update_policy(planned)));
  compare_policy(in, "rollback policy", usual_update, parts(planned.rollback), parts(live.rollback),
                 planned.as_written ? PolicyParts() : parts_of(stackfile::rollback_policy(planned)));
}

void compare_limits(Comparison& in) {
  const model::Resources live = in.service.limit.value_or(model::Resources{});
  if (!in.planned.limit && (live.cpus || live.memory || live.pids)) in.leave_out("limits");
  compare_resources(in, "limits", in.planned.limit.value_or(model::Resources{}), in.from_compose, live);
}

}  // namespace

std::optional<std::string> Comparison::known(const model::Text& text) {
  found.has_variables = found.has_variables || text.has_variable();
  return text.has_variable() ? std::nullopt : std::optional(*text);
}

bool Comparison::matches(std::string_view plan, std::string_view live) {
  found.passwords_missing = found.passwords_missing || live.find(docker::kMask) != std::string_view::npos;
  return docker::matches_masked(live, plan);
}

void Comparison::add(std::string what, std::optional<std::string> plan, std::optional<std::string> live) {
  found.differences.push_back({std::move(what), std::move(plan), std::move(live)});
}

void Comparison::leave_out(const char* part) {
  if (!from_compose && std::ranges::find(found.unstated, part) == found.unstated.end())
    found.unstated.emplace_back(part);
}

ComparedSettings compare_settings(const stackfile::Stack& stack, const model::Service& planned, bool from_compose,
                                  const live::DumpedService& service, const live::Dump& dump) {
  Comparison in{stack, planned, stackfile::as_deployed(stack, planned), from_compose, service, dump};
  compare_words(in, "entrypoint", &model::Service::entrypoint);
  compare_words(in, "command", &model::Service::command);
  compare_environment(in);
  compare_ports(in);
  compare_mounts(in);
  compare_networks(in);
  compare_secrets_and_configs(in);
  compare_labels(in);
  compare_limits(in);
  compare_resources(in, "reservations", planned.reserved(), true, service.reserved());
  compare_check(in);
  compare_policies(in);
  compare_logging(in);
  compare_others(in);
  return std::move(in.found);
}

}  // namespace planner::drift
