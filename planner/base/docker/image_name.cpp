#include "planner/base/docker/image_name.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/docker/names.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

constexpr std::size_t kLongestPath = 255, kLongestTag = 128, kIdentifier = 64;

bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
bool is_upper(char c) { return c >= 'A' && c <= 'Z'; }
bool is_hex(char c) { return text::is_digit(c) || (c >= 'a' && c <= 'f'); }
bool is_any_hex(char c) { return is_hex(c) || (c >= 'A' && c <= 'F'); }

/// True if `fits` accepts all parts between separators.
template <class Fits>
bool all_parts(std::string_view text, char separator, Fits fits) {
  for (std::size_t begin = 0;;) {
    const std::size_t end = std::min(text.find(separator, begin), text.size());
    if (!fits(text.substr(begin, end - begin))) return false;
    if (end == text.size()) return true;
    begin = end + 1;
  }
}

/// Lower-case letters and digits, separated by one dot, one or two underscores, or any number of dashes.
bool is_path_part(std::string_view part) {
  const auto is_word = [](char c) { return is_lower(c) || text::is_digit(c); };
  if (part.empty() || !is_word(part.front()) || !is_word(part.back())) return false;
  for (std::size_t i = 0; i < part.size();) {
    if (is_word(part[i])) {
      ++i;
      continue;
    }
    const std::size_t end = static_cast<std::size_t>(std::ranges::find_if(part.substr(i), is_word) - part.begin());
    const std::string_view separator = part.substr(i, end - i);
    if (separator != "." && separator != "_" && separator != "__" &&
        separator.find_first_not_of('-') != std::string_view::npos)
      return false;
    i = end;
  }
  return true;
}

bool is_host_part(std::string_view part) {
  return !part.empty() && text::is_ascii_alnum(part.front()) && text::is_ascii_alnum(part.back()) &&
         std::ranges::all_of(part, [](char c) { return text::is_ascii_alnum(c) || c == '-'; });
}

/// A host name or an IPv6 address in brackets, with or without port.
bool is_registry(std::string_view text) {
  std::string_view rest;
  if (text.starts_with('[')) {
    const std::size_t close = text.find(']');
    if (close == std::string_view::npos || close == 1) return false;
    if (!std::ranges::all_of(text.substr(1, close - 1), [](char c) { return is_any_hex(c) || c == ':'; })) return false;
    rest = text.substr(close + 1);
  } else {
    const std::size_t colon = std::min(text.find(':'), text.size());
    if (!all_parts(text.substr(0, colon), '.', is_host_part)) return false;
    rest = text.substr(colon);
  }
  return rest.empty() || (rest.size() > 1 && rest[0] == ':' && std::ranges::all_of(rest.substr(1), text::is_digit));
}

bool is_tag(std::string_view text) {
  return !text.empty() && text.size() <= kLongestTag && text[0] != '.' && text[0] != '-' &&
         std::ranges::all_of(text, [](char c) { return text::is_ascii_alnum(c) || c == '_' || c == '.' || c == '-'; });
}

/// ALGORITHM:HEX. The algorithms that Docker knows require their length and lower-case digits.
bool is_digest(std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon == std::string_view::npos) return false;
  const std::string_view algorithm = text.substr(0, colon), hex = text.substr(colon + 1);
  const std::size_t size = algorithm == "sha256" ? 64 : algorithm == "sha384" ? 96 : algorithm == "sha512" ? 128 : 0;
  return size != 0 && hex.size() == size && std::ranges::all_of(hex, is_hex);
}

bool is_identifier(std::string_view text) { return text.size() == kIdentifier && std::ranges::all_of(text, is_hex); }

/// The project of a registry that passes on what Docker Hub has: "docker-hub", "dockerhub-proxy", "docker-remote";
/// GitLab: dependency_proxy/containers.
bool is_mirror(std::string_view project) {
  constexpr std::array<std::string_view, 6> signs{"hub", "proxy", "mirror", "remote", "cache", "containers"};
  return std::ranges::any_of(signs,
                             [&](std::string_view sign) { return project.find(sign) != std::string_view::npos; });
}

