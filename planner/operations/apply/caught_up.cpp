#include "planner/operations/apply/caught_up.hpp"

#include <algorithm>
#include <array>

#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/recipe_copy.hpp"
#include "planner/operations/apply/member_state.hpp"

namespace planner::apply {
namespace {

constexpr const char* kAskPatroni = R"py(import http.client
for path in "/patroni", "/cluster":
    api = http.client.HTTPConnection("127.0.0.1", 8008, timeout=10)
    api.request("GET", path)
    print(api.getresponse().read().decode()))py";

constexpr const char* kAskGalera = R"sh(cat /run/member/state
timeout 10 gosu mysql mariadb --no-defaults --user=mysql --socket=/run/mysqld/mysqld.sock --skip-ssl \
  -Ne "SHOW STATUS WHERE Variable_name IN ('wsrep_cluster_status', 'wsrep_local_state_comment')")sh";

constexpr const char* kAskRedis = R"sh(password=${REDIS_PASSWORD:-}
[ -z "${REDIS_PASSWORD_FILE:-}" ] || password=$(cat "$REDIS_PASSWORD_FILE")
[ -z "$password" ] || export REDISCLI_AUTH="$password"
ask() { timeout 10 "$(command -v valkey-cli || echo redis-cli)" -e "$@"; }
for list in master replicas sentinels; do ask -p 26379 sentinel "$list" main; done
ask -h "$(ask -p 26379 sentinel get-master-addr-by-name main | head -n 1)" -p 6380 info replication
ask -p 6380 info replication)sh";

struct KindOfMember {
  std::string_view recipe;
  /// The recipe sets this variable only for these members.
  std::string_view variable;
  /// So many labels swarmplan.uses lead from the recipe's proxy to them.
  int distance = 1;
  MemberTest test;
};

/// etcd's health check is a linearizable read, which a member answers once it has applied all that is committed.
const std::array<KindOfMember, 4>& kinds_of_members() {
  static const std::array<KindOfMember, 4> kKinds{{
      {"postgres", "PATRONI_NAME", 1, {{"python3", "-c", kAskPatroni}, fault_of_patroni}},
      {"postgres", "ETCD_NAME", 2, {{"etcdctl", "endpoint", "health"}}},
      {"mariadb", "MEMBER", 1, {{"sh", "-ec", kAskGalera}, fault_of_galera}},
      {"redis", "OWN_NAME", 1, {{"sh", "-ec", kAskRedis}, fault_of_redis}},
  }};
  return kKinds;
}

bool names_as_used(const model::Service& user, const model::Service& used) {
  std::string names = " " + std::string(user.label(model::kUsesLabel)) + " ";
  std::ranges::replace(names, ',', ' ');
  return text::is_listed(used.name, names) || (user.stack == used.stack && text::is_listed(used.key(), names));
}

bool is_behind_proxy(const live::Swarm& swarm, const model::Service& service, std::string_view recipe, int distance) {
  if (distance == 0) {
    const std::optional<stackfile::RecipeCopy> copy = stackfile::recipe_copy_of(service);
    return copy && copy->recipe->name == recipe;
  }
  return std::ranges::any_of(swarm.services, [&](const model::Service& user) {
    return names_as_used(user, service) && is_behind_proxy(swarm, user, recipe, distance - 1);
  });
}

}  // namespace

const MemberTest* test_of_member(const Present& present, const live::RunningService& member) {
  for (const KindOfMember& kind : kinds_of_members()) {
    const auto is_its_variable = [&](const model::Pair& each) { return *each.name == kind.variable; };
    if (std::ranges::any_of(member.env, is_its_variable) &&
        is_behind_proxy(present.swarm, member, kind.recipe, kind.distance))
      return &kind.test;
  }
  return nullptr;
}

}  // namespace planner::apply
