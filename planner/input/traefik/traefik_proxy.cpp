// Source: github.com/traefik/traefik pkg/provider/docker and pkg/cli.
#include "planner/input/traefik/traefik_proxy.hpp"

#include <algorithm>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::traefik {
namespace {

/// Returns the text in lower case. A variable without a value gives its default, or nothing.
std::string with_defaults(const model::Text& written) {
  const auto parts = written.how() == model::Given::at_deploy ? docker::parse_template(*written) : std::nullopt;
  return text::lower_case(parts ? docker::evaluate(*parts, {}).text : *written);
}

/// Docker's library lets DOCKER_HOST win over the endpoint, but Traefik asks it to only since 2.11.31 and 3.6.1.
const model::Pair* docker_host_of(const model::Service& proxy) {
  const auto variable = std::ranges::find_if(
      proxy.env, [](const model::Pair& each) { return each.name == "DOCKER_HOST" && !model::is_blank(each.value); });
  if (variable == proxy.env.end()) return nullptr;
  const docker::Releases releases = releases_of(proxy);
  const docker::Release first = major_of(releases) >= 3 ? docker::Release{3, 6, 1} : docker::Release{2, 11, 31};
  return releases.until <= first ? nullptr : &*variable;
}

std::optional<Endpoint> endpoint_at(std::string_view address, const text::SourceRange& where, model::Given how) {
  if (address.starts_with("unix:") || address.starts_with("npipe:")) return std::nullopt;
  if (const std::size_t scheme = address.find("://"); scheme != std::string_view::npos)
    address.remove_prefix(scheme + 3);
  address.remove_prefix(address.find('@') + 1);  // Without a user, npos + 1 gives 0.
  const std::string_view host = address.starts_with('[') ? address.substr(1, address.find(']') - 1)
                                                         : address.substr(0, address.find_first_of(":/"));
  const bool is_hidden = host.find_first_of("${") != std::string_view::npos;
  return Endpoint{is_hidden ? "" : text::lower_case(host), where, how == model::Given::by_default};
}

Providers read_providers(const model::Service& service) { return providers_of(flags_of(service)); }

}  // namespace

bool is_traefik(const model::Service& service) { return catalogue::program_name(service).ends_with("traefik"); }

std::optional<docker::Releases> tagged_releases_of(const model::Service& proxy) {
  constexpr int kMostMajor = 3;  // A larger number is a tag of the user's own build.
  if (catalogue::program_name(proxy) != "traefik") return std::nullopt;
  const std::string tag = catalogue::release_tag(proxy);
  const std::optional<docker::Releases> releases = docker::parse_releases(tag.substr(tag.starts_with('v') ? 1 : 0));
  if (!releases || releases->from.major < 1 || releases->from.major > kMostMajor) return std::nullopt;
  return releases;
}

/// Each major version has its own flag for a Swarm.
docker::Releases releases_by_flags_of(const model::Service& proxy) {
  for (const Flag& flag : flags_of(proxy)) {
    if (flag.is_under("providers.swarm")) return {{3}, docker::kAfterAll};
    if (flag.is("providers.docker.swarmMode") || flag.is("providers.docker.swarmModeRefreshSeconds")) return {{2}, {3}};
    if (flag.is_under("docker.*")) return {{1}, {2}};
  }
  return {{2}, docker::kAfterAll};
}

docker::Releases releases_of(const model::Service& proxy) {
  const std::optional<docker::Releases> tagged = tagged_releases_of(proxy);
  return tagged ? *tagged : releases_by_flags_of(proxy);
}

int major_of(const docker::Releases& releases) {
  const int first = releases.from.major;
  return first >= 3 || releases.until <= docker::Release{first + 1} ? first : 0;
}

/// Version 3 has the provider swarm. In versions 1 and 2, Swarm mode is an option of the provider docker.
Providers providers_of(std::span<const Flag> flags) {
  const bool swarm_mode = enables(flags, "providers.docker.swarmMode") || enables(flags, "docker.swarmMode");
  return {swarm_mode || enables(flags, "providers.swarm"), !swarm_mode && enables(flags, "providers.docker")};
}

Providers providers_of(const model::Service& service) { return service.fact<read_providers>(); }

std::optional<Endpoint> remote_endpoint_of(const model::Service& proxy) {
  if (!providers_of(proxy).services) return std::nullopt;
  const std::vector<Flag> flags = flags_of(proxy);
  if (const model::Pair* host = docker_host_of(proxy))
    return endpoint_at(*host->value, host->value.where, host->value.how());
  const bool is_version_3 = enables(flags, "providers.swarm");
  const Flag* flag = find_flag(flags, is_version_3 ? "providers.swarm.endpoint" : "providers.docker.endpoint");
  if (flag == nullptr) flag = find_flag(flags, "docker.endpoint");
  return flag == nullptr ? std::nullopt : endpoint_at(flag->value, flag->written->where, flag->how);
}

bool is_static_file(std::string_view path) {
  for (const std::string_view folder : {"", "/", "/etc/traefik/"})
    for (const std::string_view name : {"traefik.yml", "traefik.yaml", "traefik.toml"})
      if (path == std::string(folder).append(name)) return true;
  return path == "/etc/traefik" || path == "/etc/traefik/";
}

bool may_have_static_file(const model::Service& proxy) {
  const auto may_be_it = [](const model::Text& written) {
    const std::string path = with_defaults(written);
    return path.find("traefik.y") != std::string::npos || path.find("traefik.toml") != std::string::npos ||
           path.ends_with("/etc/traefik") || path.ends_with("/etc/traefik/");
  };
  const auto may_hold_it = [&](const auto& file) { return may_be_it(file.source) || may_be_it(file.target); };
  return find_flag(flags_of(proxy), "configFile") != nullptr || std::ranges::any_of(proxy.volumes, may_hold_it) ||
         std::ranges::any_of(proxy.configs, may_hold_it) || std::ranges::any_of(proxy.secrets, may_hold_it);
}

}  // namespace planner::traefik
