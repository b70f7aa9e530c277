#pragma once
// Reads the lines of an env file like Compose or like `docker stack deploy`.
//
// Compose (dotenv): NAME=value or NAME: value. A # starts a comment at the start of a line or after a blank. A leading
// export is skipped. Bare and double-quoted values are templates; a dollar that starts no variable is literal. Double
// quotes allow escapes such as \n and \", and \$ is a dollar. Single quotes are literal except for \'. Quoted values
// may span several lines. Deploy, and Compose with format: raw: everything after NAME= is the value. Sources:
// github.com/compose-spec/compose-go dotenv; github.com/docker/cli pkg/kvfile.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace planner::docker {

struct EnvLine {
  int line = 1;
  std::string name;
  std::optional<std::string> value;  // a template in Compose's grammar; nullopt if there is only a name
  bool reads_otherwise = false;      // deploy would give the container a different text
  std::string written = {};          // `value` before its lone dollars are doubled; empty if it is literal
};

struct EnvTrouble {
  int line = 1;
  std::string why;  // follows "line 3 of FILE"
  bool of_encoding = false;
};

struct EnvFile {
  std::vector<EnvLine> lines;
  std::optional<EnvTrouble> trouble;  // the first error
};

EnvFile read_env_file(std::string_view text);
EnvFile read_raw_env_file(std::string_view text);

/// Returns true if only the comments of the file have bytes that are not UTF-8. Compose reads such a file.
bool is_utf8_outside_comments(std::string_view bytes);

}  // namespace planner::docker
