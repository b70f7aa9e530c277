#pragma once
// Derives the version and the configuration of the reverse proxy Traefik from the image, command and environment of its
// service. Lint rules need both to tell how Traefik reads the labels of other services. A provider is Traefik's term
// for a source of routes, such as Swarm labels or a file. `in` holds the parsed stack file that is being linted
// (`in.stack`) and the files that are deployed with it.
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/base/docker/release.hpp"
#include "planner/rules/traefik_providers.hpp"

namespace planner::rules {

/// TraefikFlag holds one setting from a command-line flag or from a TRAEFIK_* environment variable.
struct TraefikFlag {
  std::string name;   // The name is in lower case with dots, even for a variable: "providers.swarm.network".
  std::string value;  // A flag without a value has "true".
  const model::Text* written = nullptr;  // `written` points to the text in the stack file that contains the setting.
};

/// Returns the flags of `proxy` or, if it has none, its TRAEFIK_* variables. Traefik ignores the variables as soon as
/// it has a flag.
std::vector<TraefikFlag> traefik_flags_of(const model::Service& proxy);

/// Returns true if `proxy` may have a static configuration file, such as traefik.yml. Traefik then ignores its flags.
bool may_have_static_file(const model::Service& proxy);

/// Returns the range of versions that the image tag stands for. Returns nullopt if the image is not named traefik, or
/// if its tag is not a version, such as latest.
std::optional<docker::Releases> tagged_traefik_releases(const model::Service& proxy);

/// Traefik's `constraints` option can make it ignore all services that lack this label.
struct RequiredLabel {
  std::string name, value;
  bool operator==(const RequiredLabel&) const = default;
};

/// TraefikSetup combines the configurations of the Traefik services in the stack files. A service's labels do not say
/// which Traefik should read them, so a restriction, such as `constraint`, is recorded only if every Traefik has it.
struct TraefikSetup {
  int count = 0;  // This many Traefik services were combined. With 0, nothing below is known.
  /// `reads.services` is true if Traefik reads service labels, and `reads.containers` if it reads container labels.
  TraefikProviders reads = {};
  docker::Releases releases = {{}, docker::kAfterAll};  // Traefik's version lies in this range.
  /// If true, the fields that come from flags are reliable: may_have_static_file is false for every Traefik, and all
  /// agree on `keeps_old_syntax`.
  bool flags_decide = false;
  bool needs_enable = false;         // Services need traefik.enable=true, because exposedByDefault is false.
  bool keeps_old_syntax = false;     // The option core.defaultRuleSyntax is v2.
  bool serves_other_stacks = false;  // At least one Traefik is on an external network.
  std::vector<RequiredLabel> one_of_labels = {};  // Unless it is empty, the constraints ask for one of these.
  /// At least one Traefik enables each of these providers, such as "swarm" and "file".
  std::set<std::string> providers = {};

  /// Returns Traefik's major version, or 0 if it is not known.
  int major() const;
  /// Returns the provider that reads the labels, as in the reference zip@swarm: "swarm", "docker", or "" if unknown.
  std::string label_provider() const;
};

/// Returns the combined setup of the Traefik services that read service labels or, if there are none, of those that
/// read container labels. It searches the stack file in `in` and the files that are deployed with it.
TraefikSetup traefik_setup_of(const FileAndLayout& in);

}  // namespace planner::rules
