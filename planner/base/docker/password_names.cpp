// Decides which names announce a password, and which values can be one.
#include <algorithm>
#include <array>
#include <string>

#include "planner/base/docker/password_search.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::docker {
namespace {

// The endings have no separators, so "apikey" also stands for API_KEY, api-key and apiKey.
constexpr auto kPasswordEndings = std::to_array<std::string_view>(
    {"accesskey",  "accountkey",  "apikey",      "appkey",    "authkey",   "authorization", "authusers",  "credentials",
     "cryptkey",   "cryptionkey", "hmacencoded", "keybase",   "keydata",   "licensekey",    "masterauth", "masterkey",
     "opensslkey", "pass",        "passphrase",  "passwd",    "password",  "pepper",        "privatekey", "pw",
     "pwd",        "salt",        "secret",      "secretkey", "sharedkey", "signingkey",    "token"});
constexpr auto kHarmlessEndings =
    std::to_array<std::string_view>({"askpass", "bypass", "cachekey", "cgipass", "compass", "foreignkey", "forwardauth",
                                     "grpcpass", "partitionkey", "primarykey", "proxypass", "pubkey", "publickey",
                                     "publishablekey", "routingkey", "sitekey", "sortkey", "uwsgipass"});

/// These words may follow the name of a password, as may a number such as 2 or V1.
constexpr std::string_view kVariants = " b64 base64 current hash hex new next old previous sha256 value ";

/// A name that ends with one of these words describes a password, and does not hold it.
constexpr std::string_view kAboutPasswords =
    " algorithm arn command dir encryption endpoint file header id method name path plugin policy type uri url user ";

constexpr std::string_view kNoPasswords = " 0 1 false no none null off on true yes ~ ";
constexpr std::string_view kWaysToLogIn =
    " auto basic bearer disabled enabled internal jwt ldap local login md5 oauth oauth2 oidc optional password plain "
    "required saml scram-sha-256 token trust ";

/// Returns the words of a name in lower case, without the variants at its end.
std::vector<std::string> words_of_name(std::string_view name) {
  std::vector<std::string> words(1);
  for (const char letter : name)
    if (text::is_ascii_alnum(letter))
      words.back() += text::lower_case(letter);
    else if (!words.back().empty())
      words.emplace_back();
  const auto is_variant = [](const std::string& word) {
    return word.find_first_not_of("0123456789", word.starts_with('v') ? 1 : 0) == std::string::npos ||
           text::is_listed(word, kVariants);
  };
  while (!words.empty() && is_variant(words.back())) words.pop_back();
  if (!words.empty()) words.back().erase(words.back().find_last_not_of("0123456789") + 1);
  return words;
}

/// Every name that is evidence has one of these texts, if its separators are left out. Most names have none.
constexpr auto kPasswordStems =
    std::to_array<std::string_view>({"auth", "cookie", "credentials", "customrequestheaders", "hmacencoded", "key",
                                     "pass", "pepper", "psk", "pw", "salt", "secret", "sig", "token"});
static_assert(std::ranges::all_of(kPasswordEndings, [](std::string_view ending) {
  return std::ranges::any_of(kPasswordStems, [&](std::string_view stem) { return ending.find(stem) != ending.npos; });
}));

bool may_hint_at_password(std::string_view name) {
  std::string letters;
  for (const char letter : name)
    if (text::is_ascii_alnum(letter)) letters += text::lower_case(letter);
  return std::ranges::any_of(kPasswordStems, [&](std::string_view stem) { return letters.find(stem) != letters.npos; });
}

/// A key in Base64 may begin with a slash too, but has capitals and no dot.
bool is_path_of_password(std::string_view value) {
  if (value.starts_with("./") || value.starts_with("../") || value.starts_with("file:")) return true;
  const bool has_folder = value.find('/', 1) != std::string_view::npos && text::lower_case(value) == value;
  return value.starts_with('/') && (has_folder || value.find_first_of("._$") != std::string_view::npos);
}

/// A shell, a template or the program itself fills in such a value.
bool is_filled_in_later(std::string_view value) {
  const std::size_t dollars = std::min(value.find_first_not_of("\\$"), value.size());
  const std::string_view rest = value.substr(dollars);
  if (dollars == 0)
    return std::ranges::any_of(std::array{"{{", "{$", "{env.", "`", "%(", "%s", "os.environ", "process.env"},
                               [&](const char* start) { return value.starts_with(start); });
  if (rest.empty() || rest.starts_with('(') || rest.starts_with("__")) return true;
  const std::string_view name(rest.begin(), std::ranges::find_if_not(rest, in_variable));
  const bool is_in_capitals = std::ranges::none_of(name, [](char c) { return c >= 'a' && c <= 'z'; });
  if (is_variable_name(name)) return is_in_capitals || evidence_of_name(name) != Evidence::none;
  return rest.size() == 1;
}

bool suits(std::string_view value, Evidence evidence) {
  if (value.empty() || value.starts_with(kMask) || is_path_of_password(value) || is_filled_in_later(value))
    return false;
  if (value.starts_with('<') && value.ends_with('>')) return false;  // It is a placeholder.
  if (value.ends_with('}') && value.substr(value.find(':') + 1).starts_with("${") && value.find(":-") == value.npos)
    return false;  // Only the user of a login is written.
  const std::string low = text::lower_case(value);
  if (text::is_listed(low, kNoPasswords)) return false;
  if (evidence == Evidence::strong) return true;
  constexpr std::size_t kLongestNumber = 5;
  const bool is_number = low.size() <= kLongestNumber && std::ranges::all_of(low, text::is_digit);
  const bool is_file = text::is_listed(low.substr(low.rfind('.') + 1), " crt json key pem txt ");
  const bool is_address =
      low.find("://") != std::string::npos || low.substr(0, low.find_last_not_of("0123456789") + 1).ends_with(':');
  if (is_number || is_file || is_address || text::is_listed(low, kWaysToLogIn)) return false;
  return evidence == Evidence::fair || (looks_generated(value) && value.find('(') == value.npos);
}

/// Narrows "${NAME:-word}" to its default. The candidate becomes empty if the variable has none.
void narrow_to_default(std::string_view text, Password& candidate) {
  for (std::string_view value = text.substr(candidate.at, candidate.size); value.starts_with('$');) {
    const std::size_t brace = value.find_first_not_of('$');
    if (brace == std::string_view::npos || value[brace] != '{') return;
    std::size_t at = brace + 1;
    while (at < value.size() && (in_variable(value[at]) || value[at] == ':')) ++at;
    value = at < value.size() && value[at] == '-' ? value.substr(at + 1) : "";
    if (!value.starts_with("${") && !value.starts_with("$${")) value = value.substr(0, value.find('}'));
    candidate.at += at + 1;
    candidate.size = value.size();
  }
}

}  // namespace

