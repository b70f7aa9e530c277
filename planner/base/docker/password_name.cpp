#include "planner/base/docker/password_name.hpp"

#include <algorithm>
#include <array>

#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

constexpr auto kEnds = std::to_array<std::string_view>(
    {"_pass",       "_pw",      "_pwd",        "_salt",          "access_key",  "api_key",         "apikey",
     "app_key",     "auth_key", "credentials", "encryption_key", "license_key", "master_key",      "passphrase",
     "passwd",      "password", "private_key", "secret",         "secret_key",  "secret_key_base", "secretkey",
     "signing_key", "token"});
constexpr auto kSwitches = std::to_array<std::string_view>({"true", "false", "yes", "no", "on", "off", "1", "0"});

bool is_known_now(std::string_view value) {
  return !value.empty() && !holds_variable(value) && value.find("{{") == value.npos;
}

/// postgres://user:password@host/shop
bool has_url_with_password(std::string_view value) {
  constexpr std::string_view kMark = "://";
  for (std::size_t at = value.find(kMark); at != value.npos; at = value.find(kMark)) {
    value.remove_prefix(at + kMark.size());
    const std::string_view authority = value.substr(0, value.find_first_of("/ "));
    const std::size_t colon = authority.find(':'), end = authority.rfind('@');
    if (end == authority.npos || colon > end) continue;
    const std::string_view password = authority.substr(colon + 1, end - colon - 1);
    if (is_known_now(password) && !password.ends_with('}')) return true;  // the colon of ${USER:-shop} begins none
  }
  return false;
}

}  // namespace

bool holds_password(std::string_view name, std::string_view value) {
  if (has_url_with_password(value)) return true;
  const std::string low = text::lower_case(name);
  return std::ranges::any_of(kEnds, [&](std::string_view end) { return low.ends_with(end); }) &&
         !low.ends_with("proxy_pass") && is_known_now(value) && !value.starts_with('/') &&
         std::ranges::find(kSwitches, text::lower_case(value)) == kSwitches.end();
}

}  // namespace planner::docker
