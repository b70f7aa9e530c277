#pragma once
// What an engine accepts when it creates a container. Swarm checks none of it: it creates the service, and then each
// node rejects its tasks. Sources: github.com/moby/moby daemon/container.go, daemon/daemon_unix.go, daemon/logger;
// github.com/moby/sys signal; github.com/opencontainers/runc libcontainer/configs/validate.
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace planner::docker {

constexpr std::int64_t kLeastMemoryLimit = 6 * 1024 * 1024;  // bytes

constexpr double kLeastCpuLimit = 0.01;       // the kernel takes no quota under 1 ms in 100 ms
constexpr std::size_t kLongestHostname = 64;  // bytes: sethostname(2)
constexpr std::int64_t kLargestUserId = 2'147'483'647;

/// With or without CAP_, in any case; ALL too.
bool is_capability(std::string_view name);

/// A number or a name, with or without SIG, in any case.
bool is_signal(std::string_view name);

/// A name of ulimits, in any case: nofile.
bool is_ulimit(std::string_view name);

/// True if a container can set it. Others belong to the whole node, also some of its network: net.core.rmem_max.
bool is_namespaced_sysctl(std::string_view name);

/// Those that Docker Engine has itself, on Linux or Windows, and "none".
std::span<const std::string_view> log_drivers();

/// True also for a driver whose options are not listed here.
bool has_log_option(std::string_view driver, std::string_view option);

/// Values of options of the log driver syslog: github.com/moby/moby daemon/logger/syslog/syslog.go.
bool is_syslog_facility(std::string_view text);
bool is_syslog_format(std::string_view text);

}  // namespace planner::docker
