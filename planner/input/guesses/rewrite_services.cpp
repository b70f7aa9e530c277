// Rewrites the keys of services that have another structure in Kubernetes or other tools, and the database outside.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/text/shell_word.hpp"
#include "planner/input/guesses/rewrites.hpp"
#include "planner/input/layout/short_names.hpp"

namespace planner::guesses {
namespace {

/// Returns true if a table outside the services has that key.
bool has_key(const Value& table, std::string_view key) {
  return std::ranges::any_of(table.items, [&](const Value& each) {
    return each.key == key || (each.key != "services" && has_key(each, key));
  });
}

class ServiceRewriter {
 public:
  /// `sections` collects what moves out of the service.
  ServiceRewriter(Draft& draft, Value& service, Value& sections)
      : draft_(draft), service_(service), sections_(sections), path_(path_to("services", service.key)) {}

  void rewrite_scale();
  void rewrite_resources();
  void rewrite_placement();
  void rewrite_port_and_check();
  void declare_quorum();

 private:
  /// Returns the container's port of the first entry in `ports`, or an empty string.
  std::string target_port() {
    const Value* ports = service_.find("ports");
    const std::string first = ports == nullptr || ports->items.empty() ? "" : ports->items.front().text;
    const std::string target = first.substr(first.rfind(':') + 1);
    return target.substr(0, target.find('/'));
  }
  Mark mistake(const Value& old, std::string_view kind, std::string fix) {
    return old.marks.empty() ? draft_.unknown(kind, old, path_, std::move(fix)) : *old.marks.begin();
  }
  void add_constraint(const Value& old, const std::string& key, const std::string& value) {
    service_.list("where").items.push_back(
        marked(text_value(fmt::format("{} == {}", key, value)), old, mistake(old, "constraint", "use `where`")));
  }

  /// A node must meet all constraints, so a list of places becomes a constraint against each other place.
  void keep_to_places(const std::string& level) {
    const std::optional<Value> old = service_.take(level + "s");
    if (!old) return;
    const Mark mark = mistake(*old, level + "s", "use `where`, and exclude the other " + level + "s");
    for (const std::string& id : place_ids(draft_)) {
      const auto is_it = [&](const Value& each) { return place_meant(draft_, each.text) == id; };
      if ((id.find('.') == std::string::npos) == (level == "region") &&
          std::ranges::none_of(list_value(*old).items, is_it))
        service_.list("where").items.push_back(
            marked(text_value(fmt::format("node.labels.{} != {}", level, id)), *old, mark));
    }
  }

