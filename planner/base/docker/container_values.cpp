#include "planner/base/docker/container_values.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "planner/base/text/ascii.hpp"

namespace planner::docker {
namespace {

constexpr std::array<std::string_view, 42> kCapabilities{"all",
                                                         "audit_control",
                                                         "audit_read",
                                                         "audit_write",
                                                         "block_suspend",
                                                         "bpf",
                                                         "checkpoint_restore",
                                                         "chown",
                                                         "dac_override",
                                                         "dac_read_search",
                                                         "fowner",
                                                         "fsetid",
                                                         "ipc_lock",
                                                         "ipc_owner",
                                                         "kill",
                                                         "lease",
                                                         "linux_immutable",
                                                         "mac_admin",
                                                         "mac_override",
                                                         "mknod",
                                                         "net_admin",
                                                         "net_bind_service",
                                                         "net_broadcast",
                                                         "net_raw",
                                                         "perfmon",
                                                         "setfcap",
                                                         "setgid",
                                                         "setpcap",
                                                         "setuid",
                                                         "sys_admin",
                                                         "sys_boot",
                                                         "sys_chroot",
                                                         "sys_module",
                                                         "sys_nice",
                                                         "sys_pacct",
                                                         "sys_ptrace",
                                                         "sys_rawio",
                                                         "sys_resource",
                                                         "sys_time",
                                                         "sys_tty_config",
                                                         "syslog",
                                                         "wake_alarm"};

constexpr std::array<std::string_view, 36> kSignals{
    "abrt", "alrm", "bus",  "chld", "cld",  "cont", "fpe",    "hup",    "ill",  "int",  "io",    "iot",
    "kill", "pipe", "poll", "prof", "pwr",  "quit", "segv",   "stkflt", "stop", "sys",  "term",  "trap",
    "tstp", "ttin", "ttou", "urg",  "usr1", "usr2", "vtalrm", "winch",  "xcpu", "xfsz", "rtmin", "rtmax"};

constexpr std::array<std::string_view, 9> kSysctls{"kernel.domainname", "kernel.msgmax", "kernel.msgmnb",
                                                   "kernel.msgmni",     "kernel.sem",    "kernel.shm_rmid_forced",
                                                   "kernel.shmall",     "kernel.shmmax", "kernel.shmmni"};

constexpr std::array<std::string_view, 16> kUlimits{"as",      "core",     "cpu",        "data",   "fsize", "locks",
                                                    "memlock", "msgqueue", "nice",       "nofile", "nproc", "rss",
                                                    "rtprio",  "rttime",   "sigpending", "stack"};

/// Below net.*, and yet of the whole node: absent or read-only in another network namespace. Seen with Linux 6.18; a
/// release makes more of them settable, never fewer. tcp_tw_recycle is gone since 4.12.
constexpr std::array<std::string_view, 31> kNetSysctlsOfNode{"net.core.bpf_jit_enable",
                                                             "net.core.bpf_jit_harden",
                                                             "net.core.busy_poll",
                                                             "net.core.busy_read",
                                                             "net.core.default_qdisc",
                                                             "net.core.dev_weight",
                                                             "net.core.message_burst",
                                                             "net.core.message_cost",
                                                             "net.core.netdev_budget",
                                                             "net.core.netdev_budget_usecs",
                                                             "net.core.netdev_max_backlog",
                                                             "net.core.rmem_default",
                                                             "net.core.rmem_max",
                                                             "net.core.rps_sock_flow_entries",
                                                             "net.core.wmem_default",
                                                             "net.core.wmem_max",
                                                             "net.ipv4.neigh.default.gc_thresh1",
                                                             "net.ipv4.neigh.default.gc_thresh2",
                                                             "net.ipv4.neigh.default.gc_thresh3",
                                                             "net.ipv4.route.max_size",
                                                             "net.ipv4.tcp_low_latency",
                                                             "net.ipv4.tcp_max_orphans",
                                                             "net.ipv4.tcp_mem",
                                                             "net.ipv4.tcp_tw_recycle",
                                                             "net.ipv4.udp_mem",
                                                             "net.ipv6.neigh.default.gc_thresh1",
                                                             "net.ipv6.neigh.default.gc_thresh2",
                                                             "net.ipv6.neigh.default.gc_thresh3",
                                                             "net.netfilter.nf_conntrack_buckets",
                                                             "net.netfilter.nf_conntrack_max",
                                                             "net.nf_conntrack_max"};

struct LogOptions {
  std::string_view driver, options;  // separated by blanks, also at both ends
};

constexpr std::array<LogOptions, 9> kLogOptions{{
    {"awslogs",
     " awslogs-create-group awslogs-create-stream awslogs-credentials-endpoint awslogs-datetime-format "
     "awslogs-endpoint "
     "awslogs-force-flush-interval-seconds awslogs-format awslogs-group awslogs-max-buffered-events "
     "awslogs-multiline-pattern awslogs-region awslogs-stream tag "},
    {"fluentd",
     " env env-regex fluentd-address fluentd-async fluentd-async-connect fluentd-async-reconnect-interval "
     "fluentd-buffer-limit fluentd-max-retries fluentd-request-ack fluentd-retry-wait fluentd-sub-second-precision "
     "fluentd-write-timeout labels labels-regex tag "},
    {"gcplogs", " env env-regex gcp-log-cmd gcp-meta-id gcp-meta-name gcp-meta-zone gcp-project labels labels-regex "},
    {"gelf",
     " env env-regex gelf-address gelf-compression-level gelf-compression-type gelf-tcp-max-reconnect "
     "gelf-tcp-reconnect-delay labels labels-regex tag "},
    {"journald", " env env-regex labels labels-regex tag "},
    {"json-file", " compress env env-regex labels labels-regex max-file max-size tag "},
    {"local", " compress max-file max-size "},
    {"splunk",
     " env env-regex labels labels-regex splunk-caname splunk-capath splunk-format splunk-gzip splunk-gzip-level "
     "splunk-index splunk-index-acknowledgment splunk-insecureskipverify splunk-source splunk-sourcetype splunk-token "
     "splunk-url splunk-verify-connection tag "},
    {"syslog",
     " env env-regex labels labels-regex syslog-address syslog-facility syslog-format syslog-tls-ca-cert "
     "syslog-tls-cert syslog-tls-key syslog-tls-skip-verify tag "},
}};

constexpr std::string_view kOfEveryDriver =
    " cache-compress cache-disabled cache-max-file cache-max-size max-buffer-size mode ";

bool has_word(std::string_view words, std::string_view word) {
  return words.find(" " + std::string(word) + " ") != std::string_view::npos;
}

}  // namespace

bool is_capability(std::string_view name) {
  std::string word = text::lower_case(name);
  if (word.starts_with("cap_")) word.erase(0, 4);
  return std::ranges::binary_search(kCapabilities, word);
}

bool is_signal(std::string_view name) {
  if (!name.empty() && std::ranges::all_of(name, text::is_digit)) return name.find_first_not_of('0') != name.npos;
  std::string word = text::lower_case(name);
  if (word.starts_with("sig")) word.erase(0, 3);
  if (word.starts_with("rtmin+") || word.starts_with("rtmax-")) word.erase(5);
  return std::ranges::find(kSignals, word) != kSignals.end();
}

bool is_ulimit(std::string_view name) { return std::ranges::binary_search(kUlimits, text::lower_case(name)); }

bool is_namespaced_sysctl(std::string_view name) {
  if (std::ranges::binary_search(kNetSysctlsOfNode, name)) return false;
  return name.starts_with("net.") || name.starts_with("fs.mqueue.") || std::ranges::binary_search(kSysctls, name);
}

std::span<const std::string_view> log_drivers() {
  static constexpr std::string_view drivers[] = {"awslogs",   "etwlogs", "fluentd",    "gcplogs", "gelf",   "journald",
                                                 "json-file", "local",   "logentries", "none",    "splunk", "syslog"};
  return drivers;
}

bool has_log_option(std::string_view driver, std::string_view option) {
  const auto known = std::ranges::find(kLogOptions, driver, &LogOptions::driver);
  return known == kLogOptions.end() || has_word(known->options, option) || has_word(kOfEveryDriver, option);
}

bool is_syslog_facility(std::string_view text) {
  constexpr std::string_view names[] = {"auth", "authpriv", "cron", "daemon", "ftp",  "kern",
                                        "lpr",  "mail",     "news", "syslog", "user", "uucp"};
  for (int number = 0; number < 24; ++number)
    if (text == std::to_string(number) || (number < 8 && text == "local" + std::to_string(number))) return true;
  return std::ranges::count(names, text) > 0;
}

bool is_syslog_format(std::string_view text) {
  return text == "rfc3164" || text == "rfc5424" || text == "rfc5424micro";
}

}  // namespace planner::docker
