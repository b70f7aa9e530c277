#include "planner/operations/deploy/sending.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

namespace planner::deploy {
namespace {

/// `field` is "Secret" or "Config".
void set_ids(Spec& spec, const std::string& kind, const std::string& field, const ObjectIds& ids) {
  const std::string keys = "TaskTemplate/ContainerSpec/" + field + "s";
  constexpr std::string_view kCredentialSpec = "TaskTemplate/ContainerSpec/Privileges/CredentialSpec/Config";
  Spec grants = list_at(spec, keys);
  for (Spec& grant : grants) {
    const auto id = ids.find({kind, text_at(grant, field + "Name")});
    if (id == ids.end()) continue;
    if (at(spec, kCredentialSpec) == at(grant, "ConfigID") && kind == "config")
      set_at(spec, kCredentialSpec, id->second);
    set_at(grant, field + "ID", id->second);
  }
  if (!grants.empty()) set_at(spec, keys, std::move(grants));
}

}  // namespace

std::string body_of_service(const ServiceChange& change, const ObjectIds& ids) {
  Spec spec = *change.target.json;
  set_ids(spec, "secret", "Secret", ids);
  set_ids(spec, "config", "Config", ids);
  return text_of_spec(spec);
}

std::string body_of_object(const Object& requested) { return text_of_spec(*requested.json); }

std::string body_of_secret_probe(const ObjectChange& secret) {
  Spec spec = *secret.running->json;
  set_at(spec, "Data", at(*secret.requested->json, "Data"));
  return text_of_spec(spec);
}

Problem other_content(const RequestedStack& stack, const Object& object) {
  return {"", fmt::format("The {} in the Swarm differs from its file.", object.shown()),
          fmt::format("Swarm cannot change a {}. Give it a new `name:` in {}.", object.kind,
                      stack.is_converted() ? "the file that declares it" : stack.file)};
}

std::string id_in_answer(const std::string& answer) {
  const Spec json = parse_spec(answer);
  return text_at(json, "ID") + text_at(json, "Id");
}

Reread reread_service(const ServiceChange& change, const std::string& answer, const NetworkNames& networks) {
  const Spec json = parse_spec(answer);
  const Spec& spec = at(json, "Spec");
  Reread reread{.version = number_at(json, "Version/Index")};
  if (spec == *change.running->json)
    reread.state = Reread::State::as_compared;
  else if (differences_of(comparable_spec(spec, networks), *change.target.comparable).empty())
    reread.state = Reread::State::as_sent;
  return reread;
}

bool has_running_state(const std::string& answer) {
  bool is_running = false;
  live::read_json(answer, [&](const live::JsonValue& task) { is_running = live::read_task(task).is_running(); });
  return is_running;
}

std::int64_t version_in_answer(const std::string& answer) { return number_at(parse_spec(answer), "Version/Index"); }

}  // namespace planner::deploy
