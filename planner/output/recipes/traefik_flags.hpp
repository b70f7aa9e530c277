#pragma once
// Parses and matches Traefik's command-line flags, so that the settings of a user's Traefik can be copied to a
// generated stack with Traefik 3. As in Traefik, names are compared without regard to case.
#include <string>
#include <string_view>
#include <vector>

namespace planner::recipes {

struct TraefikFlag {
  /// The name is as written, without the leading dashes: "entryPoints.web.address". For a word that is not a flag, the
  /// name is empty and `value` holds the word.
  std::string name;
  /// A flag that is written without a value gets "true".
  std::string value;

  /// Returns "--name=value", or only the value if the name is empty.
  std::string text() const;
  /// Returns true if the flag's name is `other`.
  bool is(std::string_view other) const;
  /// Returns true if Traefik reads the value as true. A ${VARIABLE:-default} counts as its default.
  bool is_on() const;
  /// Returns true if the name begins with the dot-separated segments of `pattern`, where * matches any one segment.
  bool is_under(std::string_view pattern) const;
  /// Returns the second segment of the name, which names an entry point or a certificate resolver: "web" for
  /// entryPoints.web.address.
  std::string subject() const;
};

/// Reads "--name", "--name=value" and "--name value".
std::vector<TraefikFlag> traefik_flags_in(const std::vector<std::string>& words);

/// Returns true if the router rule `written` appears to use syntax of Traefik 2. Traefik 3 allows one value for each
/// matcher, has no placeholders, and renames some matchers.
/// Source: https://doc.traefik.io/traefik/migrate/v2-to-v3-details/
bool needs_syntax_of_version_2(const std::string& written);

/// Changes a reference such as auth@docker in the value to auth@swarm, as Traefik 3 calls it in a Swarm. Only flags
/// whose name ends in .middlewares, .service, .options or .serversTransport change.
TraefikFlag with_swarm_provider(TraefikFlag flag);

}  // namespace planner::recipes
