#pragma once
// Collects the settings that a service passes to its program, by flag, environment variable or a line of a script, in
// one searchable form. swarmplan recognises clusters and dependencies from these settings. All text except
// Setting::written is in lower case.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/model/service.hpp"
#include "planner/input/systems/whole_words.hpp"

namespace planner::systems {

/// Holds one flag or variable.
struct Setting {
  /// The user spelled the name like this: "--initial-cluster" or "ETCD_INITIAL_CLUSTER".
  std::string written;
  /// The key is the normalised name: "initial_cluster" or "etcd_initial_cluster".
  std::string key;
  /// The value is empty for a flag without one, and if the input is a snapshot of a running Swarm that omits values.
  std::string value;

  bool is_off() const { return value == "false" || value == "no" || value == "off" || value == "0"; }
  bool is_true() const { return value == "true" || value == "yes" || value == "on" || value == "1"; }
  bool is_flag() const { return written.starts_with('-'); }
  /// Returns false if the value is unknown, because a snapshot omits it or a variable or a template decides it.
  bool is_shown() const;
  /// Returns true if the key equals `end`, or ends with an underscore followed by `end`. For example, "initial_cluster"
  /// matches the key "etcd_initial_cluster".
  bool has_key(std::string_view end) const;
};

/// Holds all settings of one service. The parameter type Words is a braced list of strings.
struct ProgramSettings {
  /// Flags come first, because they take precedence over variables.
  std::vector<Setting> settings;
  /// These are the words of the entrypoint and the command, except those that contain ":" or "=". A path is cut to its
  /// last component: "/usr/bin/etcd" gives "etcd".
  std::vector<std::string> words;
  /// The entrypoint and the command are joined into this line.
  std::string command;
  /// This string is `command`, followed by the value of each environment variable on a new line.
  std::string text;
  /// The image name includes its tag, but not the registry docker.io.
  std::string image;
  /// This string has the sources and targets of all mounts, configs and secrets, separated by spaces.
  std::string files;

  /// Tries the keys in order, and returns the first setting for which Setting::has_key is true, or null.
  const Setting* find(Words keys) const;
  /// Works like `find` for a list of keys that are separated by spaces.
  const Setting* find_listed(std::string_view keys) const;
  /// Returns the values of all settings that match one of the keys, joined by spaces.
  std::string all(Words keys) const;
  /// Returns the value of the setting that `find` returns, or an empty string if there is none.
  std::string value(Words keys) const;
  /// Returns true if one of `names` is a word of the entrypoint or the command.
  bool runs(Words names) const;
};

/// Collects the settings from the entrypoint, the command and the environment, including flags inside variables such as
/// JAVA_OPTS. The result is valid until the service is edited or destroyed.
const ProgramSettings& settings_of(const model::Service& service);

/// Normalises a name: "--initial-cluster" and "INITIAL.CLUSTER" both give "initial_cluster".
std::string key_of(std::string_view name);

/// Returns the clause "the input does not show the value of NAME", with which reports explain an uncertain result.
std::string value_not_shown(const Setting& setting);

/// Returns the text in lower case, with variables replaced by their defaults. A variable without one becomes "$name". A
/// model::Text is a string from the definition of a service, and may contain ${VARIABLES}.
std::string plain_text(const model::Text& text);

/// Returns the last component of a service's image name: "etcd" for "quay.io/coreos/etcd:v3.5".
using catalogue::program_name;

/// Splits the text at each character that is in `separators`, and drops empty pieces.
std::vector<std::string> split_at(std::string_view text, std::string_view separators);

/// Returns true if the text contains one of the substrings, such as "{{". Use `has_word` to match whole words.
bool contains_any(std::string_view text, Words parts);

/// Returns the number at the start of the text, after any spaces, quotes, ":" and "=". Returns `otherwise` if there is
/// no number from 0 to 1000.
int number_in(std::string_view text, int otherwise = 0);

/// Returns the host and any first port, such as "zk1:2888", of each entry of a list such as
/// "server.1=zk1:2888:3888,2@zk2:2888 nats://user:word@zk3".
std::vector<std::string> addresses_in(std::string_view list);

}  // namespace planner::systems
