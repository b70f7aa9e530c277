// Source: github.com/valkey-io/valkey-container, Dockerfile.template and docker-entrypoint.sh.
#include "planner/edits/recipes/fit_valkey.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::recipes {
namespace {

constexpr int kTestedValkey = 9;

/// An older release is replaced by the tested one, which can read its files.
std::string valkey_image(Fitting& fitting) {
  const auto image_with = [](const auto& release) { return fmt::format("valkey/valkey:{}-alpine", release); };
  if (!fitting.image.is_official()) return image_with(kTestedValkey);
  const ImageTag tag = read_tag(fitting.image.tag);
  const int major = tag.release.empty() ? 0 : tag.release.front();
  if (major == 0 || docker::holds_variable(fitting.image.written))
    fitting.warn(fmt::format("Your tag does not show its release of Valkey. Check that it is not later than {}.",
                             major < kTestedValkey ? std::to_string(kTestedValkey) : tag.release_text()));
  else if (major < kTestedValkey)
    fitting.warn(fmt::format("The recipe runs Valkey {}, and you had {}.", kTestedValkey, major));
  if (major < kTestedValkey) return image_with(kTestedValkey);
  if (tag.variant.find("-alpine") != std::string::npos) return fitting.image.written;
  const std::string candidate = tag.variant.starts_with("-rc") ? tag.variant.substr(0, tag.variant.find('-', 1)) : "";
  return image_with(tag.release_text() + candidate);
}

}  // namespace

bool replaces_valkey(const Fitting& fitting) {
  return stackfile::product_in_recipe(fitting.recipe, fitting.old.service()) == stackfile::kValkey;
}

void switch_to_valkey(Fitting& fitting) {
  fitting.stack.set({"x-server"}, "image", yaml::new_text(valkey_image(fitting)));
  fitting.stack.set({"x-server"}, "user", yaml::new_text("valkey"));
  fitting.stack.replace("redis-server /tmp/", "valkey-server /tmp/");
  fitting.stack.replace("timeout 2 redis-cli ", "timeout 2 valkey-cli ");
  fitting.stack.replace("# Redis that survives", "# Valkey that survives");
}

std::vector<std::string> take_extra_flags(Fitting& fitting, const ServerArguments& arguments) {
  const OldSetting* flags = fitting.old.find(OldSetting::Kind::variable, "VALKEY_EXTRA_FLAGS");
  const bool has_entrypoint = std::ranges::count(fitting.old.as_read().all, "entrypoint", &OldSetting::name) > 0;
  const bool runs_script = arguments.by_shell || fitting.old.find(OldSetting::Kind::key, "command") != nullptr;
  if (flags == nullptr || !replaces_valkey(fitting) || has_entrypoint || runs_script) return {};
  // The entrypoint splits the value at spaces, and reads no quotes.
  if (flags->value.text.find_first_of("\"'\\") != std::string::npos) return {};
  std::optional<std::vector<std::string>> words = words_of_command(flags->value.text);
  if (!words) return {};
  fitting.old.note_copy_of(*flags);
  fitting.old.take(OldSetting::Kind::variable, "VALKEY_EXTRA_FLAGS");
  return std::move(*words);
}

}  // namespace planner::recipes
