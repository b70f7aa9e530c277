#pragma once
// Prints JSON: the one way for every emitter.
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "planner/output/languages/languages.hpp"

namespace planner {
inline namespace languages {

using Json = nlohmann::ordered_json;

struct JsonLanguage {
  /// A string, with its quotes.
  static std::string quote(std::string_view text);
  static JsonText value(const Json& value, int indent);
};

/// Returns an empty object with room for this many keys. An ordered object copies all its values, with everything in
/// them, each time that it grows, so use this one for large values.
Json json_object_for(std::size_t keys);

/// On one line if `indent` is negative. Bytes that are not UTF-8 are replaced; a terminal shows all characters.
inline JsonText json_text(const Json& value, int indent = 2) { return JsonLanguage::value(value, indent); }

}  // namespace languages
}  // namespace planner
