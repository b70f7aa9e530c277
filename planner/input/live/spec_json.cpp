// The defaults are those of github.com/moby/moby daemon/cluster/convert and of github.com/moby/swarmkit api/defaults.
#include "planner/input/live/spec_json.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::live {
namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr int kDeepestAnswer = 32;

const Spec& absent() {
  static const Spec kAbsentValue;
  return kAbsentValue;
}

void set_default(Spec& spec, const std::string& keys, Spec value) {
  if (const Spec& given = at(spec, keys); given.is_null() || given == "") set_at(spec, keys, std::move(value));
}

/// The engine reads these words in any case, and stores them in lower case.
void set_word(Spec& spec, const std::string& keys, const char* fallback) {
  const std::string word = text::lower_case(text_at(spec, keys));
  set_at(spec, keys, word.empty() ? fallback : word);
}

template <class Change>
void change_items(Spec& spec, std::string_view keys, const Change& change) {
  Spec items = list_at(spec, keys);
  for (Spec& item : items) change(item);
  set_at(spec, keys, std::move(items));
}

void sort_items(Spec& spec, std::string_view keys) {
  Spec items = list_at(spec, keys);
  std::sort(items.begin(), items.end());
  set_at(spec, keys, std::move(items));
}

void settle_mode(Spec& spec) {
  const Spec& mode = at(spec, "Mode");
  const std::string kind = mode.is_object() && mode.size() == 1 ? mode.begin().key() : "Replicated";
  spec["Kind"] = kind;
  if (kind == "Replicated") set_default(spec, "Mode/Replicated/Replicas", 1);
  if (kind != "ReplicatedJob") return;
  set_default(spec, "Mode/ReplicatedJob/MaxConcurrent", 1);
  set_default(spec, "Mode/ReplicatedJob/TotalCompletions", at(spec, "Mode/ReplicatedJob/MaxConcurrent"));
}

void settle_policies(Spec& spec) {
  for (const std::string policy : {"UpdateConfig", "RollbackConfig"}) {
    set_default(spec, policy, {{"Parallelism", 1}});
    set_default(spec, policy + "/FailureAction", "pause");
    set_default(spec, policy + "/Order", "stop-first");
    if (number_at(spec, policy + "/Monitor") == 0) set_at(spec, policy + "/Monitor", 5 * kSecond);
  }
  set_default(spec, "TaskTemplate/RestartPolicy/Condition", "any");
  set_default(spec, "TaskTemplate/RestartPolicy/Delay", 5 * kSecond);
}

void settle_connections(Spec& spec, const NetworkNames& networks) {
  set_word(spec, "EndpointSpec/Mode", "vip");
  change_items(spec, "EndpointSpec/Ports", [](Spec& port) {
    set_word(port, "Protocol", "tcp");
    set_word(port, "PublishMode", "ingress");
  });
  change_items(spec, "TaskTemplate/Networks", [&](Spec& network) {
    if (const auto name = networks.find(text_at(network, "Target")); name != networks.end())
      set_at(network, "Target", name->second);
    sort_items(network, "Aliases");
  });
}

/// `kind` is "Secret" or "Config". An object that a service uses cannot be replaced, so its name says enough.
Spec grants_by_target(const Spec& container, const std::string& kind) {
  Spec grants = Spec::object();
  for (Spec grant : list_at(container, kind + "s")) {
    const std::string name = text_at(grant, kind + "Name"), target = text_at(grant, "File/Name");
    if (text_at(container, "Privileges/CredentialSpec/Config") == text_at(grant, kind + "ID"))
      set_at(grant, "IsCredentialSpec", true);
    set_at(grant, kind + "ID", nullptr);
    grants[target.empty() ? name : target] = std::move(grant);
  }
  return grants;
}

Spec comparable_container(Spec container) {
  set_word(container, "Isolation", "default");
  set_default(container, "StopGracePeriod", 10 * kSecond);
  Spec variables = Spec::object();
  for (const Spec& entry : list_at(container, "Env"))
    if (const auto* text = entry.get_ptr<const std::string*>()) variables[text->substr(0, text->find('='))] = entry;
  container["Env"] = std::move(variables);
  container["Secrets"] = grants_by_target(container, "Secret");
  container["Configs"] = grants_by_target(container, "Config");
  set_at(container, "Privileges/CredentialSpec/Config", nullptr);
  change_items(container, "Mounts", [](Spec& mount) {
    set_word(mount, "Type", "bind");
    set_at(mount, "Consistency", nullptr);  // The engine does not store it.
    if (text_at(mount, "BindOptions/Propagation") == "rprivate") set_at(mount, "BindOptions/Propagation", nullptr);
  });
  change_items(container, "DNSConfig/Nameservers", [](Spec& server) {  // Docker 29 shortens IPv6 addresses.
    if (const auto address = docker::parse_subnet(text_at(server, ""))) server = docker::address_text(*address);
  });
  return container;
}

