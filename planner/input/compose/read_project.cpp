// Reads the files of a Compose project into one tree, and follows `include` and `extends`.
//
// An included project has its own folder and env files. It is read as a whole, and the file that includes it is merged
// over it. A service that extends another is merged over that one, whose file has its own folder and the same
// variables. Source: github.com/compose-spec/compose-go loader.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "planner/base/docker/variables.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::compose {
namespace {

using NamedBy = model::ComposeFile::NamedBy;

bool is_remote(std::string_view path) {
  return path.find("://") != std::string_view::npos || path.starts_with("git@") || path.starts_with("github.com/");
}

/// Returns the items of a list, or else the value itself. It is empty if the value is missing.
std::span<const yaml::YamlValue> one_or_several(const yaml::YamlValue* value) {
  if (value == nullptr || value->is_null()) return {};
  return value->is_sequence() ? std::span(value->items) : std::span(value, 1);
}

bool extends_another(const yaml::YamlField& service) { return service.value.find("extends") != nullptr; }

/// The services that `extends` can name in one file.
struct ServicesOfFile {
  int file = 0;
  yaml::YamlValue written = {};   // They are as in the file.
  yaml::YamlValue included = {};  // They are in the long form.
};

class ProjectReader {
 public:
  explicit ProjectReader(Conversion& conversion) : conversion_(conversion) {}

  /// Merges a file into `project`, which has the earlier ones.
  void add_file(yaml::YamlValue& project, int file, const text::SourceRange& named_at) {
    including_.push_back(conversion_.source.files[at(file)]);
    if (auto documents = read_documents(conversion_, file, named_at))
      for (yaml::YamlValue& document : *documents) add_document(project, std::move(document), file);
    including_.pop_back();
  }

 private:
  void add_document(yaml::YamlValue& project, yaml::YamlValue document, int file) {
    const yaml::YamlValue* services = document.get("services");
    const bool extends = services != nullptr && std::ranges::any_of(services->entries, extends_another);
    if (!extends && document.find("include") == nullptr) {
      if (convert_to_long_form(conversion_, document)) merge_compose(project, std::move(document), &conversion_);
      return;
    }
    conversion_.has_references = true;
    remove_replaced(project, document);
    yaml::YamlValue whole = read_includes(yaml::take(document, "include").value_or(yaml::YamlValue()));
    whole.where = document.where;
    if (extends) resolve_extensions(whole, document, file);
    if (!convert_to_long_form(conversion_, document)) return;
    merge_compose(whole, std::move(document), &conversion_);
    merge_compose(project, std::move(whole), &conversion_);
  }

  /// Returns a text whose value must be known now, or nullopt after reporting an error.
  std::optional<std::string> text_now(yaml::YamlValue value, const std::string& path) {
    interpolate_text(conversion_, value, path);
    conversion_.use_default(value, path);
    if (!value.is_scalar() || value.text.empty())
      conversion_.error(value, path, "it must be a text");
    else if (docker::holds_variable(value.text))
      conversion_.error(value, path, fmt::format("{} is known only at deploy time", value.text),
                        "give the variable a default, or set it now with --env-file FILE or --interpolate");
    else
      return docker::literal_of(value.text);
    return std::nullopt;
  }

  /// Returns the path as it begins at the spec, or nullopt after reporting an error.
  std::optional<std::string> path_now(const yaml::YamlValue& value, const std::string& path) {
    const std::optional<std::string> written = text_now(value, path);
    if (!written) return std::nullopt;
    if (!is_remote(*written)) return conversion_.from_spec(value.where, *written);
    conversion_.error(value, path, fmt::format("{} is not a local file, and swarmplan downloads nothing", *written),
                      "save the file in the project, and name its path");
    return std::nullopt;
  }

  /// Returns the index of the file in Conversion::source. A file has one for each way in which it is read.
  int index_of(FollowedFile file) {
    for (const auto& [index, known] : conversion_.followed)
      if (known.path == file.path && known.folder == file.folder && known.named_by == file.named_by &&
          (known.scope == file.scope || known.scope->known == file.scope->known))
        return index;
    const int index = static_cast<int>(conversion_.source.files.size());
    conversion_.source.files.push_back(text::path_from(conversion_.spec_folder, file.path));
    conversion_.source.allowances.emplace_back();
    conversion_.followed.emplace(index, std::move(file));
    return index;
  }

