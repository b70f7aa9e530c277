#include "planner/input/stackfile/own_registries.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "planner/base/catalogue/proxy_labels.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::stackfile {
namespace {

/// "Host(`a.example`) || Host(`b.example`)" has the words host, a.example and b.example.
std::vector<std::string> words_with_dots(std::string_view value) {
  std::vector<std::string> words(1);
  for (const char letter : text::lower_case(value)) {
    if (text::is_ascii_alnum(letter) || letter == '.' || letter == '-')
      words.back() += letter;
    else if (!words.back().empty())
      words.emplace_back();
  }
  return words;
}

std::vector<std::string> hosts_of(const model::Service& service) {
  std::string values;
  for (const model::Pair& label : service.labels)
    if (catalogue::label_names_hosts(*label.name)) values += *label.value + " ";
  for (const model::Pair& variable : service.env)
    if (variable.name == "VIRTUAL_HOST") values += *variable.value + " ";
  return words_with_dots(values);
}

bool is_loopback(std::string_view host) { return host == "localhost" || host == "[::1]" || host.starts_with("127."); }

}  // namespace

OwnRegistries::OwnRegistries(std::span<const model::Service> services) {
  for (const model::Service& service : services) {
    for (const model::PortMapping& port : service.ports)
      if (port.published && port.protocol == "tcp") by_port_.emplace(std::to_string(*port.published), &service);
    for (const std::string& host : hosts_of(service)) {
      const auto [known, fresh] = by_host_.emplace(host, &service);
      // The web interface of a registry may share its host name.
      if (!fresh && known->second != &service && is_registry(service)) known->second = &service;
    }
  }
}

std::optional<OwnRegistry> OwnRegistries::of(const model::Service& service) const {
  const std::optional<docker::ImageName> image = image_name_of(service);
  if (!image) return std::nullopt;
  const std::string address = text::lower_case(image->registry);
  const std::size_t colon = address.ends_with(']') ? std::string::npos : address.rfind(':');
  const std::string host = address.substr(0, colon);
  const std::string port = colon == std::string::npos ? "" : address.substr(colon + 1);
  const bool by_proxy = !is_loopback(host) && (port.empty() || port == "443" || port == "80");
  if (const auto routed = by_host_.find(host); by_proxy && routed != by_host_.end() && routed->second != &service)
    return OwnRegistry{address, routed->second};
  const auto found = by_port_.find(port);
  const model::Service* publisher = found == by_port_.end() ? nullptr : found->second;
  if (is_loopback(host) && !port.empty()) return OwnRegistry{address, publisher};
  if (publisher != nullptr && is_registry(*publisher)) return OwnRegistry{address, publisher, true};
  return std::nullopt;
}

std::optional<docker::ImageName> image_name_of(const model::Service& service) {
  return docker::parse_image_name(service.image ? *service.image : docker::with_variables_as(*service.image, "x"));
}

bool is_registry(const model::Service& service) { return catalogue::has_role(service, catalogue::Role::registry); }

}  // namespace planner::stackfile
