// Recognises passwords by the name of their variable, and hashes by their form.
#include "planner/base/docker/passwords.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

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

/// Returns the start of a line up to its first word that names a password, or up to a URL with one.
std::string_view before_password(std::string_view line) {
  if (has_url_with_password(line)) line = line.substr(0, line.find("://"));
  for (std::size_t begin = 0, end = 0; begin < line.size(); begin = end + 1) {
    for (end = begin; end < line.size() && in_variable(line[end]);) ++end;
    const std::string_view word = line.substr(begin, end - begin);
    if (!may_name_password(word) && !word.ends_with("pass")) continue;
    const std::string_view value = line.substr(std::min(line.find_first_not_of(" =:\"'", end), line.size()));
    const bool is_only_variable = value.starts_with("${") || value.starts_with('}');
    if (!is_only_variable) return line.substr(0, end);
  }
  return line;
}

// A hash is a row of parts, each after a dollar sign: its method, settings, the salt, the hash itself. The last part
// has a fixed length, except for argon2. Source: man 5 crypt;
// https://httpd.apache.org/docs/2.4/misc/password_encryptions.html

struct Method {
  std::string_view name;
  std::size_t least_parts, most_parts;  // after the name
  std::size_t last;                     // characters of the last part; 0: any number
};

constexpr std::array<Method, 11> kMethods{{{"1", 2, 2, 22},
                                           {"apr1", 2, 2, 22},
                                           {"2a", 2, 2, 53},
                                           {"2b", 2, 2, 53},
                                           {"2x", 2, 2, 53},
                                           {"2y", 2, 2, 53},
                                           {"5", 2, 3, 43},
                                           {"6", 2, 3, 86},
                                           {"argon2i", 3, 4, 0},
                                           {"argon2d", 3, 4, 0},
                                           {"argon2id", 3, 4, 0}}};

bool in_part(char c) { return text::is_ascii_alnum(c) || c == '.' || c == '/' || c == '+'; }

/// Only settings (v=19, m=65536,t=3,p=4, rounds=5000) have more than letters, digits and . / +
std::size_t end_of_part(std::string_view text, std::size_t at) {
  const std::size_t dollar = std::min(text.find('$', at), text.size());
  const bool settings = text.substr(at, dollar - at).find('=') != std::string_view::npos;
  while (at < text.size() && (in_part(text[at]) || (settings && (text[at] == '=' || text[at] == ',')))) ++at;
  return at;
}

/// The dollar signs of the hash that begins at `at`; empty if none does.
std::vector<std::size_t> hash_at(std::string_view text, std::size_t at) {
  const std::size_t name_end = end_of_part(text, at + 1);
  const auto* method = std::ranges::find(kMethods, text.substr(at + 1, name_end - at - 1), &Method::name);
  if (method == kMethods.end()) return {};
  std::vector<std::size_t> dollars{at};
  std::size_t end = name_end;
  while (dollars.size() <= method->most_parts && end < text.size() && text[end] == '$') {
    dollars.push_back(end);
    end = end_of_part(text, end + 1);
    if (end == dollars.back() + 1) return {};
  }
  const std::size_t last = end - dollars.back() - 1;
  const bool whole = dollars.size() > method->least_parts && (method->last == 0 || last == method->last);
  return whole ? dollars : std::vector<std::size_t>();
}

}  // namespace

bool is_password_name(std::string_view name) {
  const std::string low = text::lower_case(name);
  return std::ranges::any_of(kEnds, [&](std::string_view end) { return low.ends_with(end); }) &&
         !low.ends_with("proxy_pass");
}

bool may_name_password(std::string_view name) {
  const std::string low = text::lower_case(name);
  return is_password_name(name) || text::is_listed(low.substr(low.rfind('_') + 1), " auth cookie dsn key salt ");
}

bool may_hold_secret(std::string_view path) {
  return std::ranges::any_of(split_template(path, '.'), [](const std::string& key) {
    return text::is_listed(key, " command driver_opts entrypoint environment healthcheck labels logging ");
  });
}

bool holds_password(std::string_view name, std::string_view value) {
  if (has_url_with_password(value)) return true;
  return is_password_name(name) && is_known_now(value) && !value.starts_with('/') &&
         std::ranges::find(kSwitches, text::lower_case(value)) == kSwitches.end();
}

std::string without_passwords(std::string_view text) {
  std::string kept;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    kept.append(before_password(line)).push_back('\n');
  }
  return kept;
}

std::vector<std::size_t> dollars_of_hashes(std::string_view text) {
  std::vector<std::size_t> dollars;
  for (std::size_t at = text.find('$'); at != std::string_view::npos; at = text.find('$', at)) {
    const std::vector<std::size_t> hash = hash_at(text, at);
    dollars.insert(dollars.end(), hash.begin(), hash.end());
    if (!hash.empty())
      at = hash.back() + 1;
    else
      at += text.substr(at, 2) == "$$" ? 2U : 1U;
  }
  return dollars;
}

}  // namespace planner::docker
