#include "planner/input/stackfile/logs_sent.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "planner/base/docker/read_value.hpp"

namespace planner::stackfile {
namespace {

/// A driver that sends logs over the network, and the option that says where to.
struct Sender {
  std::string_view driver, option;
  bool names_region = false;
};

constexpr std::array<Sender, 6> kSenders{{{"awslogs", "awslogs-region", true},
                                          {"fluentd", "fluentd-address"},
                                          {"gcplogs", ""},
                                          {"gelf", "gelf-address"},
                                          {"splunk", "splunk-url"},
                                          {"syslog", "syslog-address"}}};

/// "udp://[fd00::7]:12201" is fd00::7.
std::string host_in(std::string_view address) {
  if (const std::size_t scheme = address.find("://"); scheme != address.npos) address.remove_prefix(scheme + 3);
  address = address.substr(0, address.find('/'));
  if (address.starts_with('[')) return std::string(address.substr(1, address.find(']') - 1));
  return std::string(address.substr(0, address.find(':')));
}

}  // namespace

LogsSent logs_sent(const model::Service& service) {
  const yaml::YamlField* logging = service.other_keys.find("logging");
  const yaml::YamlField* driver = logging == nullptr ? nullptr : logging->value.find("driver");
  if (driver == nullptr) return {};
  const auto sender = std::ranges::find(kSenders, *docker::read_text(&driver->value), &Sender::driver);
  if (sender == kSenders.end()) return {};
  const yaml::YamlField* options = logging->value.find("options");
  const yaml::YamlField* option = options == nullptr ? nullptr : options->value.find(sender->option);
  if (option == nullptr)  // syslog and fluentd then ask the node's own daemon
    return {.away = sender->driver != "syslog" && sender->driver != "fluentd"};
  const model::Text address = docker::read_text(option->value.text);
  if (!address) return {.away = true};
  const std::string& text = *address;
  if (sender->names_region) return {.away = true, .region = text};
  const bool own_socket = text.starts_with("unix");
  const std::string host = host_in(text);
  if (own_socket || host == "localhost" || host == "::1" || host.starts_with("127.")) return {};
  return {.away = true, .host = host};
}

}  // namespace planner::stackfile
