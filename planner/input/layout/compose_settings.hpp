#pragma once
// Takes out of a spec what is written in the language of Compose. It becomes YAML with positions in the spec, which
// input/compose reads like an override file.
#include <map>
#include <string>

#include "planner/base/model/service.hpp"
#include "planner/input/layout/decode.hpp"

namespace planner::layout {

inline constexpr std::string_view kObjectSections[] = {"networks", "volumes", "secrets", "configs"};

/// What a spec and its bases say about one stack.
struct ComposeSettings {
  std::map<std::string, model::ComposeKeys, std::less<>> services;
  yaml::YamlValue objects;  // It has the keys of kObjectSections.
};

/// Moves the settings out of `stack`, which is a whole file or its table [stacks.NAME], and merges them over those of
/// the bases. The spec's own keys stay, and so do unknown ones. Reports two keys for one setting.
void take_compose_settings(Decoder& decoder, toml::table& stack, const Path& path, ComposeSettings& settings);

}  // namespace planner::layout
