#include "planner/edits/recipes/fitting.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::recipes {
namespace {

using Kind = OldSetting::Kind;
using yaml::YamlValue;

/// A secret that only the old user could read would stop the servers.
YamlValue readable_by_all(YamlValue grant) {
  constexpr int kAll = 0777, kRead = 0444, kRun = 0111;
  YamlValue* written = yaml::value_in(grant, "mode");
  const double number = written == nullptr ? -1.0 : docker::number_of(*written);
  if (!(number >= 0 && number <= kAll)) return grant;
  const int mode = static_cast<int>(number);
  *written = yaml::new_plain(fmt::format("0{:o}", mode | kRead | ((mode & kRun) != 0 ? kRun : 0)));
  return grant;
}

bool can_be_moved(const OldSetting& file, const FilePlaces& places) {
  const std::string target = file.target();
  if (file.kind != Kind::mount) return !target.empty();
  return places.data.empty() ||
         (!catalogue::lies_under(target, places.data) && !catalogue::lies_under(places.data, target));
}

}  // namespace

std::vector<RecipeStack::Path> Fitting::members() const {
  std::vector<RecipeStack::Path> all;
  for (const int number : {1, 2, 3}) all.push_back({"services", fmt::format("{}-member{}", prefix, number)});
  return all;
}

void take_unread_variables(Fitting& fitting, std::string_view names) {
  OldService& old = fitting.old;
  if (!fitting.image.is_official() || old.find(Kind::key, "command") || old.find(Kind::key, "entrypoint")) return;
  old.take_if([&](const OldSetting& each) { return each.kind == Kind::variable && text::is_listed(each.name, names); });
}

void take_image_or_warn(Fitting& fitting, std::string_view consequence) {
  if (fitting.image.maker == OldImage::Maker::other)
    fitting.warn(fmt::format("The recipe does not use your image, so {}.", consequence));
  else
    fitting.old.take(Kind::key, "image");
}

void keep_later_release(Fitting& fitting, const RecipeStack::Path& service, const ImageTag& old) {
  const std::string image = fitting.stack.original_value(service).get("image")->text;
  const std::string start = image.substr(0, image.find_first_of("0123456789", image.find(':')));
  const ImageTag own = read_tag(image.substr(start.size()));
  const std::string_view product = fitting.recipe.product;
  if (old.release > own.release) {
    const bool is_same_kind = fitting.image.is_official() && old.variant.starts_with(own.variant) &&
                              read_tag(fitting.image.tag).release == old.release;
    const std::string later = is_same_kind ? fitting.image.written : start + old.release_text() + own.variant;
    fitting.stack.set(service, "image", yaml::new_text(later));
    fitting.remark(fmt::format("The recipe runs {} {} in place of its own {}, so that it is not a downgrade.", product,
                               old.release_text(), own.release_text()));
    return;
  }
  const bool follows_series = old.release.size() < own.release.size() &&
                              std::equal(old.release.begin(), old.release.end(), own.release.begin());
  const std::string caveat = fmt::format(
      "The recipe runs {} {}, and your tag may pull a later release. If it does, set that release in the new stack "
      "file.",
      product, own.release_text());
  if (follows_series || docker::holds_variable(fitting.image.written)) fitting.warn(caveat);
}

void copy_definition(Fitting& fitting, const std::string& section, const std::string& name) {
  const YamlValue* written = fitting.old.definition(section, name);
  if (written == nullptr) return;
  fitting.stack.set({section}, name, written->is_null() ? yaml::new_mapping() : *written);
}

void move_keys(Fitting& fitting, const std::vector<std::string>& keys, const RecipeStack::Path& to) {
  for (const std::string& key : keys) {
    const std::optional<OldSetting> setting = fitting.old.take(Kind::key, key);
    if (!setting) continue;
    RecipeStack::Path mapping = to;
    mapping.insert(mapping.end(), setting->path.begin(), setting->path.end() - 1);
    fitting.stack.set(mapping, setting->path.back(), setting->value);
  }
}

void pass_on_env_files(Fitting& fitting, const RecipeStack::Path& to) {
  const std::vector<std::string>& unread = fitting.old.as_read().unread_files;
  if (unread.empty()) return move_keys(fitting, {"env_file"}, to);
  fitting.stack.set(to, "env_file", fitting.old.find(Kind::key, "env_file")->value);
  fitting.warn(fmt::format("The env file {} cannot be read, so the recipe may not use all its variables.",
                           text::shortened(unread.front())));
}

void move_files(Fitting& fitting, const FilePlaces& places, const std::function<bool(const OldSetting&)>& wanted) {
  const auto is_moved = [&](const OldSetting& each) { return can_be_moved(each, places) && wanted(each); };
  for (const OldSetting& file : fitting.old.take_if(is_moved)) {
    const std::string& key = file.path.front();
    copy_definition(fitting, key, source_of(file.value));
    if (file.kind != Kind::mount) {
      fitting.stack.append(places.objects, key, places.other_user ? readable_by_all(file.value) : file.value);
      continue;
    }
    for (const RecipeStack::Path& service : places.mounts) fitting.stack.append(service, key, file.value);
    fitting.moved_mounts.push_back(file);
  }
}

bool move_file_at(Fitting& fitting, const FilePlaces& places, std::string path) {
  if (path.starts_with("/var/run/")) path.erase(0, std::string_view("/var").size());
  const auto has_file = [&](const OldSetting& each) {
    if (!can_be_moved(each, places)) return false;
    // Which secret a variable names is known only when the stack is deployed.
    return catalogue::lies_under(path, each.target()) || (each.kind == Kind::secret && docker::holds_variable(path));
  };
  move_files(fitting, places, has_file);
  return std::ranges::any_of(fitting.old.as_read().all, has_file);
}

bool is_time_zone_file(const OldSetting& file) { return file.name == "/etc/localtime" || file.name == "/etc/timezone"; }

std::string only_variable_of(const std::string& text) {
  const docker::Template parts = docker::parse_template(text).value_or(docker::Template());
  return parts.size() == 1 ? parts.front().name : "";
}

bool may_be_empty(const std::string& text) {
  const docker::Evaluated unset = docker::evaluate(docker::parse_template(text).value_or(docker::Template()), {});
  return unset.text.empty() && unset.missing.empty();
}

yaml::YamlValue required_password(std::string_view variable) {
  return yaml::new_text(fmt::format("${{{}:?set it to the password}}", variable));
}

}  // namespace planner::recipes
