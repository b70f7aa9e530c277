#include "tests/unit/operations/deploy/service_body.hpp"

namespace planner::deploy::test {
namespace {

constexpr const char* kNamespaceLabel = "com.docker.stack.namespace";

Body grant_of(const std::string& kind, const std::string& name, const std::string& target) {
  return {{"File", {{"Name", target}, {"UID", "0"}, {"GID", "0"}, {"Mode", 292}}},
          {kind + "ID", name},
          {kind + "Name", name}};
}

/// Does nothing unless the spec has an object at that path.
void add_defaults(Body& spec, const std::string& path, const Body& defaults) {
  const Body::json_pointer pointer(path);
  if (!spec.contains(pointer)) return;
  for (const auto& each : defaults.items()) spec[pointer].emplace(each.key(), each.value());
}

void give_ids(Body& parent, const std::string& list, const std::string& key) {
  if (!parent.contains(list)) return;
  for (Body& item : parent[list])
    if (const std::string name = item[key]; !name.starts_with("id-")) item[key] = "id-" + name;
}

}  // namespace

Service::Service(const std::string& name, const std::string& image) {
  body["Name"] = name;
  body["Labels"] = {{"com.docker.stack.image", image}, {kNamespaceLabel, stack()}};
  body["TaskTemplate"] = Body::parse(R"({"ContainerSpec": {"Privileges": {"CredentialSpec": null}},
                                         "Resources": {}, "Placement": {}, "ForceUpdate": 0})");
  body["TaskTemplate"]["ContainerSpec"]["Image"] = image;
  body["TaskTemplate"]["ContainerSpec"]["Labels"][kNamespaceLabel] = stack();
  body["Mode"]["Replicated"] = Body::object();
  body["EndpointSpec"] = Body::object();
}

Service Service::with(const std::string& path, const Body& value) const {
  Service changed = *this;
  changed.body[Body::json_pointer("/" + path)] = value;
  return changed;
}

Service Service::image(const std::string& image) const {
  return container("Image", image).label("com.docker.stack.image", image);
}

Service Service::once() const {
  return restart("none")
      .label("swarmplan.once", "true")
      .with("UpdateConfig", {{"Parallelism", 1}, {"FailureAction", "continue"}});
}

Service Service::port(int number, const std::string& protocol, const std::string& mode) const {
  return with("EndpointSpec/Ports/-",
              {{"Protocol", protocol}, {"TargetPort", number}, {"PublishedPort", number}, {"PublishMode", mode}});
}

Service Service::secret(const std::string& name, const std::string& target) const {
  return container("Secrets/-", grant_of("Secret", name, target));
}

Service Service::config(const std::string& name, const std::string& target) const {
  return container("Configs/-", grant_of("Config", name, target));
}

Service Service::bind(const std::string& source, const std::string& target, bool is_read_only) const {
  return container("Mounts/-", {{"Type", "bind"}, {"Source", source}, {"Target", target}, {"ReadOnly", is_read_only}});
}

Service Service::volume(const std::string& name, const std::string& target, const Body& driver) const {
  Body mount{{"Type", "volume"}, {"Source", name}, {"Target", target}};
  mount["VolumeOptions"]["Labels"][kNamespaceLabel] = stack();
  if (!driver.is_null()) mount["VolumeOptions"]["DriverConfig"] = driver;
  return container("Mounts/-", mount);
}

Body as_stored(Body spec) {
  add_defaults(spec, "/EndpointSpec", {{"Mode", "vip"}});
  for (std::size_t i = 0; i < spec["EndpointSpec"].value("Ports", Body()).size(); ++i)
    add_defaults(spec, "/EndpointSpec/Ports/" + std::to_string(i), {{"Protocol", "tcp"}, {"PublishMode", "ingress"}});
  add_defaults(spec, "/Mode/Replicated", {{"Replicas", 1}});
  add_defaults(spec, "/Mode/ReplicatedJob", {{"MaxConcurrent", 1}, {"TotalCompletions", 1}});
  for (const char* policy : {"/UpdateConfig", "/RollbackConfig"})
    add_defaults(spec, policy, {{"FailureAction", "pause"}, {"Order", "stop-first"}, {"MaxFailureRatio", 0}});
  add_defaults(spec, "/TaskTemplate", {{"Runtime", "container"}});
  add_defaults(spec, "/TaskTemplate/ContainerSpec", {{"Isolation", "default"}});
  add_defaults(spec, "/TaskTemplate/RestartPolicy", {{"Condition", "any"}, {"MaxAttempts", 0}});
  give_ids(spec["TaskTemplate"], "Networks", "Target");
  give_ids(spec["TaskTemplate"]["ContainerSpec"], "Secrets", "SecretID");
  give_ids(spec["TaskTemplate"]["ContainerSpec"], "Configs", "ConfigID");
  return spec;
}

}  // namespace planner::deploy::test
