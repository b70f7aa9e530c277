#include "cli/rehearse/https.hpp"

#include <fmt/format.h>

#include <cstdlib>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"

namespace cli {
inline namespace rehearse {

std::string find_curl() {
  std::string curl = find_program("/usr/bin:/bin:/usr/local/bin", "curl");
  if (curl.empty()) throw Error(ExitCode::machine, "a probe with HTTPS needs the program curl, which cannot be found");
  return curl;
}

HttpReply https_to_address(const std::string& address, int port, const HttpRequest& request) {
  constexpr int kCannotConnect = 7;  // curl exits with this code.
  std::vector<std::string> words{find_curl(), "--disable", "--silent", "--show-error", "--insecure", "--globoff"};
  words.insert(words.end(), {"--output", "/dev/null", "--write-out", "%{http_code}"});
  words.insert(words.end(), {"--max-time", fmt::to_string(request.limit)});
  words.insert(words.end(), {"--connect-to", fmt::format("::{}:{}", address, port)});
  words.push_back(fmt::format("https://{}{}", request.host, request.path));
  const Outcome outcome = run_program({std::move(words), {}});
  return {.status = std::atoi(outcome.out.c_str()),
          .failure = outcome.err.substr(0, outcome.err.find('\n')),
          .refused = outcome.code == kCannotConnect};
}

}  // namespace rehearse
}  // namespace cli
