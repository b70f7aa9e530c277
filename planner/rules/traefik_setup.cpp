#include "planner/rules/traefik_setup.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/plain_image.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::rules {
namespace {

/// `line` is one argument, or all of them if a shell splits it.
void add_traefik_flags(const model::Text& line, std::vector<TraefikFlag>& flags) {
  const std::string words = " " + *line;
  for (std::size_t begin = 0, end = 0; end < words.size(); begin = end) {
    begin = words.find("--", begin);
    if (begin == std::string::npos) return;
    end = std::min({words.find(" --", begin), words.find('\n', begin), words.size()});
    const std::string flag = words.substr(begin + 2, end - begin - 2);
    const std::size_t split = std::min(flag.find_first_of("= "), flag.size());
    const std::size_t first = flag.find_first_not_of("= \\\"'", split);
    const std::size_t last = flag.find_last_not_of(" \\\"'");
    const std::string bare = flag.find('=') == std::string::npos ? "true" : "";
    flags.push_back({text::lower_case(flag.substr(0, split)),
                     first == std::string::npos ? bare : flag.substr(first, last + 1 - first), &line});
  }
}

/// Each major version has its own flag for a Swarm.
docker::Releases releases_by_flags(const std::vector<TraefikFlag>& flags) {
  for (const TraefikFlag& flag : flags) {
    if (flag.name.starts_with("providers.swarm")) return {{3}, docker::kAfterAll};
    if (flag.name.starts_with("providers.docker.swarmmode")) return {{2}, {3}};
    if (flag.name.starts_with("docker.")) return {{1}, {2}};
  }
  return {{2}, docker::kAfterAll};
}

/// Reads constraints of the form Label(`name`, `value`) || Label(`name`, `value`). Any other form gives no labels.
std::vector<RequiredLabel> required_labels_in(const std::string& constraints) {
  if (systems::contains_any(constraints, {"$"})) return {};
  std::vector<RequiredLabel> labels;
  for (const std::string& alternative : systems::split_at(constraints, "|")) {
    const std::vector<std::string> words = systems::split_at(alternative, "(),`\" ");
    if (words.size() != 3 || words[0] != "Label") return {};
    labels.push_back({words[1], words[2]});
  }
  return labels;
}

std::set<std::string> external_networks_in(const FileAndLayout& in) {
  std::set<std::string> keys;
  const auto add = [&](const stackfile::StackFile& file) {
    for (const stackfile::StackObject& network : file.networks)
      if (network.external) keys.insert(network.key);
  };
  add(in.stack);
  std::ranges::for_each(in.files, add);
  return keys;
}

bool joins_one_of(const model::Service& proxy, const std::set<std::string>& networks) {
  if (proxy.networks.empty()) return networks.contains("default");
  return std::ranges::any_of(proxy.networks,
                             [&](const model::Attachment& each) { return networks.contains(*each.name); });
}

TraefikSetup setup_of_one(const model::Service& proxy, const std::set<std::string>& external_networks) {
  const std::vector<TraefikFlag> flags = traefik_flags_of(proxy);
  TraefikSetup setup{.count = 1,
                     .reads = providers_of(proxy),
                     .releases = tagged_traefik_releases(proxy).value_or(releases_by_flags(flags)),
                     .flags_decide = !may_have_static_file(proxy),
                     .serves_other_stacks = joins_one_of(proxy, external_networks)};
  const std::string own = "providers." + setup.label_provider();
  for (const TraefikFlag& flag : flags) {
    const std::string value = text::lower_case(flag.value);
    const std::vector<std::string> path = systems::split_at(flag.name, ".");
    if (path.size() > 1 && path[0] == "providers" && (path.size() > 2 || value != "false"))
      setup.providers.insert(path[1]);
    if (flag.name == own + ".exposedbydefault") setup.needs_enable = value == "false";
    if (flag.name == own + ".constraints") setup.one_of_labels = required_labels_in(flag.value);
    if (flag.name == "core.defaultrulesyntax") setup.keeps_old_syntax = value != "v3";
  }
  return setup;
}

TraefikSetup setup_of_both(TraefikSetup one, const TraefikSetup& other) {
  one.count += other.count;
  one.releases = {std::min(one.releases.from, other.releases.from), std::max(one.releases.until, other.releases.until)};
  one.flags_decide = one.flags_decide && other.flags_decide && one.keeps_old_syntax == other.keeps_old_syntax;
  one.needs_enable = one.needs_enable && other.needs_enable;
  one.serves_other_stacks = one.serves_other_stacks || other.serves_other_stacks;
  if (one.one_of_labels != other.one_of_labels) one.one_of_labels.clear();
  one.providers.insert(other.providers.begin(), other.providers.end());
  return one;
}

}  // namespace

