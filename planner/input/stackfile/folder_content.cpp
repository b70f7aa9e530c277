#include "planner/input/stackfile/folder_content.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/appwrite_services.hpp"
#include "planner/input/stackfile/sqlite_file.hpp"

namespace planner::stackfile {
namespace {

using catalogue::Holds;
using catalogue::Product;
using catalogue::Role;

/// `pattern` is one of Product::holds_nothing_with.
bool has_setting(std::string_view pattern, const model::Service& service, const std::vector<std::string>& words) {
  const std::string_view name = pattern.substr(0, pattern.find_first_of("=*"));
  const auto fits = [&](std::string_view key, std::string_view value) {
    if (pattern.ends_with('*')) return key.starts_with(name);
    return key == name && (name == pattern || text::same_word(value, pattern.substr(name.size() + 1)));
  };
  for (std::size_t i = 0; i < words.size(); ++i)
    if (fits(words[i], i + 1 < words.size() ? std::string_view(words[i + 1]) : "")) return true;
  return std::ranges::any_of(
      service.env, [&](const model::Pair& each) { return each.has_value() && fits(*each.name, *each.value); });
}

/// A node of Elasticsearch or OpenSearch may only pass requests on.
bool has_no_role_with_data(const model::Service& service, const std::vector<std::string>& words) {
  const auto lacks_data = [](const std::string& roles) {
    const auto has = [&](const char* word) { return roles.find(word) != std::string::npos; };
    return !roles.ends_with(',') && std::ranges::none_of(std::array{"$", "data", "master", "manager"}, has);
  };
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i - 1].ends_with("node.roles")) return lacks_data(words[i]);
  const model::Text* roles = variable_of(service, "node.roles");
  return roles != nullptr && !roles->withheld && lacks_data(**roles);
}

/// Only the API of Appwrite has uploads, and only without a bucket.
bool is_appwrite_without_uploads(const model::Service& service, const std::vector<std::string>& words) {
  return is_appwrite(service) &&
         (!words.empty() || is_replaced_by_bucket(service, {.target = model::Text("/storage/uploads")}));
}

/// People also use the image of a server for a script that sets something up.
bool may_run_only_script(const Product& product, const model::Service& service, const std::vector<std::string>& words) {
  const auto program = [](const std::string& word) { return std::string_view(word).substr(word.rfind('/') + 1); };
  const auto starts_server = [&](const std::string& word) {
    return catalogue::has_name(product.servers, program(word)) || catalogue::has_name(product.images, program(word)) ||
           word.find("entrypoint") != std::string::npos;
  };
  const auto is_chore = [&](const std::string& word) { return text::is_listed(program(word), " curl wget mc "); };
  if (words.empty() || std::ranges::any_of(words, starts_server)) return false;
  const bool ends_asleep = words.size() > 1 && program(words[words.size() - 2]) == "sleep";
  return model::is_run_once(service) || service.restart_condition() == "none" || ends_asleep ||
         std::ranges::any_of(words, is_chore);
}

/// A variable that the deploy fills in may name a database server.
bool uses_built_in_database(const Product& product, const model::Service& service) {
  const auto may_choose_database = [](const model::Pair& each) {
    const std::string name = text::lower_case(*each.name);
    return (each.value.withheld || each.value.how() == model::Given::at_deploy) &&
           (name.find("db") != std::string::npos || name.find("database") != std::string::npos);
  };
  if (product.sqlite == catalogue::Sqlite::never || std::ranges::any_of(service.env, may_choose_database)) return false;
  const std::optional<SqliteFile> file = find_sqlite(service);
  return file && (file->in_settings ? !file->unmounted_path.empty() : file->certain);
}

}  // namespace

std::string last_word_of(const std::string& name) {
  const std::string path = text::lower_case(name.substr(0, name.find_last_not_of('/') + 1));
  return path.substr(path.find_last_of("/-_.") + 1);
}

bool holds_uploads(const model::Service& service, const model::Mount& mount) {
  constexpr std::string_view kSure = " upload uploads media mediafiles attachments photos avatars ";
  const std::string target = last_word_of(*mount.target);
  return text::is_listed(target, kSure) || text::is_listed(last_word_of(*service.source_in_stack(mount)), kSure);
}

bool holds_assets(const model::Mount& mount) {
  return text::is_listed(last_word_of(*mount.target), " files images pictures documents static staticfiles assets ");
}

FolderContent content_of(const Product& product, const model::Service& service, const std::vector<std::string>& words,
                         bool has_unseen_settings) {
  if (product.role == Role::database) return FolderContent::lasting;
  const bool is_transient = product.role == Role::cache || product.role == Role::queue;
  if (is_transient || product.holds == Holds::nothing || (!product.is_store() && product.layouts.empty()) ||
      has_no_role_with_data(service, words) || is_appwrite_without_uploads(service, words))
    return FolderContent::replaceable;

  if (product.id == "consul" && std::ranges::count(words, "-server") == 0) return FolderContent::replaceable;

  const auto is_set = [&](std::string_view pattern) { return has_setting(pattern, service, words); };
  const bool is_elsewhere = std::ranges::any_of(product.holds_nothing_with, is_set);
  if (is_elsewhere && product.sqlite == catalogue::Sqlite::never) return FolderContent::replaceable;
  if (may_run_only_script(product, service, words)) return FolderContent::possible;
  if (product.is_store()) return FolderContent::lasting;

  const bool may_be_elsewhere = is_elsewhere || (has_unseen_settings && !product.holds_nothing_with.empty());
  if (product.holds == Holds::data && !may_be_elsewhere) return FolderContent::lasting;
  return !has_unseen_settings && uses_built_in_database(product, service) ? FolderContent::lasting
                                                                          : FolderContent::possible;
}

}  // namespace planner::stackfile
