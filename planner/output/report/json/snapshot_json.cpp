// Objects stay as docker prints them, without what no report reads and what may be a secret: values of configs, join
// tokens, certificates of nodes, options of drivers (a volume may have a password there), old versions of services.
// Commands and labels stay, because they show what a service is, and so does the place of a volume. Only the passwords
// in them are masked.
#include "planner/output/report/json/snapshot_json.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/docker/content_name.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/output/languages/json_text.hpp"

namespace planner::report {
namespace {

/// Returns the strings of the lists under `keys`.
std::vector<Json*> strings_under(Json& object, std::initializer_list<const char*> keys) {
  std::vector<Json*> strings;
  for (const char* key : keys)
    if (const auto list = object.find(key); list != object.end() && list->is_array())
      for (Json& item : *list)
        if (item.is_string()) strings.push_back(&item);
  return strings;
}

class ObjectMasker {
 public:
  /// A password of a variable may also be an argument that nothing announces.
  void learn_variables(Json& value) {
    if (!value.is_object()) return;
    for (const Json* entry : strings_under(value, {"Env"})) {
      const std::string_view whole = entry->get_ref<const std::string&>();
      const std::string_view name = whole.substr(0, whole.find('='));
      const std::string_view given = whole.substr(std::min(name.size() + 1, whole.size()));
      std::ranges::move(docker::unusual_passwords(given, docker::passwords_in_value(name, given)),
                        std::back_inserter(known_));
    }
    for (Json& member : value) learn_variables(member);
  }

  void mask(Json& value) {
    if (value.is_object()) {
      mask_arguments(strings_under(value, {"Command", "Args"}));
      mask_arguments(strings_under(value, {"Test"}));
      for (const auto& [key, member] : value.items()) {
        if (text::is_listed(key, " Err Message ")) mask_value("", member);
        if (key != "DriverConfig" && key != "LogDriver") mask_member(key, member);
      }
    } else if (value.is_array()) {
      for (Json& item : value) mask(item);
    }
  }

  int changed() const { return changed_; }

 private:
  void mask_member(const std::string& key, Json& member) {
    if (!member.is_object() || !text::is_listed(key, " DriverOpts Labels Options ")) return mask(member);
    for (const auto& [name, value] : member.items())  // A password may equal the name of a stack, which must stay.
      if (!name.starts_with("com.docker.") && !name.starts_with("swarmplan.")) mask_value(name, value);
  }

  void mask_value(std::string_view name, Json& value) {
    if (value.is_string()) replace(value, docker::masked_value(name, value.get_ref<const std::string&>()));
  }

  void mask_arguments(const std::vector<Json*>& arguments) {
    std::vector<std::string> words(arguments.size());
    std::ranges::transform(arguments, words.begin(), [](const Json* each) { return each->get<std::string>(); });
    words = docker::masked_arguments(words);
    for (std::size_t i = 0; i < words.size(); ++i) replace(*arguments[i], words[i]);
  }

  void replace(Json& value, std::string_view masked) {
    std::string shown = docker::masked_repeats(masked, known_);
    if (shown == value.get_ref<const std::string&>()) return;
    value = std::move(shown);
    ++changed_;
  }

  std::vector<std::string> known_;
  int changed_ = 0;
};

void mask_digest(Json& name) {
  if (name.is_string()) name = docker::masked_secret_name(name.get_ref<const std::string&>());
}

/// The name of a secret from a file ends with a digest of its content, which would let a reader test guesses. This
/// masks it in a secret or a service.
void mask_digests_of_secrets(Json& object) {
  const Json::json_pointer name("/Spec/Name"), grants("/Spec/TaskTemplate/ContainerSpec/Secrets");
  if (object.contains(grants))
    for (Json& grant : object[grants])
      if (grant.contains("SecretName")) mask_digest(grant["SecretName"]);
  // Among the objects with a name, only a secret has none of these keys.
  const auto has = [&](const char* key) { return object["Spec"].contains(key); };
  if (object.contains(name) && !has("Data") && !has("TaskTemplate") && !has("Role") && !has("Orchestration"))
    mask_digest(object[name]);
}

/// Covers commands, health checks, labels, the options of networks and messages. Returns the number of changed texts.
int mask_passwords(Json& object) {
  ObjectMasker masker;
  masker.learn_variables(object);
  masker.mask(object);
  return masker.changed();
}

/// The value at a path, or null. Never creates anything.
Json* at_path(Json& value, std::initializer_list<const char*> path) {
  Json* here = &value;
  for (const char* key : path) {
    if (!here->is_object() || !here->contains(key)) return nullptr;
    here = &(*here)[key];
  }
  return here;
}

void drop(Json& value, std::initializer_list<const char*> path, std::initializer_list<const char*> keys) {
  Json* here = at_path(value, path);
  if (here == nullptr || !here->is_object()) return;
  for (const char* key : keys) here->erase(key);
}

int empty_values(Json* object) {
  if (object == nullptr || !object->is_object()) return 0;
  for (auto& [key, option] : object->items()) option = "";
  return static_cast<int>(object->size());
}

/// What an option of a volume says about the place of its data, without anything that may be a password. A list that
/// has lost entries ends with "omitted=".
std::string only_the_place(const std::string& key, const std::string& value) {
  constexpr std::string_view kHarmless =
      " addr bind rbind rw ro nfsvers vers soft hard nolock noatime async sync rsize wsize timeo retrans proto ";
  if (key == "type" ||
      ((key == "device" || key == "share" || key == "servers") && value.find_first_of("@=?") == value.npos))
    return value;
  std::vector<std::string> kept = key == "o" ? docker::split_options(value) : std::vector<std::string>();
  const auto is_other = [&](const std::string& option) {
    return kHarmless.find(" " + option.substr(0, option.find('=')) + " ") == std::string_view::npos;
  };
  if (std::erase_if(kept, is_other) > 0 && !kept.empty()) kept.emplace_back("omitted=");
  return fmt::to_string(fmt::join(kept, ","));
}

struct Trimmer {
  bool environment, masks;
  LeftOut left_out = {};

