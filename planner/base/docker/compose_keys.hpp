#pragma once
// Each key of a compose file: how `docker stack deploy` treats it, and how swarmplan converts it. Sources:
// github.com/docker/cli cli/compose: schema/data/config_schema_v3.{0..13}.json (places, versions and types of keys),
// types/types.go (ignored and forbidden keys), convert/*.go (keys that are read). For the Compose Specification, which
// deploy does not follow: github.com/compose-spec/compose-spec.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/value_forms.hpp"

namespace planner::docker {

/// How deploy treats a key with a value of the right type.
enum class Treatment {
  taken,
  warned,      // "Ignoring unsupported options", although it obeys `restart`
  deprecated,  // "Ignoring deprecated options"
  ignored,     // silently ignored
  forbidden,   // refuses the file: "unsupported options"
  refused,     // refuses the file: "Additional property … is not allowed"
};

/// How swarmplan converts it.
enum class Outcome {
  kept,
  rewritten,
  needless,  // left out, and the service runs the same without it
  left_out,  // with a warning
  refused,
};

/// The types that deploy accepts, combined with |. kNumber includes whole numbers.
using Shapes = unsigned;
constexpr Shapes kText = 1, kInteger = 2, kNumber = 4, kBoolean = 8, kList = 16, kMap = 32, kNull = 64, kAny = 127;

/// Further conditions of the schemas and the client, combined with |.
using Traits = unsigned;
constexpr Traits kCast = 1,  // the client converts a text with a variable to a number or boolean: loader/interpolate.go
    kOnce = 2,               // a list without duplicates: uniqueItems
    kPlainName = 4,          // the name (`*`) must match [a-zA-Z0-9._-]+; otherwise it must not be empty
    kEmptyName = 8,          // the name (`*`) may be empty
    kSourced = 16,           // engines refuse the mapping without `source`
    kOneKey = 32,            // engines refuse the mapping if it has several keys
    kNoReal = 64,            // the client refuses 2.0 and 1e3, or crashes: transformUlimits in loader/loader.go
    kTimeAsText = 128;       // the client makes a text of 2024-01-01, though it takes no number: seen with client 28

struct Value {
  Shapes shapes = kAny;
  Traits traits = 0;
  Form form = Form::any;
  std::string_view required = {};  // required keys of the mapping, separated by blanks

  // NOLINTNEXTLINE(google-explicit-constructor): most rows have only shapes
  constexpr Value(Shapes taken, Traits also = 0, Form of = Form::any, std::string_view needed = {})
      : shapes(taken), traits(also), form(of), required(needed) {}

  constexpr bool has(Traits trait) const { return (traits & trait) != 0; }
};

constexpr int kNever = -1;
constexpr int kNewestFormat = 13;    // minor number of the newest format version, 3.13
constexpr int kNamelessFormat = 10;  // from 3.10 on a file may omit its version

struct ComposeKey {
  std::string_view path;  // "services.*.deploy.replicas": * is any name, [] a list item, x-* any x- key
  int since = 0;          // format version 3.N that added it; kNever if deploy refuses it
  Value value = kAny;
  Treatment treatment = Treatment::taken;
  Outcome outcome = Outcome::kept;
  std::string_view instead = {};  // what to write in a stack instead; empty if Swarm has no equivalent
};

/// Returns the types of a value as deploy reads it for this key. A text with a variable has every type to which the
/// client can convert it. Returns 0 for a timestamp, which the client's YAML parser changes.
Shapes shapes_of(const yaml::YamlValue& value, const ComposeKey& key);

/// For a key with kCast: kBoolean, kNumber or kInteger, whichever the client makes of the value of a variable.
Shapes cast_of(const ComposeKey& key);

/// True if the client can make that of the text. It reads decimal numbers only.
bool can_be_cast(std::string_view text, Shapes cast);

/// Names the types for messages: "a whole number or a text".
std::string words_of_shapes(Shapes shapes);

/// True if the name is valid for the `*` at the end of the key's path.
bool may_be_named(const ComposeKey& key, std::string_view name);

/// Returns the whole table: the file and its objects, connections, deploy, process. Each part is sorted by path.
std::span<const std::span<const ComposeKey>> compose_keys();

/// A row of the table with the rows below it, for those who walk down a file.
struct KeyBranch {
  std::string_view name;            // the last part of the path
  const ComposeKey* key = nullptr;  // null at the top
  std::vector<KeyBranch> below = {};

  /// Returns the branch for a key of this mapping: its own, else that of "x-…", else that of names (`*`), else null.
  const KeyBranch* entry(std::string_view written) const;

  /// Returns the branch for the items of this list; null if the table says nothing of them.
  const KeyBranch* items() const;
};

/// Returns the branch of the whole file.
const KeyBranch& compose_key_tree();

const ComposeKey* find_compose_key(std::string_view path);

/// Finds a key below `parent` ("services.*"), including "x-…" and names (`*`). Returns null if neither deploy nor the
/// Compose Specification has the key; deploy then refuses the file.
const ComposeKey* find_compose_key(std::string_view parent, std::string_view key);

/// Reads the `version` of a stack or compose file.
/// "3.8" → 8; "" and "3" → the newest. Returns nullopt if deploy does not have the version.
std::optional<int> parse_format_version(std::string_view text);

// The parts of the table of keys. Each has its own file.

std::span<const ComposeKey> object_keys();
std::span<const ComposeKey> connection_keys();
std::span<const ComposeKey> deploy_keys();
std::span<const ComposeKey> process_keys();

}  // namespace planner::docker