  /// Returns false if one more step to `next` closes a cycle with the `steps` so far, or is too deep.
  bool may_go_on(const std::vector<std::string>& steps, const std::string& next, const yaml::YamlValue& at,
                 const std::string& path) {
    if (has_given_up_) return false;
    if (const auto first = std::ranges::find(steps, next); first != steps.end())
      conversion_.error(at, path, fmt::format("this is a cycle: {} -> {}", fmt::join(first, steps.end(), " -> "), next),
                        "remove one of these references");
    else if (steps.size() > text::kDeepestFollowing)
      conversion_.too_large(at, path, fmt::format("{} is more than {} steps away", next, text::kDeepestFollowing),
                            "name it from a file that is nearer to the first one");
    else
      return true;
    has_given_up_ = true;  // Every other member of a cycle would repeat the error.
    return false;
  }

  bool may_read(const std::string& shown, const yaml::YamlValue& at, const std::string& path) {
    if (++files_read_ <= text::kMostFollowedFiles) return true;
    if (!std::exchange(has_given_up_, true))
      conversion_.too_large(
          at, path,
          fmt::format("with {}, include and extends read more than {} files", shown, text::kMostFollowedFiles),
          "join some of the files, or split the stack");
    return false;
  }

  yaml::YamlValue read_includes(const yaml::YamlValue& list) {
    yaml::YamlValue all = yaml::new_mapping();
    if (!list.is_null() && !list.is_sequence())
      conversion_.error(list, "include", "it must be a list", "put the value between [ and ]");
    for (const yaml::YamlValue& entry : list.items) {
      yaml::YamlValue project = read_included(entry);
      yaml::take(project, "name");
      // If two projects define one name, the earlier one wins. The list keeps its order all the same.
      yaml::YamlValue earlier = yaml::new_mapping();
      for (const yaml::YamlField& section : project.entries)
        for (const yaml::YamlField& each : section.value.entries)
          if (const yaml::YamlValue* same = all.get(section.key); same != nullptr && same->find(each.key) != nullptr)
            yaml::set(yaml::mapping_in(earlier, section.key), each.key, *same->get(each.key));
      merge_compose(all, std::move(project), &conversion_);
      merge_compose(all, std::move(earlier), &conversion_);
    }
    return all;
  }

  /// Without `env_file`, Compose reads the .env in the project's folder, if there is one.
  Scope scope_of(const yaml::YamlValue& entry, const std::string& folder) {
    std::vector<model::ComposeFile> files;
    for (const yaml::YamlValue& named : one_or_several(entry.get("env_file")))
      if (const std::optional<std::string> path = path_now(named, "include.env_file"); path && *path != "/dev/null")
        files.push_back({*path, named.where});
    const std::string usual = text::path_from(folder, ".env");
    if (one_or_several(entry.get("env_file")).empty() &&
        conversion_.read(text::path_from(conversion_.spec_folder, usual)).text)
      files.push_back({usual, entry.where});
    return scope_of_included(conversion_, conversion_.scope_at(entry.where), files);
  }

  yaml::YamlValue read_included(const yaml::YamlValue& entry) {
    yaml::YamlValue project = yaml::new_mapping();
    for (const yaml::YamlField& key : entry.entries)
      if (!text::is_listed(key.key, " env_file path project_directory ") && !key.key.starts_with("x-"))
        conversion_.error({.where = key.where}, "include." + key.key, "docker compose does not know this key",
                          "write path, env_file or project_directory");
    const std::span<const yaml::YamlValue> paths = one_or_several(entry.is_mapping() ? entry.get("path") : &entry);
    if (paths.empty()) conversion_.error(entry, "include", "an entry has no path", "add path: with the file's name");

    std::optional<FollowedFile> first;  // It gives its folder and its variables to the files that override it.
    for (const yaml::YamlValue& named : paths) {
      const std::optional<std::string> path = path_now(named, "include");
      if (!path) break;
      const std::string shown = text::path_from(conversion_.spec_folder, *path);
      if (!may_go_on(including_, shown, named, "include") || !may_read(shown, named, "include")) break;
      if (!first) {
        const yaml::YamlValue* stated = entry.get("project_directory");
        const std::string folder =
            stated == nullptr ? folder_of(*path) : path_now(*stated, "include.project_directory").value_or(".") + "/";
        first = {*path, folder, scope_of(entry, folder)};
      }
      add_file(project, index_of({*path, first->folder, first->scope}), named.where);
    }
    return project;
  }

  /// Moves each service that extends another from `document` into `whole`, which has the included projects.
  void resolve_extensions(yaml::YamlValue& whole, yaml::YamlValue& document, int file) {
    yaml::YamlValue &services = yaml::mapping_in(document, "services"), &results = yaml::mapping_in(whole, "services");
    const ServicesOfFile own{file, services, results};
    for (const yaml::YamlField& service : own.written.entries) {
      if (!extends_another(service)) continue;
      std::vector<std::string> steps;
      yaml::YamlValue result = resolved(own, service.key, service.key, steps);
      yaml::take(results, service.key);
      results.entries.push_back({service.key, service.where, std::move(result)});
    }
    std::erase_if(services.entries, extends_another);
  }

