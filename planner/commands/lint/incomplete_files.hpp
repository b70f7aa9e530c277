#pragma once
// Recognises the templates in a folder, which Docker never reads as they stand. A broken stack file has the same
// errors, so something else must show what the file is.
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::lint {

/// Returns true for a name such as stack.yml.j2 or compose.template.yml.
bool is_named_like_template(std::string_view path);

/// Returns true if such a name also says that the result is a stack file or a compose file.
bool is_template_of_stack(std::string_view path);

/// Returns true for the name of a shell script, a makefile or the configuration of GitLab CI.
bool is_named_like_script(std::string_view path);

class IncompleteFiles {
 public:
  /// `sources` has the files that the search has read, and `unread` the templates, scripts and ignored files that it
  /// has seen. `read` reads the scripts. `sources` must outlive this object.
  IncompleteFiles(const text::Sources& sources, const std::vector<std::string>& unread, model::FileLookup read);

  /// Returns a clause that says why the file is a template, or an empty string. `file` is null if it is not YAML.
  std::string why_template(const std::string& path, const stackfile::StackFile* file) const;

 private:
  std::string script_with_envsubst(const std::string& path) const;

  const text::Sources& sources_;
  model::FileLookup read_;
  std::vector<std::string> scripts_;
};

}  // namespace planner::lint
