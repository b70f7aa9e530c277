#include "planner/commands/lint/incomplete_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "planner/base/text/path.hpp"
#include "planner/commands/lint/found_files.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

/// Docker replaces no variable in the key of a service or an object.
bool has_variable_in_key(const stackfile::StackFile& file) {
  for (const yaml::YamlField& section : file.root.entries)
    for (const yaml::YamlField& entry : section.value.entries)
      if (entry.key.find('$') != std::string::npos && !section.key.starts_with("x-")) return true;
  return false;
}

/// Returns a file of shared anchors, without services, after which the text is a stack file; or an empty string.
std::string file_with_anchors_of(const std::string& text, const text::Sources& sources) {
  for (const auto& [path, other] : sources)
    if ((other.starts_with("x-") || other.find("\nx-") != other.npos) && other.find("\nservices:") == other.npos &&
        !other.starts_with("services:") && stackfile::read_stack_file(fmt::format("{}\n{}", other, text), path).stack &&
        text.find(" *") != text.npos)
      return path;
  return "";
}

}  // namespace

bool is_named_like_template(std::string_view path) {
  constexpr std::string_view kWords = " dist envsubst erb gotmpl j2 jinja jinja2 mustache template tftpl tmpl tpl ";
  return (stackfile::name_has_word(path, kWords) || path.ends_with(".in")) &&
         stackfile::name_has_word(path, " compose stack yaml yml ");
}

bool is_template_of_stack(std::string_view path) {
  return is_named_like_template(path) && stackfile::name_has_word(path, " compose stack ");
}

bool is_named_like_script(std::string_view path) {
  return path.ends_with(".sh") || stackfile::name_has_word(path, " jenkinsfile justfile makefile taskfile ") ||
         path.ends_with(".gitlab-ci.yml");
}

IncompleteFiles::IncompleteFiles(const text::Sources& sources, const std::vector<std::string>& unread,
                                 model::FileLookup read)
    : sources_(sources), read_(std::move(read)) {
  std::ranges::copy_if(unread, std::back_inserter(scripts_), is_named_like_script);
}

std::string IncompleteFiles::script_with_envsubst(const std::string& path) const {
  for (const std::string& script : scripts_)
    if (read_ && read_(script).text.value_or("").find("envsubst") != std::string::npos) return script;
  return sources_.at(path).find("envsubst") == std::string::npos ? "" : "a comment";
}

std::string IncompleteFiles::why_template(const std::string& path, const stackfile::StackFile* file) const {
  const std::string stem = stackfile::stem_of(path);
  if (is_named_like_template(path) || stem.ends_with("example") || stem.ends_with("sample"))
    return "its name says that it is a template";
  const std::string& text = sources_.at(path);
  if (file == nullptr && text.find("#include ") != std::string::npos)
    return "it has an #include line, which another program replaces";
  if (const std::string other = file == nullptr ? file_with_anchors_of(text, sources_) : ""; !other.empty())
    return fmt::format("it uses the anchors of {}, which another program must add", other);
  if (("/" + text::folder_of(path)).ends_with("/templates/")) return "it is in a folder of templates";
  if (file == nullptr || !has_variable_in_key(*file)) return "";
  const std::string script = script_with_envsubst(path);
  return script.empty() ? "" : fmt::format("it has a variable in a key, and {} names envsubst", script);
}

}  // namespace planner::lint