  Draft& draft_;
  Value& service_;
  Value& sections_;
  std::string path_;
};

void ServiceRewriter::rewrite_scale() {
  if (const Value* found = service_.find("replicas"); found && is_among(found->text, "global all daemonset")) {
    const Value old = *service_.take("replicas");
    const Mark mark = draft_.wrong_form("global", old, path_, "expected a whole number, found a string",
                                        "use `global`, which runs a task on each worker; `on` names other roles");
    service_.put("global", marked(plain_value("true"), old, mark));
  }
  if (const std::optional<Value> old = service_.take("max_per_zone one_per_zone anti_affinity spread_zones"))
    mistake(*old, "spread", "remove it: replicas are spread evenly over the zones by default");
}

void ServiceRewriter::rewrite_resources() {
  if (const std::optional<Value> old = service_.take("memory_limit"))
    service_.table("limit").put("memory", marked(*old, *old, mistake(*old, "memory_limit", "use `limit`")));
  for (std::size_t i = 0; i < service_.items.size(); ++i) {
    const std::string_view key = machine_key_meant(service_.items[i].key);
    if ((key != "cpus" && key != "memory" && key != "gpu") || layout::direct_compose_key(service_.items[i].key))
      continue;
    const Value old = service_.take_at(i--);
    const Mark mark = key == "gpu" ? mistake(old, "GPU of a service", "reserve it as a generic resource")
                                   : mistake(old, "size of a service",
                                             "use `limit` for the most that a task may take, and `reserve` for what "
                                             "Swarm sets aside for it");
    service_.table("reserve").add(old.key, marked(old, old, mark));
    if (key != "gpu") service_.table("limit").add(old.key, marked(old, old, mark));
  }
}

void ServiceRewriter::rewrite_placement() {
  if (const Value* found = service_.find(kPoolKeys); found != nullptr && found->is_text()) {
    const Value old = *service_.take(kPoolKeys);
    if (old.text == "gpu" && !has_key(draft_.root, "pool"))
      add_constraint(old, "node.labels.gpu", "true");
    else
      add_constraint(old, "node.labels.pool", old.text);
  }
  if (const std::optional<Value> old = service_.take("node_selector nodeselector node_labels"))
    for (const Value& label : old->items) add_constraint(*old, "node.labels." + label.key, label.text);
  if (const Value* found = service_.find("node pin pin_to"); found != nullptr && found->is_text()) {
    const Value old = *service_.take("node pin pin_to");
    add_constraint(old, "node.hostname", old.text);
  }
  for (const std::string level : {"region", "zone"})
    if (const Value* found = service_.find(level); found != nullptr && found->is_text()) {
      const Value old = *service_.take(level);
      add_constraint(old, "node.labels." + level, place_meant(draft_, old.text));
    }
  keep_to_places("region");
  keep_to_places("zone");
}

void ServiceRewriter::rewrite_port_and_check() {
  if (const Value* found = service_.find("port"); found != nullptr && found->count()) {
    const Value old = *service_.take("port");
    service_.list("ports").items.push_back(marked(text_value(old.text + ":" + old.text), old,
                                                  mistake(old, "port", "use `ports`, with the published port first")));
  }
  Value* check = service_.find("healthcheck health_check health");
  if (check == nullptr) return;
  const Value* path = check->is_text() && check->text.starts_with('/') ? check : check->find("path url http");
  if (path == nullptr || !path->is_text()) return;
  const Value* own_port = check->find("port");
  const std::string port = own_port != nullptr ? own_port->text : target_port();
  const std::string url = path->text.starts_with('/')
                              ? fmt::format("http://localhost{}{}", port.empty() ? "" : ":" + port, path->text)
                              : path->text;
  const Mark mark = draft_.wrong_form("health check", *check, path_, "expected a command in `test`, found a path",
                                      "Docker runs a command in the container, so the image must have curl for this");
  if (!check->is_table()) *check = {.key = check->key, .where = check->where};
  check->take("path url http");
  check->take("port");
  check->put("test", marked(text_value("curl -f " + text::shell_word(url)), *check, mark));
}

void ServiceRewriter::declare_quorum() {
  const std::optional<Value> old = service_.take("quorum");
  if (!old) return;
  const Mark mark = mistake(*old, "quorum", "remove it, and declare the quorum in a table of its own");
  Value& quorum = sections_.table("quorums").table(service_.key, true);
  quorum.put("services", marked(list_value(text_value(service_.key)), *old, mark));
  if (old->count()) quorum.put("needs", marked(*old, *old, mark));
}

/// A database outside the Swarm is a section, and services use it by the name "database".
void move_external_database(Draft& draft, Value& services, Value& sections) {
  const auto is_external = [](Value& each) {
    const Value* flag = each.find("external managed");
    return flag != nullptr && flag->is_true();
  };
  const auto found = std::ranges::find_if(services.items, is_external);
  if (found == services.items.end() || draft.root.find("database") != nullptr) return;
  Value old = services.take_at(static_cast<std::size_t>(found - services.items.begin()));
  const Mark mark = draft.unknown(
      "external database", *old.take("external managed"), path_to("services", old.key),
      fmt::format("a service runs in the Swarm. If {} is a database outside it, replace its table", old.key));
  if (const std::optional<Value> image = old.take("image"))
    old.put("engine", text_value(image->text.substr(0, image->text.find(':'))));
  old.put("managed", plain_value("true"));
  for (const Value& entry : old.items) sections.table("database").put(entry.key, marked(entry, old, mark));
  for (Value& service : services.items)
    if (Value* uses = service.find("uses depends_on"))
      for (Value& name : uses->items)
        if (name.text == old.key) name = marked(text_value("database"), name, mark);
}

void rewrite_database(Draft& draft) {
  Value* database = draft.root.find("database");
  if (database == nullptr) return;
  const auto set = [&](std::string_view names, std::string_view key, Value value) {
    const std::optional<Value> old = database->take(names);
    if (!old) return false;
    const Mark mark =
        old->marks.empty() ? draft.unknown(key, *old, "database", fmt::format("use `{}`", key)) : *old->marks.begin();
    if (old->is_true() && database->find(key) == nullptr) database->put(key, marked(std::move(value), *old, mark));
    return old->is_true();
  };
  set("managed external", "hosting", text_value("managed"));
  if (set("multi_az ha high_availability", "failover", text_value("automatic")) &&
      database->find("regions zones") == nullptr) {
    Value zones{.kind = Value::Kind::list, .marks = database->find("failover")->marks};
    for (const std::string& id : place_ids(draft))
      if (id.find('.') != std::string::npos && zones.items.size() < 2) zones.items.push_back(text_value(id));
    database->put("regions", std::move(zones));
  }
  constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kEngines{
      {{"5432", "postgresql"}, {"3306", "mysql"}, {"27017", "mongodb"}}};
  for (const auto& [number, engine] : kEngines)
    if (const Value* port = database->find("port");
        port != nullptr && port->text == number && !port->marks.empty() && database->find("engine type") == nullptr)
      database->put("engine", marked(text_value(std::string(engine)), *port, *port->marks.begin()));
}

}  // namespace

void rewrite_services(Draft& draft) {
  Value sections;
  if (Value* services = draft.root.find("services")) {
    move_external_database(draft, *services, sections);
    for (Value& service : services->items) {
      if (!service.is_table()) continue;
      ServiceRewriter rewriter(draft, service, sections);
      rewriter.rewrite_scale();
      rewriter.rewrite_resources();
      rewriter.rewrite_placement();
      rewriter.rewrite_port_and_check();
      rewriter.declare_quorum();
    }
  }
  for (const Value& section : sections.items)
    for (const Value& entry : section.items) draft.section(section.key).add(entry.key, entry);
  rewrite_database(draft);
}

}  // namespace planner::guesses
