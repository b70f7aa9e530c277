// Describes how to recognise and evaluate a cluster of MongoDB. replica_set_script.hpp reads the script that sets up a
// replica set.
#include <algorithm>

#include "planner/input/systems/known/readers.hpp"

namespace planner::systems::known {
namespace {

/// Names often join "arbiter" to another word: "rsarbiter1".
bool is_named_as_arbiter(std::string_view name) {
  return has_word(name, {"arb"}) || std::ranges::any_of(split_at(name, "-_.0123456789"), [](const std::string& word) {
           return word.ends_with("arbiter") || word.ends_with("arbiters");
         });
}

OptionalConfig read_mongodb(const ProgramSettings& in, std::string_view /*image*/, std::string_view name) {
  if (in.runs({"mongos"}) || in.value({"sharding_mode"}) == "mongos") return {};
  const std::string mode = in.value({"replica_set_mode"});
  MemberConfig config{.sign = name_of(in.find({"replset", "replica_set_mode", "replica_set_name"})),
                      .cluster = in.value({"replset", "replica_set_name"}),
                      .peers = addresses_in(in.value({"primary_host"})),
                      .holds_data = mode != "arbiter" && !is_named_as_arbiter(name),
                      .may_lead = mode != "hidden"};
  if (mode.starts_with('$')) config.uncertainty = value_not_shown(*in.find({"replica_set_mode"}));
  return config;
}

}  // namespace

extern const System kMongoDb{
    .name = "MongoDB",
    .images = "mongo mongodb",
    .servers = "mongod --replset",
    .clients = "mongo mongosh mongodump mongorestore mongoimport",
    .own_programs = "mongod",
    .rule = "A majority of the voters of a replica set, which are at most 7. Arbiters vote, but confirm no write.",
    .without = "takes no writes",
    .source = "https://www.mongodb.com/docs/manual/reference/mongodb-defaults/",
    .read = read_mongodb,
    .most_voters = 7,
    .majority_confirms = true,
    .clients_learn = true,
    .settings = {.harmless = "replica_set* enable_majority_read votes priority"},
    .peer_checks = "rs.status,rs.initiate,replsetgetstatus",
    .own_check = "bash -c '</dev/tcp/localhost/27017'",
};

}  // namespace planner::systems::known