std::vector<TraefikFlag> traefik_flags_of(const model::Service& proxy) {
  constexpr std::string_view kPrefix = "TRAEFIK_";
  std::vector<TraefikFlag> flags;
  for (const model::Text& line : proxy.entrypoint) add_traefik_flags(line, flags);
  for (const model::Text& line : proxy.command) add_traefik_flags(line, flags);
  if (!flags.empty()) return flags;
  for (const auto& [name, value] : proxy.env) {
    if (!name->starts_with(kPrefix)) continue;
    std::string dotted = text::lower_case(name->substr(kPrefix.size()));
    std::ranges::replace(dotted, '_', '.');
    flags.push_back({dotted, *value, value.is_given() ? &value : &name});
  }
  return flags;
}

bool may_have_static_file(const model::Service& proxy) {
  const systems::ProgramSettings settings = systems::settings_of(proxy);
  return settings.find({"configfile"}) != nullptr ||
         systems::contains_any(settings.files, {"traefik.y", "traefik.toml", "/etc/traefik ", "/etc/traefik/ "});
}

std::optional<docker::Releases> tagged_traefik_releases(const model::Service& proxy) {
  constexpr int kMostMajor = 3;  // A larger number is a tag of the user's own build.
  if (stackfile::image_word(proxy) != "traefik") return std::nullopt;
  const std::string image = stackfile::plain_image(proxy);
  const std::size_t colon = image.find(':', image.rfind('/') + 1);
  if (colon == std::string::npos) return std::nullopt;
  const std::string tag = image.substr(colon + 1);
  const std::optional<docker::Releases> releases = docker::parse_releases(tag.substr(tag.starts_with('v') ? 1 : 0));
  if (!releases || releases->from.major < 1 || releases->from.major > kMostMajor) return std::nullopt;
  return releases;
}

int TraefikSetup::major() const {
  const int first = releases.from.major;
  return first >= 3 || releases.until <= docker::Release{first + 1} ? first : 0;
}

std::string TraefikSetup::label_provider() const {
  if (count == 0 || (reads.services && major() == 0)) return "";
  return reads.services && major() >= 3 ? "swarm" : "docker";
}

TraefikSetup traefik_setup_of(const FileAndLayout& in) {
  constexpr std::size_t kMostRead = 16;  // The proxies are read again for each file, and no real Swarm has more.
  std::vector<const model::Service*> proxies = traefiks_for(in);
  if (proxies.empty()) return {};
  proxies.resize(std::min(proxies.size(), kMostRead));
  const auto any_reads = [&](bool TraefikProviders::*what) {
    return std::ranges::any_of(proxies, [&](const model::Service* each) { return providers_of(*each).*what; });
  };
  const TraefikProviders reads{any_reads(&TraefikProviders::services), any_reads(&TraefikProviders::containers)};
  const std::set<std::string> external_networks = external_networks_in(in);
  TraefikSetup all;
  for (const model::Service* proxy : proxies) {
    if (reads.services && !providers_of(*proxy).services) continue;
    const TraefikSetup own = setup_of_one(*proxy, external_networks);
    all = all.count == 0 ? own : setup_of_both(all, own);
  }
  all.reads = reads;
  if (reads.containers) all.providers.insert("docker");
  return all;
}

}  // namespace planner::rules