  /// Returns the long form of the service `key` with all that it extends. Messages call it `name`, which is the service
  /// that gets the result.
  yaml::YamlValue resolved(const ServicesOfFile& services, const std::string& key, const std::string& name,
                           std::vector<std::string>& steps) {
    steps.push_back(step_to(services, key));
    const yaml::YamlValue* written = services.written.get(key);
    yaml::YamlValue own = written != nullptr && !written->is_null() ? *written : yaml::new_mapping();
    yaml::YamlValue result = yaml::new_mapping();
    if (const std::optional<yaml::YamlValue> extends = yaml::take(own, "extends"); extends && !extends->is_null())
      result = base_of(*extends, services, name, steps);
    if (written != nullptr) result.where = written->where;
    if (const yaml::YamlValue* included = services.included.get(key))
      merge_service(conversion_, name, result, *included);

    yaml::YamlValue document = yaml::new_mapping({.where = own.where});
    yaml::set(yaml::mapping_in(document, "services"), name, std::move(own));
    if (convert_to_long_form(conversion_, document))
      merge_service(conversion_, name, result,
                    yaml::take(yaml::mapping_in(document, "services"), name).value_or(yaml::YamlValue()));
    return result;
  }

  std::string step_to(const ServicesOfFile& services, const std::string& key) const {
    return fmt::format("{} in {}", key, conversion_.source.files[at(services.file)]);
  }

  yaml::YamlValue base_of(const yaml::YamlValue& extends, const ServicesOfFile& own, const std::string& name,
                          std::vector<std::string>& steps) {
    const std::string path = fmt::format("services.{}.extends", name);
    const yaml::YamlValue *service = extends.is_mapping() ? extends.get("service") : &extends,
                          *file = extends.get("file");
    if (service == nullptr) conversion_.error(extends, path, "it names no service", "add service: with its name");
    const std::optional<std::string> key = service == nullptr ? std::nullopt : text_now(*service, path);
    const ServicesOfFile* services = file == nullptr || file->is_null() ? &own : services_in(*file, path);
    if (!key || services == nullptr) return yaml::new_mapping();
    if (services->written.find(*key) == nullptr && services->included.find(*key) == nullptr) {
      conversion_.error(*service, path,
                        fmt::format("{} has no service {}", conversion_.source.files[at(services->file)], *key),
                        "name one of its services, or name another file");
      return yaml::new_mapping();
    }
    if (!may_go_on(steps, step_to(*services, *key), *service, path)) return yaml::new_mapping();
    return resolved(*services, *key, name, steps);
  }

  /// Compose takes only services from such a file, and follows none of its includes. Returns null after an error.
  const ServicesOfFile* services_in(const yaml::YamlValue& named, const std::string& setting) {
    const std::optional<std::string> path = path_now(named, setting);
    if (!path) return nullptr;
    const int file = index_of({*path, folder_of(*path), conversion_.scope_at(named.where), NamedBy::extends});
    const auto [known, is_new] = bases_.try_emplace(file);
    if (is_new && may_read(conversion_.source.files[at(file)], named, setting))
      if (auto documents = read_documents(conversion_, file, named.where)) {
        known->second = {file, yaml::new_mapping()};
        for (yaml::YamlValue& document : *documents)
          for (yaml::YamlField& service : yaml::mapping_in(document, "services").entries)
            yaml::set(known->second->written, service.key, std::move(service.value));
      }
    return known->second ? &*known->second : nullptr;
  }

  Conversion& conversion_;
  std::vector<std::string> including_;  // Each of these files includes the next.
  std::map<int, std::optional<ServicesOfFile>> bases_;
  std::size_t files_read_ = 0;
  bool has_given_up_ = false;
};

}  // namespace

std::optional<yaml::YamlValue> read_project(Conversion& conversion, const model::Cluster& cluster,
                                            const model::StackSource& stack) {
  yaml::YamlValue project = yaml::new_mapping({.where = {.file = static_cast<int>(stack.files.front() + 1)}});
  ProjectReader reader(conversion);
  for (const std::size_t file : stack.files)
    reader.add_file(project, static_cast<int>(file + 1), cluster.compose[file].where);
  return conversion.errors.empty() ? std::optional(std::move(project)) : std::nullopt;
}

}  // namespace planner::compose
