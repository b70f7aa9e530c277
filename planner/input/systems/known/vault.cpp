// Describes how to recognise and evaluate a cluster of Vault and OpenBao.
#include "planner/input/systems/known/readers.hpp"
#include "planner/input/systems/nested_settings.hpp"

namespace planner::systems::known {
namespace {

OptionalConfig read_vault(const ProgramSettings& in, std::string_view /*image*/, std::string_view /*name*/) {
  const Setting* sign = in.find({"raft_node_id", "raft_path"});
  if (sign == nullptr && contains_any(in.text, {"\"raft\""})) sign = in.find({"local_config"});
  if (in.runs({"-dev", "agent", "proxy"})) return {};
  if (sign == nullptr && !has_word(in.files + in.text, {"raft"})) {
    // Only with Raft does each of several servers keep data of its own.
    const bool keeps_data = has_word(in.files, {"/vault/file", "/vault/data", "/openbao/file", "/openbao/data"});
    if (!in.runs({"server"}) || !keeps_data || in.find({"local_config"}) != nullptr) return {};
    return MemberConfig{.plain = true};
  }
  MemberConfig config{.sign = sign == nullptr ? "its Raft storage" : sign->written};
  for (std::string_view rest = in.text; !configured(rest, "leader_api_addr").empty();
       rest = after(rest, "leader_api_addr"))
    for (std::string& peer : addresses_in(configured(rest, "leader_api_addr"))) config.peers.push_back(std::move(peer));
  if (is_on(with_nested_settings(in).find({"join_as_non_voter"}))) config.weight = 0;
  return config;
}

}  // namespace

extern const System kVault{
    .name = "Vault",
    .images = "vault openbao",
    .servers = "server",
    .clients = "operator",
    .rule = "With Raft storage, a majority of the servers. Non-voters and agents do not vote.",
    .without = "serves no clients",
    .source = "https://developer.hashicorp.com/vault/docs/internals/integrated-storage",
    .read = read_vault,
    .replication = model::Replication::majority,
    .settings = {.prefixes = "bao",
                 .marks = "redundancy_zone",
                 .read = "join_as_non_voter",
                 .harmless = "min_quorum performance_standby"},
    .identity = "raft_node_id",
};

}  // namespace planner::systems::known

namespace planner::systems {

/// Without a command the images start a server for development, which unseals itself.
model::Sealed sealed_of(const model::Service& service) {
  const std::string image = program_name(service);
  if (image != "vault" && image != "vault-enterprise" && image != "hashicorp-vault" && image != "openbao")
    return model::Sealed::no;
  const ProgramSettings& settings = settings_of(service);
  if (!settings.runs({"server"}) || settings.runs({"-dev"}) || settings.find({"seal_type"}) != nullptr ||
      has_word(settings.text, {"\"seal\"", "seal \"", "unseal", "autounseal"}))
    return model::Sealed::no;
  const bool shown =
      !settings.value({"local_config"}).empty() && !has_word(settings.files, {"config", "configs", ".hcl"});
  return shown ? model::Sealed::yes : model::Sealed::maybe;
}

}  // namespace planner::systems
