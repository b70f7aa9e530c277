#pragma once
// What the image and the flags of Traefik say about how it reads labels.
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/base/docker/release.hpp"
#include "planner/rules/traefik_providers.hpp"

namespace planner::rules {

struct TraefikFlag {
  std::string name;   // in lower case, also of a variable: "providers.swarm.network"
  std::string value;  // "true" if it has none
  const model::Text* written = nullptr;
};

/// Traefik ignores its variables as soon as it has a flag, so they are returned only if it has none.
std::vector<TraefikFlag> traefik_flags_of(const model::Service& proxy);

/// With such a file, Traefik ignores its flags.
bool may_have_static_file(const model::Service& proxy);

/// Nullopt if the image has another name, or a tag such as latest.
std::optional<docker::Releases> tagged_traefik_releases(const model::Service& proxy);

struct RequiredLabel {
  std::string name, value;
  bool operator==(const RequiredLabel&) const = default;
};

/// Labels do not say for which proxy they are. So of several, a field is strict only if it is strict for all of them.
struct TraefikSetup {
  int count = 0;  // of the Traefiks in the files; with 0, nothing below is known
  TraefikProviders reads = {};
  docker::Releases releases = {{}, docker::kAfterAll};
  bool flags_decide = false;                     // no configuration file may overrule them
  bool needs_enable = false;                     // exposedByDefault is false
  bool keeps_old_syntax = false;                 // core.defaultRuleSyntax is v2
  bool serves_other_stacks = false;              // it is on an external network
  std::optional<RequiredLabel> constraint = {};  // if its constraints ask for one label
  std::set<std::string> providers = {};          // "swarm", "file"

  /// 0 if it is not known.
  int major() const;
  /// The name after the @ of what labels define: "swarm" or "docker". Empty if it is not known.
  std::string label_provider() const;
};

/// Of the Traefiks that read the labels of services, or if there is none, of those that read the labels of containers.
TraefikSetup traefik_setup_of(const FileAndLayout& in);

}  // namespace planner::rules
