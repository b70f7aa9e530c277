#include "planner/input/layout/place_names.hpp"

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/text/trim.hpp"

namespace planner::layout {
namespace {

bool is_alnum(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

bool is_name(std::string_view text, std::size_t longest, std::string_view also, std::string_view also_first) {
  if (text.empty() || text.size() > longest) return false;
  if (!is_alnum(text[0]) && also_first.find(text[0]) == std::string_view::npos) return false;
  return std::all_of(text.begin(), text.end(),
                     [&](char c) { return is_alnum(c) || also.find(c) != std::string_view::npos; });
}

bool is_host_pattern(std::string_view text) {
  constexpr std::string_view kKnown[] = {"cluster", "group", "region", "zone", "rack", "role", "index"};
  std::string bare;
  while (!text.empty()) {
    const std::size_t open = text.find('{');
    bare += text.substr(0, open);
    if (open == std::string_view::npos) break;
    const std::size_t close = text.find('}', open);
    if (close == std::string_view::npos) return false;
    const std::string_view name = text.substr(open + 1, close - open - 1);
    if (std::find(std::begin(kKnown), std::end(kKnown), name) == std::end(kKnown)) return false;
    bare += 'x';
    text.remove_prefix(close + 1);
  }
  return is_host_name(bare);
}

/// The Base64 of a key begins with the length of its type, whose first three bytes are 0. resolve_login reads the rest.
bool looks_like_public_key(std::string_view written) {
  const std::string_view line = text::trim(written);
  const std::string_view type = line.substr(0, line.find_first_of(" \t"));
  if (!type.starts_with("ssh-") && !type.starts_with("ecdsa-") && !type.starts_with("sk-")) return false;
  return text::trim(line.substr(type.size())).starts_with("AAAA") && line.find_first_of("\r\n") == line.npos;
}

bool is_not_empty(std::string_view text) { return !text.empty(); }

/// At most 253 characters, in parts of 1 to 63 (RFC 1035, 2.3.4) that neither begin nor end with "-" (RFC 1123, 2.1).
bool is_domain(std::string_view text) {
  if (text.size() > 253) return false;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::string_view part = text.substr(begin, text.find('.', begin) - begin);
    if (part.empty() || part.size() > 63 || part.front() == '-' || part.back() == '-' ||
        !std::ranges::all_of(part, [](char c) { return is_alnum(c) || c == '-' || c == '_'; }))
      return false;
    begin += part.size() + 1;
  }
  return true;
}

}  // namespace

bool is_place_name(std::string_view text) { return is_name(text, 32, "_-", ""); }
bool is_host_name(std::string_view text) { return is_name(text, 253, "._-", "._-") && text[0] != '-'; }
bool is_cluster_name(std::string_view text) { return is_name(text, 40, "_-", ""); }

bool is_version(std::string_view text) {
  int parts = 1;
  bool digit = false;
  for (char c : text) {
    if (c == '.' && digit) {
      ++parts;
      digit = false;
    } else if (c >= '0' && c <= '9') {
      digit = true;
    } else {
      return false;
    }
  }
  return digit && parts <= 3 && text.size() <= 16;
}

bool is_address(std::string_view text) {
  return text.find_first_not_of("0123456789abcdefABCDEF:.") == std::string_view::npos && docker::parse_subnet(text);
}

std::string name_from_file(std::string_view file) {
  if (file == "-" || file == "<stdin>") return "swarm";
  file = file.substr(file.find_last_of('/') + 1);
  if (const std::size_t dot = file.find_last_of('.'); dot != std::string_view::npos && dot > 0)
    file = file.substr(0, dot);
  std::string name;
  for (char c : file) {
    if ((name.empty() && !is_alnum(c)) || (static_cast<unsigned char>(c) & 0xC0) == 0x80) continue;  // UTF-8's rest
    name += is_alnum(c) || c == '_' || c == '-' ? c : '-';
  }
  if (name.size() > 40) name.resize(40);
  return name.empty() ? "swarm" : name;
}

const Grammar kPlaceName{is_place_name, "1 to 32 of A-Z a-z 0-9 _ -, the first a letter or digit",
                         "^[A-Za-z0-9][A-Za-z0-9_-]{0,31}$"};
const Grammar kHostName{is_host_name, "1 to 253 of A-Z a-z 0-9 . _ -, the first no -",
                        "^[A-Za-z0-9._][A-Za-z0-9._-]{0,252}$"};
const Grammar kHostPattern{is_host_pattern,
                           "a host name, which may contain {cluster} {group} {region} {zone} {rack} {role} {index}",
                           "^([A-Za-z0-9._-]|\\{(cluster|group|region|zone|rack|role|index)\\})+$"};
const Grammar kClusterName{is_cluster_name, "1 to 40 of A-Z a-z 0-9 _ -, the first a letter or digit",
                           "^[A-Za-z0-9][A-Za-z0-9_-]{0,39}$"};
const Grammar kVersion{is_version, "a version such as \"28.5\"", "^[0-9]+(\\.[0-9]+){0,2}$"};
const Grammar kAddress{is_address, "an IP address", ""};
const Grammar kCidr{[](std::string_view text) { return docker::parse_cidr(text).has_value(); },
                    "an IPv4 network such as \"10.64.0.0/12\"", "^[0-9.]+/[0-9]+$"};
const Grammar kNetwork{[](std::string_view text) {
                         return text.find('/') != std::string_view::npos && docker::parse_subnet(text).has_value();
                       },
                       "an IP network such as \"10.64.0.0/12\" or \"2001:db8::/32\"", "^[0-9A-Fa-f.:]+/[0-9]+$"};
const Grammar kUserName{[](std::string_view text) { return is_name(text, 32, "_-", "") && text[0] > '9'; },
                        "1 to 32 of A-Z a-z 0-9 _ -, the first a letter", "^[A-Za-z][A-Za-z0-9_-]{0,31}$"};
const Grammar kPublicKey{looks_like_public_key, "the line of a public key file, which begins like \"ssh-ed25519 AAAA\"",
                         "^\\s*(ssh|ecdsa|sk)-\\S*[ \\t]+AAAA[^\\r\\n]*\\s*$"};
const Grammar kServiceName{docker::is_service_name, "1 to 63 of A-Z a-z 0-9 _ -, the first and last a letter or digit",
                           "^[A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?$"};
const Grammar kArchitecture{[](std::string_view text) { return is_name(text, 32, "_-", ""); },
                            "an architecture such as amd64 or arm64", "^[A-Za-z0-9][A-Za-z0-9_-]{0,31}$"};
const Grammar kZoneName{is_domain, "a DNS name such as \"cdn.example\"",
                        "^[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?([.][A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*$"};
/// "@" is the zone itself; "*" as the first part matches any.
const Grammar kDnsName{
    [](std::string_view text) {
      if (text == "@" || text == "*") return true;
      return is_domain(text.starts_with("*.") ? text.substr(2) : text);
    },
    "a DNS name such as \"cdn.example\" or \"www\"",
    "^(@|[*]|([*][.])?[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?([.][A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*)$"};
/// The characters of a path and a query (RFC 3986, 3.3 and 3.4), without the quote.
const Grammar kUrlPath{[](std::string_view text) {
                         return !text.empty() && std::ranges::all_of(text, [](char c) {
                           return text::is_ascii_alnum(c) ||
                                  std::string_view("/?-._~%!$&()*+,;=:@").find(c) != std::string_view::npos;
                         });
                       },
                       "an HTTP path such as \"/health\"", "^[A-Za-z0-9/?._~%!$&()*+,;=:@-]+$"};
const Grammar kServerName{[](std::string_view text) { return is_address(text) || is_host_name(text); },
                          "an IP address or a host name", "^[A-Za-z0-9._:][A-Za-z0-9._:-]{0,252}$"};
const Grammar kAbsolutePath{[](std::string_view text) { return text.starts_with('/'); },
                            "a path that starts with /, such as \"/mnt/pool\"", "^/"};
const Grammar kNotEmpty{is_not_empty, "a text of at least one character", "."};

}  // namespace planner::layout