/// Makers whose names on Docker Hub differ from those on other registries.
constexpr std::array<std::pair<std::string_view, std::string_view>, 2> kMakers{
    {{"traefik/traefik", "library/traefik"}, {"crazy-max/swarm-cronjob", "crazymax/swarm-cronjob"}}};

/// The text before the first slash is a registry if it cannot be part of a path.
bool names_registry(std::string_view first) {
  return first.find_first_of(".:") != std::string_view::npos || first == "localhost" ||
         std::ranges::any_of(first, is_upper);
}

}  // namespace

std::optional<ImageName> parse_image_name(std::string_view text) {
  if (is_identifier(text)) return std::nullopt;  // the id of a local image
  ImageName name{.registry = "docker.io", .path = {}, .tag = {}, .digest = {}};
  if (const std::size_t at = text.find('@'); at != std::string_view::npos) {
    name.digest = text.substr(at + 1);
    if (!is_digest(name.digest)) return std::nullopt;
    text = text.substr(0, at);
  }
  if (const std::size_t slash = text.find('/');
      slash != std::string_view::npos && names_registry(text.substr(0, slash))) {
    name.registry = text.substr(0, slash);
    text.remove_prefix(slash + 1);
  }
  if (name.registry == "index.docker.io") name.registry = "docker.io";
  if (const std::size_t colon = text.find(':'); colon != std::string_view::npos) {
    name.tag = text.substr(colon + 1);
    if (!is_tag(name.tag)) return std::nullopt;
    text = text.substr(0, colon);
  }
  name.path = text;
  if (name.registry == "docker.io" && text.find('/') == std::string_view::npos) name.path = "library/" + name.path;
  if (!is_registry(name.registry) || !all_parts(text, '/', is_path_part)) return std::nullopt;
  if (name.path.size() > kLongestPath) return std::nullopt;
  return name;
}

std::string hub_path(const ImageName& name) {
  const std::string_view path = name.path;
  const std::size_t last = path.rfind('/');
  if (last == std::string_view::npos) return "library/" + name.path;
  const std::size_t before = path.rfind('/', last - 1);
  const std::string_view owned = before == std::string_view::npos ? path : path.substr(before + 1);
  const std::string_view owner = owned.substr(0, owned.find('/'));
  if (name.registry != "docker.io" && is_mirror(owner)) return fmt::format("library/{}", path.substr(last + 1));
  for (const auto& [elsewhere, on_hub] : kMakers)
    if (owned == elsewhere) return std::string(on_hub);
  return std::string(owned);
}

bool may_ask_for_login(std::string_view registry) {
  constexpr std::string_view open[] = {"docker.io",         "gcr.io",         "ghcr.io", "lscr.io",
                                       "mcr.microsoft.com", "public.ecr.aws", "quay.io", "registry.k8s.io"};
  return std::ranges::find(open, registry) == std::ranges::end(open) && !registry.starts_with("localhost") &&
         !registry.starts_with("127.");
}

bool has_short_login(std::string_view registry) {
  return registry.find(".dkr.ecr.") != std::string_view::npos &&
         (registry.ends_with(".amazonaws.com") || registry.ends_with(".amazonaws.com.cn"));
}

bool asks_for_login(std::string_view registry) {
  constexpr std::string_view ends[] = {".azurecr.io", "-docker.pkg.dev", ".ocir.io"};
  return has_short_login(registry) || registry == "registry.digitalocean.com" ||
         std::ranges::any_of(ends, [&](std::string_view end) { return registry.ends_with(end); });
}

ImageName name_of_image(const std::string& image) {
  ImageName name = parse_image_name(image).value_or(ImageName{"", image, "", ""});
  if (name.tag.empty() && name.digest.empty()) name.tag = "latest";
  return name;
}

bool is_build_of(const std::string& running, const std::string& requested) {
  const ImageName present = name_of_image(running), wanted = name_of_image(requested);
  return has_same_repository(running, requested) && present.tag == wanted.tag &&
         (wanted.digest.empty() || wanted.digest == present.digest);
}

bool has_same_repository(const std::string& first, const std::string& second) {
  return has_same_registry(first, second) && name_of_image(first).path == name_of_image(second).path;
}

bool has_same_registry(const std::string& first, const std::string& second) {
  return name_of_image(first).registry == name_of_image(second).registry;
}

}  // namespace planner::docker