Evidence evidence_of_name(std::string_view name) {
  if (!may_hint_at_password(name)) return Evidence::none;
  const std::vector<std::string> words = words_of_name(name);
  if (words.empty()) return Evidence::none;
  std::string joined;
  for (const std::string& word : words) joined += word;
  const auto ends_name = [&](std::string_view ending) { return joined.ends_with(ending); };
  const bool is_switch = name.starts_with('-') && text::is_listed(words.front(), " ask no prompt skip ");
  if (is_switch || std::ranges::any_of(kHarmlessEndings, ends_name)) return Evidence::none;
  if (std::ranges::any_of(kPasswordEndings, ends_name)) return Evidence::strong;
  if (text::is_listed(words.back(), " auth basicauth cookie key psk "))
    return words.size() > 1 || name.starts_with('-') ? Evidence::fair : Evidence::weak;
  // A header that a proxy adds often proves to the service where a request comes from.
  if (std::ranges::count(words, "customrequestheaders") > std::ranges::count(words, "forwarded")) return Evidence::fair;
  if (text::is_listed(words.back(), kAboutPasswords)) return Evidence::none;
  // The earlier parts of a label are names that the user has chosen, as in traefik.http.routers.secret.rule.
  const auto hints = [](const std::string& word) {
    return text::is_listed(word, " keys pass passwd password passwords salts secret sig token tokens ");
  };
  return ends_name("key") || std::ranges::any_of(words_of_name(name.substr(name.rfind('.') + 1)), hints)
             ? Evidence::weak
             : Evidence::none;
}

bool is_password_name(std::string_view name) { return evidence_of_name(name) == Evidence::strong; }

bool may_name_password(std::string_view name) {
  const std::vector<std::string> words = words_of_name(name);
  const Evidence evidence = evidence_of_name(name);
  return evidence == Evidence::weak ? text::is_listed(words.back(), " auth key psk ") : evidence != Evidence::none;
}

bool looks_generated(std::string_view value) {
  constexpr std::size_t kShortest = 8;
  const auto is_letter = [](char c) { return text::is_ascii_alnum(c) && !text::is_digit(c); };
  return value.size() >= kShortest && value.find_first_of(" \n") == std::string_view::npos &&
         std::ranges::any_of(value, text::is_digit) && std::ranges::any_of(value, is_letter);
}

bool add_password(std::string_view text, Password candidate, Evidence evidence, std::vector<Password>& found) {
  for (const std::string_view scheme : {"Bearer ", "Basic ", "Token "})
    if (candidate.size >= scheme.size() && text::same_word(text.substr(candidate.at, scheme.size()), scheme)) {
      candidate.at += scheme.size();
      candidate.size -= scheme.size();
    }
  narrow_to_default(text, candidate);
  if (evidence == Evidence::none || candidate.size == 0 || !suits(text.substr(candidate.at, candidate.size), evidence))
    return false;
  found.push_back(candidate);
  return true;
}

}  // namespace planner::docker
