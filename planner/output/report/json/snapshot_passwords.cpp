#include "planner/output/report/json/snapshot_passwords.hpp"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/docker/content_name.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/word_list.hpp"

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

}  // namespace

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

int mask_passwords(Json& object) {
  ObjectMasker masker;
  masker.learn_variables(object);
  masker.mask(object);
  return masker.changed();
}

}  // namespace planner::report
