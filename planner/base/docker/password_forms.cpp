// Finds the passwords that show by their form, whatever their name is: in URLs, as hashes, as private keys, and as
// tokens of well-known services.
#include <algorithm>
#include <array>

#include "planner/base/docker/password_search.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

constexpr std::string_view kEndsOfUrl{" \t\r\n\"\0", 6};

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

/// Returns the length of the password at the start of `rest`, which follows the colon after the user of a URL, or 0.
/// People rarely encode a password, so it may have any character.
std::size_t length_of_password(std::string_view rest) {
  const std::size_t after_port = rest.find_first_not_of("0123456789");
  const bool is_port = after_port > 0 && rest.find_first_of("/, ", after_port) == after_port;
  if (is_port || (rest.starts_with('$') && rest.find('/') < rest.find('@'))) return 0;
  const std::size_t first = rest.find('@');
  return first == std::string_view::npos ? 0 : rest.rfind('@', rest.find('/', first));
}

/// Returns the offset of the first character after the user of a URL. The colon of ${USER:-shop} does not end it.
std::size_t end_of_user(std::string_view url) {
  std::size_t at = url.find_first_of(":/@[ {");
  while (at != std::string_view::npos && url[at] == '{') at = url.find_first_of(":/@[ {", url.find('}', at));
  return at;
}

/// Calls `visit` with the offset and the text of what follows each "://", up to one of `ends` or the next URL.
void for_each_url(std::string_view text, std::string_view ends, const auto& visit) {
  constexpr std::string_view kMark = "://";
  for (std::size_t at = text.find(kMark); at != std::string_view::npos;) {
    const std::size_t begin = at + kMark.size();
    at = text.find(kMark, begin);
    const std::string_view url = text.substr(begin, at - begin);
    visit(begin, url.substr(0, url.find_first_of(ends)));
  }
}

/// Sentry and Git hosts take a token in place of the user, and the path of a webhook is its password.
void add_tokens_of_urls(std::string_view text, std::vector<Password>& found) {
  for_each_url(text, kEndsOfUrl, [&](std::size_t at, std::string_view url) {
    const std::size_t end = end_of_user(url);
    if (end != std::string_view::npos && url[end] == '@') add_password(text, {at, end, "a URL"}, Evidence::weak, found);
    for (const std::string_view start : {"hooks.slack.com/services/", "discord.com/api/webhooks/"})
      if (url.starts_with(start))
        add_password(text, {at + start.size(), url.size() - start.size(), "a URL"}, Evidence::strong, found);
  });
}

/// Go's driver for MySQL takes user:password@tcp(host).
void add_passwords_of_go(std::string_view text, std::vector<Password>& found) {
  constexpr std::string_view kMark = "@tcp(";
  for (std::size_t from = 0, at = 0; (at = text.find(kMark, from)) != std::string_view::npos; from = at + 1) {
    const std::size_t begin = from + text.substr(from, at - from).find_last_of(kEndsOfUrl) + 1;
    const std::string_view login = text.substr(begin, at - begin);
    const std::size_t colon = end_of_user(login);
    if (colon != std::string_view::npos && login[colon] == ':' && !login.substr(colon).starts_with("://"))
      add_password(text, {begin + colon + 1, login.size() - colon - 1, "a URL"}, Evidence::strong, found);
  }
}

/// The dollar signs may be doubled, as in a stack file.
void add_hashes(std::string_view text, std::vector<Password>& found) {
  const auto in_hash = [](char c) { return in_part(c) || c == '$' || c == '='; };
  for (std::size_t at = text.find('$'); at != std::string_view::npos; at = text.find('$', at + 1)) {
    const std::size_t name = at + (text.substr(at).starts_with("$$") ? 2 : 1);
    const auto begins = [&](const Method& method) {
      return text.substr(name).starts_with(method.name) && text.substr(name + method.name.size()).starts_with('$');
    };
    if (std::ranges::none_of(kMethods, begins)) continue;
    std::size_t end = name;
    while (end < text.size() && (in_hash(text[end]) || (text[end] == ',' && text.substr(end + 1, 2).ends_with('='))))
      ++end;
    constexpr std::size_t kShortest = 12;  // "$1$2" is two arguments of a shell script.
    if (end - at >= kShortest) found.push_back({at, end - at, "a password hash"});
    at = end - 1;
  }
}

void add_private_keys(std::string_view text, std::vector<Password>& found) {
  constexpr std::string_view kMark = "PRIVATE KEY-----";
  for (std::size_t at = text.find(kMark); at != std::string_view::npos;) {
    const std::size_t begin = at + kMark.size(), end = text.find("-----END", begin);
    if (end == std::string_view::npos) return;
    found.push_back({begin, end - begin, "a private key"});
    at = text.find(kMark, text.find("-----BEGIN", end));
  }
}

void add_known_tokens(std::string_view text, std::vector<Password>& found) {
  constexpr std::size_t kShortest = 24;
  const auto in_token = [](char c) { return in_part(c) || c == '-' || c == '_' || c == '='; };
  for (const std::string_view start :
       {"SWMTKN-1-", "SWMKEY-1-", "eyJhbGci", "ghp_", "github_pat_", "glpat-", "sk_live_", "xoxb-", "{SHA}"})
    for (std::size_t at = text.find(start), end = 0; at != std::string_view::npos; at = text.find(start, end)) {
      for (end = at + start.size(); end < text.size() && in_token(text[end]);) ++end;
      if (end - at >= kShortest) found.push_back({at, end - at, "a token"});
    }
}

/// A Caddyfile names a token only by its position: "dns cloudflare TOKEN", or the same with acme_dns.
void add_tokens_of_dns_providers(std::string_view text, std::vector<Password>& found) {
  constexpr std::string_view kDirective = "dns ";
  for (std::size_t at = text.find(kDirective); at != std::string_view::npos; at = text.find(kDirective, at + 1)) {
    if (at > 0 && std::string_view(" \t\n_").find(text[at - 1]) == std::string_view::npos) continue;
    const std::size_t provider = at + kDirective.size();
    const std::size_t blank = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789", provider);
    if (blank == provider || blank == std::string_view::npos || text[blank] != ' ') continue;
    const std::size_t begin = std::min(text.find_first_not_of(" \"", blank), text.size());
    const std::size_t size = std::min(text.find_first_of(" \t\r\n\"{}.", begin), text.size()) - begin;
    constexpr std::size_t kShortestToken = 16;
    if (size >= kShortestToken) add_password(text, {begin, size, "the token of a DNS provider"}, Evidence::fair, found);
  }
}

}  // namespace

std::vector<Password> passwords_of_urls(std::string_view text, std::string_view ends) {
  std::vector<Password> found;
  for_each_url(text, ends, [&](std::size_t at, std::string_view url) {
    const std::size_t colon = end_of_user(url);
    if (colon == std::string_view::npos || url[colon] != ':') return;
    if (const std::size_t length = length_of_password(url.substr(colon + 1)); length > 0)
      found.push_back({at + colon + 1, length, "a URL"});
  });
  return found;
}

void add_passwords_by_form(std::string_view text, std::vector<Password>& found) {
  for (const Password& each : passwords_of_urls(text, kEndsOfUrl)) add_password(text, each, Evidence::strong, found);
  add_tokens_of_urls(text, found);
  add_passwords_of_go(text, found);
  add_hashes(text, found);
  add_private_keys(text, found);
  add_known_tokens(text, found);
  add_tokens_of_dns_providers(text, found);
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
