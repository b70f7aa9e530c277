// A tool that is missing here counts as required, which makes a verdict worse, never better. So a name that an
// application may give to a service of its own, such as "exporter" or "dashboard", is not enough.
#include "planner/base/catalogue/known_programs.hpp"

#include <algorithm>
#include <string>

#include "planner/base/text/word_list.hpp"

namespace planner::catalogue {
namespace {

// Each word in these lists has a space on both sides.
constexpr std::string_view kProxyNames =
    " traefik caddy caddy-docker-proxy nginx-proxy nginx-proxy-manager nginx nginx-unprivileged openresty haproxy "
    "envoy "
    "docker-flow-proxy kong apisix swag ";
constexpr std::string_view kToolNames =
    " portainer portainer-ce portainer-ee portainer-agent visualizer docker-swarm-visualizer swarmpit swarm-dashboard "
    "docker-swarm-dashboard grafana grafana-oss grafana-enterprise kibana kibana-oss opensearch-dashboards chronograf "
    "adminer phpmyadmin pgadmin4 pgweb pghero cloudbeaver mongo-express mongoclient redis-commander redisinsight "
    "phpredisadmin kafka-ui kafdrop akhq kafka-manager cmak kowl kafka-topics-ui cp-enterprise-control-center cerebro "
    "elasticsearch-head elasticsearch-hq elastichq elasticvue kopf dejavu zoonavigator zkui etcdkeeper cassandra-web "
    "dozzle uptime-kuma netdata glances unsee prometheus alertmanager pushgateway cadvisor telegraf "
    "vmagent vmalert loki promtail jaeger zipkin opentelemetry-collector opentelemetry-collector-contrib logspout "
    "logspout-logstash filebeat metricbeat fluent-bit fluentd watchtower swarm-cronjob diun "
    "docker-gc docker-gc-cron traefik-certs-dumper restic resticker borgmatic ";
constexpr std::string_view kToolPaths =
    " portainer/agent swarmpit/agent datadog/agent datadoghq/agent grafana/agent grafana/tempo timberio/vector "
    "redpandadata/console vectorized/console jaegertracing/all-in-one mher/flower grafana/alloy "
    "beats/heartbeat prymitive/karma lmierzwa/karma containrrr/shepherd mazzolino/shepherd ";
constexpr std::string_view kRunnerNames = " gitlab-runner act_runner github-runner actions-runner forgejo-runner ";
/// These tools often have their configuration built into an image, and their names are not ordinary words.
constexpr std::string_view kOftenBuilt[] = {"prometheus", "alertmanager", "grafana",    "loki",
                                            "promtail",   "kibana",       "telegraf",   "fluentd",
                                            "fluent-bit", "filebeat",     "metricbeat", "pgadmin"};
/// Exporters watch these systems, and backups save them.
constexpr std::string_view kWatched =
    " node docker dockerd swarm volume db blackbox snmp statsd jmx process redis postgres postgresql pg pgbouncer "
    "mysql "
    "mysqld mariadb mongo mongodb memcached elasticsearch kafka zookeeper rabbitmq nats consul nginx haproxy apache "
    "prometheus ";

bool names(std::string_view list, std::string_view word) { return text::is_listed(word, list); }

/// Returns "portainer/agent" for "docker.io/portainer/agent:2.21".
std::string_view owner_and_name(std::string_view image) {
  image = image.substr(0, image.find('@'));
  const std::size_t slash = image.rfind('/');
  image = image.substr(0, image.find(':', slash + 1));
  return slash == std::string_view::npos || slash == 0 ? image : image.substr(image.rfind('/', slash - 1) + 1);
}

std::string_view own_name(std::string_view image) {
  image = owner_and_name(image);
  return image.substr(image.rfind('/') + 1);
}

bool has_part_in(std::string_view name, std::string_view list) {
  for (std::size_t begin = 0, end = 0; begin < name.size(); begin = end + 1) {
    end = std::min(name.find_first_of("-_.", begin), name.size());
    if (names(list, name.substr(begin, end - begin))) return true;
  }
  return false;
}

}  // namespace

bool is_proxy_image(std::string_view image) { return names(kProxyNames, own_name(image)) || is_tunnel_image(image); }

bool is_tunnel_image(std::string_view image) { return own_name(image) == "cloudflared"; }

bool is_tool_image(std::string_view image) {
  constexpr std::string_view kSwarmprom = "swarmprom-";
  std::string_view name = own_name(image);
  if (name.starts_with(kSwarmprom)) name.remove_prefix(kSwarmprom.size());
  return names(kToolNames, name) || names(kToolPaths, owner_and_name(image)) ||
         (has_part_in(name, " exporter backup ") && has_part_in(name, kWatched) && !has_part_in(name, " with "));
}

bool is_runner_image(std::string_view image) {
  return names(kRunnerNames, own_name(image)) || owner_and_name(image) == "forgejo/runner";
}

std::string_view tool_built_into(std::string_view image) {
  const std::string name(own_name(image));
  if (has_part_in(name, " to for from with and ")) return {};
  for (const std::string_view tool : kOftenBuilt)
    for (const std::string separator : {"-", "_", "."})
      if (name.ends_with(separator + std::string(tool)) || name.starts_with(std::string(tool) + separator)) return tool;
  return {};
}

bool label_names_hosts(std::string_view key) {
  const bool of_caddy = key.starts_with("caddy") && key.find('.') == std::string_view::npos;
  return of_caddy || (key.starts_with("traefik.") && key.ends_with(".rule"));
}

}  // namespace planner::catalogue