/// Returns true if nothing is left. Go prints some zeros and omits others, depending on its release.
bool drop_empty_values(Spec& value, std::string_view key) {
  if (value.is_array())
    for (Spec& item : value) drop_empty_values(item, "");
  if (value.is_object() && !text::is_listed(key, " Labels Options Sysctls DriverOpts "))
    for (auto member = value.begin(); member != value.end();)
      member = drop_empty_values(*member, member.key()) ? value.erase(member) : std::next(member);
  if (value.empty()) return true;
  const bool zero_has_meaning = text::is_listed(key, " Init SwapBytes MemorySwappiness ");
  return !zero_has_meaning && (value == 0 || value == false || value == "");
}

}  // namespace

Spec parse_spec(std::string_view text) {
  bool is_too_deep = false;
  const auto limit_depth = [&](int depth, Spec::parse_event_t, Spec&) {
    is_too_deep = is_too_deep || depth > kDeepestAnswer;
    return !is_too_deep;
  };
  Spec spec = Spec::parse(text, limit_depth, false);
  return spec.is_discarded() || is_too_deep ? Spec() : std::move(spec);
}

std::string text_of_spec(const Spec& spec) { return spec.dump(-1, ' ', false, Spec::error_handler_t::replace); }

SharedSpec share(Spec spec) { return std::make_shared<const Spec>(std::move(spec)); }

SpecPath path_of(std::string_view keys) {
  SpecPath path;
  while (!keys.empty()) {
    path.emplace_back(keys.substr(0, keys.find('/')));
    keys.remove_prefix(std::min(keys.size(), path.back().size() + 1));
  }
  return path;
}

const Spec& at(const Spec& spec, const SpecPath& path) {
  const Spec* value = &spec;
  for (const std::string& key : path) {
    const auto member = value->find(key);
    if (member == value->end()) return absent();
    value = &*member;
  }
  return *value;
}

const Spec& at(const Spec& spec, std::string_view keys) { return at(spec, path_of(keys)); }

std::string text_at(const Spec& spec, std::string_view keys) {
  const Spec& value = at(spec, keys);
  return value.is_string() ? value.get<std::string>() : "";
}

std::int64_t number_at(const Spec& spec, std::string_view keys) {
  const Spec& value = at(spec, keys);
  return value.is_number_integer() ? value.get<std::int64_t>() : 0;
}

const Spec& list_at(const Spec& spec, std::string_view keys) {
  static const Spec empty = Spec::array();
  const Spec& value = at(spec, keys);
  return value.is_array() ? value : empty;
}

void set_at(Spec& spec, const SpecPath& path, Spec value) {
  if (value.is_null() && at(spec, path).is_null()) return;
  Spec *parent = nullptr, *member = &spec;
  for (const std::string& key : path) {
    if (!member->is_object()) *member = Spec::object();
    parent = std::exchange(member, &(*member)[key]);
  }
  if (value.is_null() && parent != nullptr)
    parent->erase(path.back());
  else
    *member = std::move(value);
}

void set_at(Spec& spec, std::string_view keys, Spec value) { set_at(spec, path_of(keys), std::move(value)); }

Spec without_empty_values(Spec spec) {
  drop_empty_values(spec, "");
  return spec;
}

Spec comparable_spec(Spec spec, const NetworkNames& networks) {
  set_default(spec, "TaskTemplate/Runtime", "container");
  settle_mode(spec);
  settle_policies(spec);
  settle_connections(spec, networks);
  Spec& container = spec["TaskTemplate"]["ContainerSpec"];
  container = comparable_container(std::move(container));
  drop_empty_values(spec, "");
  for (const char* keys : {"EndpointSpec/Ports", "TaskTemplate/Networks", "TaskTemplate/Placement/Constraints"})
    sort_items(spec, keys);
  for (const char* key : {"Mounts", "Hosts", "Ulimits", "CapabilityAdd", "CapabilityDrop"}) sort_items(container, key);
  return spec;
}

Spec comparable_task(const Spec& task_template, const NetworkNames& networks) {
  Spec task = at(comparable_spec({{"TaskTemplate", task_template}}, networks), "TaskTemplate");
  set_at(task, "Placement", nullptr);
  return task;
}

}  // namespace planner::live
