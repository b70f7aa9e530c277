// Resolves the SSH user of the scripts, and that user's keys. Both are refused if nobody could log in with them.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/ssh_key.hpp"
#include "planner/base/text/trim.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// The list has the accounts of the package base-passwd, and then those of services that cloud images run. cloud-init
/// does not change the shell of an existing account.
constexpr auto kAccountsWithoutShell = std::to_array<std::string_view>(
    {"backup", "bin",  "daemon", "games", "irc",      "list",       "lp",      "mail", "man",    "news",    "nobody",
     "proxy",  "sync", "sys",    "uucp",  "www-data", "messagebus", "polkitd", "sshd", "syslog", "tcpdump", "uuidd"});

/// Returns why cloud-init cannot create a login user with this name, or an empty string if it can.
std::string_view login_name_fault(std::string_view name) {
  if (name == "default") return "cloud-init takes this word for the image's own user";
  if (name.starts_with("systemd-") || std::ranges::count(kAccountsWithoutShell, name) > 0)
    return "Debian or Ubuntu has a system account of this name, which has no shell";
  return "";
}

}  // namespace

void resolve_login(Resolver& resolver) {
  const auto& spec = resolver.spec.network;
  if (!spec) return;
  model::Network& network = resolver.cluster.network;
  for (const Located<std::string>& key : spec->ssh_keys) {
    network.ssh_keys.emplace_back(text::trim(key.value));
    if (const std::string fault = text::ssh_key_fault(network.ssh_keys.back()); !fault.empty())
      resolver.decoder.error(
          "invalid-value", key.where,
          fmt::format("network.ssh_keys: this key {}, so nobody could log in with it; copy the whole line of a public "
                      "key file, such as id_ed25519.pub",
                      fault));
  }
  network.ssh_user = spec->ssh_user ? spec->ssh_user->value : network.ssh_keys.empty() ? "" : "swarm";
  // Without keys, the user is not created and must exist already.
  if (!spec->ssh_user || network.ssh_keys.empty()) return;
  if (const std::string_view fault = login_name_fault(network.ssh_user); !fault.empty())
    resolver.decoder.error(
        "invalid-value", spec->ssh_user->where,
        fmt::format("network.ssh_user: nobody could log in as {}, because {}; choose another name, such as deploy",
                    network.ssh_user, fault));
}

}  // namespace planner::layout
