#pragma once
// What a service tells its program, whether by flag, variable or a line of a script. All text is in lower case.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/input/stackfile/plain_image.hpp"
#include "planner/input/systems/whole_words.hpp"

namespace planner::systems {

struct Setting {
  std::string written;  // the name in the user's spelling: "--initial-cluster", "ETCD_INITIAL_CLUSTER"
  std::string key;      // "initial_cluster", "etcd_initial_cluster"
  std::string value;    // empty for a flag without one, and in a snapshot that leaves values out

  bool is_off() const { return value == "false" || value == "no" || value == "off" || value == "0"; }
  bool is_true() const { return value == "true" || value == "yes" || value == "on" || value == "1"; }
  bool is_flag() const { return written.starts_with('-'); }
  /// False if a snapshot has left the value out, or if a variable or a template decides it.
  bool is_shown() const;
  /// True if its key is `end`, or ends in it after an underscore.
  bool has_key(std::string_view end) const;
};

struct ProgramSettings {
  std::vector<Setting> settings;   // flags first, because they win over variables
  std::vector<std::string> words;  // of the entrypoint and the command; of a path, its last part
  std::string command;             // the entrypoint and the command
  std::string text;                // the entrypoint, the command and the values of all variables
  std::string image;               // with its tag, and without the registry docker.io
  std::string files;               // names of what is mounted: volumes, configs and secrets

  /// The first setting whose key is one of `keys` or ends in one after an underscore. Null if there is none.
  const Setting* find(Words keys) const;
  /// The same for keys with spaces between them, as a System has them.
  const Setting* find_listed(std::string_view keys) const;
  /// The same for all of them, with their values joined by spaces.
  std::string all(Words keys) const;
  /// The value of what `find` returns; empty if there is none.
  std::string value(Words keys) const;
  /// True if one of `names` is a word of the entrypoint or the command.
  bool runs(Words names) const;
};

ProgramSettings settings_of(const model::Service& service);

/// "initial_cluster" for "--initial-cluster" and "INITIAL.CLUSTER".
std::string key_of(std::string_view name);

/// The doubt about a setting that decides what a cluster survives, and is not shown.
std::string value_not_shown(const Setting& setting);

/// Variables are replaced by their defaults; one without a default becomes "$name".
std::string plain_text(const model::Text& text);

using stackfile::image_word;

/// The parts between any of `separators`, without empty ones.
std::vector<std::string> split_at(std::string_view text, std::string_view separators);

/// For signs such as "{{". Words are found with `has_word`.
bool contains_any(std::string_view text, Words parts);

/// The number at the start of the text, after quotes and signs of assignment; `otherwise` if there is none.
int number_in(std::string_view text, int otherwise = 0);

/// "zk1:2888" for each entry of a list such as "server.1=zk1:2888:3888,2@zk2:2888 nats://user:word@zk3".
std::vector<std::string> addresses_in(std::string_view list);

}  // namespace planner::systems
