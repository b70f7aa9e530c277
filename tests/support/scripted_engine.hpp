#pragma once
// A program `docker` that stands first in PATH, and whose `system dial-stdio` is an engine in a shell script.
#include <cstdlib>
#include <filesystem>
#include <string>

#include "tests/support/outcome.hpp"

namespace cli::test {

class ScriptedEngine {
 public:
  /// `answers` has the branches of a `case` on the path without its version. They can call `reply BODY [STATUS]`, and
  /// read $method, $length and $folder. Any other list is empty. `start` runs before the first request is read.
  explicit ScriptedEngine(const std::string& answers, const std::string& start = "") : path_(std::getenv("PATH")) {
    add_program("docker", R"sh(
case $* in *dial-stdio) ;; *) exit 1 ;; esac
echo "$*" >>"$folder/connections"
reply() { printf 'HTTP/1.1 %s X\r\nApi-Version: 1.44\r\nContent-Length: %s\r\n\r\n%s' "${2-200}" "${#1}" "$1"; }
)sh" + start + R"sh(
while read -r method path _; do
  length=0
  while read -r name value && [ "${#name}" -gt 1 ]; do
    if [ "$name" = Content-Length: ]; then length=${value%?}; fi
  done
  echo "$method $path" >>"$folder/requests"
  case ${path#/v1.44} in
)sh" + answers + R"sh(
    /info) reply '{}' ;;
    *) reply '[]' ;;
  esac
done
)sh");
    setenv("PATH", (folder_.path.string() + ":" + path_).c_str(), 1);
  }
  ~ScriptedEngine() { setenv("PATH", path_.c_str(), 1); }

  /// Puts a shell script beside `docker`, or in its place.
  void add_program(const std::string& name, const std::string& script) const {
    const std::string file = folder_.write(name, "#!/bin/sh\nfolder=${0%/*}\n" + script);
    std::filesystem::permissions(file, std::filesystem::perms::owner_all);
  }

  /// Returns a file of $folder. "connections" and "requests" have a line for each.
  std::string noted(const std::string& name) const { return read_file(folder_.file(name)); }

 private:
  TemporaryFolder folder_;
  std::string path_;
};

/// Sets a variable of this process, or removes it if `value` is null, until it is destroyed.
class SetVariable {
 public:
  SetVariable(const char* name, const char* value) : name_(name), was_set_(std::getenv(name) != nullptr) {
    if (was_set_) before_ = std::getenv(name);
    set(value);
  }
  ~SetVariable() { set(was_set_ ? before_.c_str() : nullptr); }
  SetVariable(const SetVariable&) = delete;
  SetVariable& operator=(const SetVariable&) = delete;

 private:
  void set(const char* value) const { value == nullptr ? unsetenv(name_) : setenv(name_, value, 1); }

  const char* name_;
  bool was_set_;
  std::string before_;
};

}  // namespace cli::test