  /// "PASSWORD=x" → "PASSWORD".
  void variables(Json* list) {
    if (environment || list == nullptr || !list->is_array()) return;
    for (Json& entry : *list) {
      if (!entry.is_string()) continue;
      const std::string text = entry.get<std::string>();
      if (const std::size_t equals = text.find('='); equals != std::string::npos) {
        entry = text.substr(0, equals);
        ++left_out.variables;
      }
    }
  }
  void service(Json& service) {
    drop(service, {}, {"PreviousSpec"});
    if (masks) left_out.passwords += mask_passwords(service);
    variables(at_path(service, {"Spec", "TaskTemplate", "ContainerSpec", "Env"}));
    left_out.options += empty_values(at_path(service, {"Spec", "TaskTemplate", "LogDriver", "Options"}));
    Json* mounts = at_path(service, {"Spec", "TaskTemplate", "ContainerSpec", "Mounts"});
    if (mounts == nullptr || !mounts->is_array()) return;
    for (Json& mount : *mounts) {
      Json* given = at_path(mount, {"VolumeOptions", "DriverConfig", "Options"});
      if (given == nullptr || !given->is_object()) continue;
      for (auto& [key, value] : given->items()) {
        const std::string kept = value.is_string() ? only_the_place(key, value.get<std::string>()) : "";
        left_out.options += value == kept ? 0 : 1;
        value = kept;
      }
    }
  }
  /// A task repeats the service's template.
  void task(Json& task) {
    const Json* image = at_path(task, {"Spec", "ContainerSpec", "Image"});
    Json spec = image == nullptr ? Json::object() : Json{{"ContainerSpec", {{"Image", *image}}}};
    if (const Json* forced = at_path(task, {"Spec", "ForceUpdate"}); forced != nullptr && *forced != 0)
      spec["ForceUpdate"] = *forced;
    task["Spec"] = spec;
    drop(task, {}, {"NetworksAttachments", "Volumes"});
    if (masks) left_out.passwords += mask_passwords(task);
  }
  /// Its plugin's options and context may hold passwords.
  void volume(Json& volume) {
    drop(volume, {}, {"Options", "Labels", "Status"});
    drop(volume, {"ClusterVolume"}, {"PublishStatus"});
    drop(volume, {"ClusterVolume", "Info"}, {"VolumeContext", "VolumeID"});
    drop(volume, {"ClusterVolume", "Spec"}, {"Secrets"});
    drop(volume, {"ClusterVolume", "Spec", "AccessMode"}, {"MountVolume"});
  }
  void trim(Json& value) {
    if (value.contains("ClusterVolume")) return volume(value);
    if (at_path(value, {"Spec", "TaskTemplate"}) != nullptr) return service(value);
    if (value.contains("ServiceID")) return task(value);
    drop(value, {"Description", "Engine"}, {"Plugins"});
    drop(value, {"Description"}, {"TLSInfo"});
    drop(value, {}, {"JoinTokens", "Containers", "Peers", "Services"});
    drop(value, {"TLSInfo"}, {"CertIssuerSubject", "CertIssuerPublicKey"});  // what is left ends some day
    drop(value, {"Spec", "CAConfig"}, {"SigningCACert", "SigningCAKey", "ExternalCAs"});
    if (Json* data = at_path(value, {"Spec", "Data"}); data != nullptr) *data = "";
    // The labels of a node decide where tasks run, and constraints repeat them.
    if (masks && !value.contains("Description")) left_out.passwords += mask_passwords(value);
  }
};

}  // namespace

std::vector<std::string> services_with_history(std::span<const std::string> answers) {
  std::vector<std::string> ids;
  for (const std::string& answer : answers) {
    Json services = Json::parse(answer, nullptr, false);
    if (!services.is_array()) continue;
    for (Json& service : services) {
      const Json* id = at_path(service, {"ID"});
      const Json* limit = at_path(service, {"Spec", "TaskTemplate", "RestartPolicy", "MaxAttempts"});
      const Json* condition = at_path(service, {"Spec", "TaskTemplate", "RestartPolicy", "Condition"});
      const bool is_job = at_path(service, {"JobStatus"}) != nullptr;
      const bool may_end = (limit != nullptr && *limit != 0) || (condition != nullptr && *condition == "none");
      if (id != nullptr && id->is_string() && may_end && !is_job) ids.push_back(id->get<std::string>());
    }
  }
  return ids;
}

Snapshot make_snapshot(std::span<const std::string> answers, bool environment, bool in_memory) {
  Trimmer trimmer{environment, !environment && !in_memory};
  JsonText text;
  const auto add = [&](Json& value) {
    if (!value.is_object()) return;
    trimmer.trim(value);
    if (trimmer.masks) mask_digests_of_secrets(value);
    text += text.empty() ? JsonText("[\n") : JsonText(",\n");
    text += json_text(value, -1);
  };
  for (const std::string& answer : answers) {
    Json json = Json::parse(answer, nullptr, false);
    if (json.is_discarded()) return {};
    if (!json.is_array()) add(json);
    if (json.is_array())
      for (Json& value : json) add(value);
  }
  text += text.empty() ? JsonText("[]\n") : JsonText("\n]\n");
  return {std::move(text), trimmer.left_out};
}

}  // namespace planner::report
