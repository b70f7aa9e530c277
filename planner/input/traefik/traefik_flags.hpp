#pragma once
// Reads the static configuration of the reverse proxy Traefik from command-line flags or TRAEFIK_* variables. As in
// Traefik, names are compared without regard to case.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::traefik {

/// A Flag holds one setting, from the command line or from a variable.
struct Flag {
  /// The name is as written, without the leading dashes: "entryPoints.web.address". That of a variable is in lower
  /// case, with dots. For a word that is not a flag, the name is empty and `value` holds the word.
  std::string name;
  /// A flag that is written without a value gets "true".
  std::string value;
  /// The flag takes these words of the list that read_flags got. They differ for "--name value".
  std::size_t first_word = 0, last_word = 0;

  // Only flags_of sets the next three.
  const model::Text* written = nullptr;    // The flag begins in this text of the service.
  model::Given how = model::Given::fixed;  // The value may depend on a ${VARIABLE}.
  bool is_variable = false;                // The setting comes from the environment.

  /// Returns "--name=value", or only the value if the name is empty.
  std::string text() const;
  /// Returns true if the name matches the dot-separated segments of `pattern`, where * matches any one segment.
  bool is(std::string_view pattern) const;
  /// Works like `is`, but the name may have further segments.
  bool is_under(std::string_view pattern) const;
  /// These two return true if Traefik reads the value as true, or as false. A ${VARIABLE:-default} counts as its
  /// default. Any other variable is neither.
  bool is_on() const;
  bool is_off() const;
  /// Returns the second segment of the name, which names an entry point, a provider or a certificate resolver: "web"
  /// for entryPoints.web.address.
  std::string subject() const;
};

/// Reads "--name", "--name=value" and "--name value" from the words of a command.
std::vector<Flag> read_flags(std::span<const std::string> words);

/// Returns the TRAEFIK_* variables of `proxy`, whether or not Traefik reads them.
std::vector<Flag> flags_in_environment(const model::Service& proxy);

/// Returns the flags of `proxy`, also those in a shell script, or else its TRAEFIK_* variables. Traefik ignores the
/// variables as soon as it has a flag. All results have a name, and point into `proxy`.
std::vector<Flag> flags_of(const model::Service& proxy);

/// Returns the last flag that `is(pattern)`, which is the one that counts, or null if there is none.
const Flag* find_flag(std::span<const Flag> flags, std::string_view pattern);

/// Returns true if the flags turn on a group of options, such as "providers.swarm". Any option in it does that too.
bool enables(std::span<const Flag> flags, std::string_view pattern);

}  // namespace planner::traefik
