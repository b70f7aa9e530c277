// Sources: the option acme.storage of Traefik's certificate resolvers, and the data and configuration directories of
// Caddy's image.
#include "planner/input/stackfile/proxy_certificates.hpp"

#include <algorithm>
#include <array>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"

namespace planner::stackfile {
namespace {

bool mentions(std::string_view text, std::string_view word) {
  return text::lower_case(text).find(word) != std::string::npos;
}

/// Returns the files that the options and variables of the service name as acme.storage.
std::vector<std::string> acme_files(const model::Service& service) {
  std::vector<std::string> files;
  for (const traefik::Flag& flag : traefik::flags_of(service))
    if (flag.is("certificatesResolvers.*.acme.storage") || flag.is("acme.storage"))
      files.push_back(flag.value.substr(0, flag.value.find(' ')));  // In a script, further words may follow.
  return files;
}

/// Returns true if an option names something else in the mount, such as a directory of routes or the root of a site.
bool has_other_files(const model::Service& service, const model::Mount& mount) {
  std::string options;
  for (const model::Text& words : service.command) options += *words + " ";
  for (const traefik::Flag& flag : traefik::flags_of(service)) options += flag.value + " ";
  const std::vector<std::string> certificates = acme_files(service);
  for (std::size_t begin = 0, end = 0; begin < options.size(); begin = end + 1) {
    end = std::min(options.find_first_of(" \n=\"'", begin), options.size());
    const std::string word = options.substr(begin, end - begin);
    if (catalogue::lies_under(word, *mount.target) && !word.ends_with(".log") &&
        std::ranges::count(certificates, word) == 0)
      return true;
  }
  return false;
}

/// A volume for Traefik's whole configuration directory also has files that somebody has put there.
bool is_acme_storage_of_traefik(const model::Service& service, const model::Mount& mount) {
  if (catalogue::lies_under("/etc/traefik", *mount.target) && mount.type != "bind") return false;
  const auto is_inside = [&](const std::string& file) {
    return catalogue::lies_under(file.starts_with('/') ? file : "/" + file, *mount.target);
  };
  const std::string volume = mount.type == "bind" ? "" : *service.source_in_stack(mount);
  return std::ranges::any_of(acme_files(service), is_inside) || mentions(*mount.target, "acme") ||
         mentions(*mount.target, "letsencrypt") || mentions(volume, "acme") || mentions(volume, "letsencrypt");
}

bool is_state_of_caddy(const model::Mount& mount) {
  constexpr std::array<std::string_view, 6> kDirectories{"/data",         "/data/caddy",  "/config",
                                                         "/config/caddy", "/root/.caddy", "/root/.local/share/caddy"};
  return std::ranges::any_of(kDirectories, [&](std::string_view directory) {
    return catalogue::lies_under(directory, *mount.target) && catalogue::lies_under(*mount.target, directory);
  });
}

}  // namespace

bool holds_only_certificates(const model::Service& service, const model::Mount& mount) {
  if (traefik::is_traefik(service))
    return is_acme_storage_of_traefik(service, mount) && !has_other_files(service, mount);
  const std::string program = catalogue::image_word(service);
  const bool caddy = program.ends_with("caddy") || program.starts_with("caddy-");
  return caddy && is_state_of_caddy(mount) && !has_other_files(service, mount);
}

}  // namespace planner::stackfile
