// Every list errs on the side of data that stays on its node: a name that is missing here makes a verdict worse, never
// better. Source of the drivers: https://docs.docker.com/engine/extend/legacy_plugins/#volume-plugins
#include "planner/base/catalogue/volume_storage.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::catalogue {
namespace {

// Each word in these lists has a space on both sides.
constexpr std::string_view kFileSystems =
    " nfs cifs smb smbfs ceph cephfs gluster glusterfs efs juicefs seaweedfs moosefs lizardfs lustre beegfs ";
constexpr std::string_view kNetworkDrivers = " rbd azurefile filestore netshare sshfs rclone gcsfuse ";
constexpr std::string_view kBlockDrivers =
    " ebs gce gcepd cinder dobs azureud azuredisk hetzner hcloud linode scaleway ";
constexpr std::string_view kNodeDrivers = " local lvm zfs btrfs loopback hostpath ";

constexpr std::string_view kSystemTrees =
    " /proc /sys /boot /lib/modules /usr/share/zoneinfo /usr/bin /usr/local/bin /usr/lib/modules /etc/ssl/certs "
    "/var/lib/docker/containers /var/lib/containerd ";
constexpr std::string_view kSystemPaths =
    " / /etc /usr /tmp /var/tmp /var/lib/docker /var/lib/docker/volumes /etc/localtime /etc/timezone /etc/hostname "
    "/etc/hosts /etc/machine-id /etc/os-release /etc/passwd /etc/group ";
constexpr std::string_view kDisks = " sd vd xvd nvme disk mapper md loop ";
constexpr std::string_view kFileEndings =
    " conf cnf cfg config ini toml yml yaml xml properties env hcl template tmpl sh py js lua php html sql vcl rules "
    "hjson pem crt cer key pub sock socket log ";

/// Splits the name into runs of letters, in lower case.
std::vector<std::string> letter_runs(std::string_view name) {
  std::vector<std::string> words(1);
  for (const char c : text::lower_case(name)) {
    if (c >= 'a' && c <= 'z')
      words.back() += c;
    else if (!words.back().empty())
      words.emplace_back();
  }
  return words;
}

bool has_word_of(std::string_view name, std::string_view list) {
  return std::ranges::any_of(letter_runs(name), [&](const std::string& word) { return text::is_listed(word, list); });
}

std::string_view without_last_slash(std::string_view path) {
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return path;
}

std::string_view last_name(std::string_view path) { return path.substr(path.rfind('/') + 1); }

bool is_runtime_path(std::string_view path) {
  return (lies_under(path, "/run") || lies_under(path, "/var/run")) && !has_word_of(path, " media mnt mount ");
}

bool is_system_path(std::string_view path) {
  if (lies_under(path, "/dev"))
    return !has_word_of(path, kDisks) && !last_name(path).starts_with("sd") && !last_name(path).starts_with("vd") &&
           !last_name(path).starts_with("xvd");
  for (std::string_view tree = path; tree.starts_with('/'); tree = tree.substr(0, tree.rfind('/')))
    if (text::is_listed(tree, kSystemTrees)) return true;
  return text::is_listed(path, kSystemPaths) || is_runtime_path(path);
}

/// Kafka, ZooKeeper and databases call their own data a log.
bool holds_logs(std::string_view target) {
  return lies_under(target, "/var/log") ||
         (text::is_listed(last_name(target), " log logs ") && !lies_under(target, "/var/lib") &&
          !has_word_of(target, " kafka kraft zookeeper raft data "));
}

}  // namespace

/// A JSON file is often a store, as Traefik's acme.json is.
bool is_plain_file(std::string_view path) {
  const std::string name = text::lower_case(last_name(path));
  const std::size_t dot = name.rfind('.');
  const std::string ending = dot == std::string::npos ? "" : name.substr(dot + 1);
  if (ending == "json") return has_word_of(name, " config conf settings appsettings daemon definitions ");
  return (text::is_listed(ending, kFileEndings) && name != ".config") ||
         text::is_listed(name, " caddyfile corefile .htpasswd ");
}

bool may_mount_file(std::string_view source, std::string_view target) {
  const auto has_ending = [](std::string_view path) {  // "conf.d", ".cache" and "pg-17.2" name folders.
    const std::string_view name = last_name(without_last_slash(path));
    const std::size_t dot = name.rfind('.');
    return dot != std::string_view::npos && dot > 0 && dot + 2 < name.size() && !text::is_digit(name[dot + 1]);
  };
  return is_plain_file(source) || is_plain_file(target) || last_name(source) == ".env" ||
         (has_ending(source) && has_ending(target));
}

bool lies_under(std::string_view path, std::string_view root) {
  root = without_last_slash(root);
  return path.starts_with(root) && path.find("/../") == std::string_view::npos &&
         (path.size() == root.size() || root == "/" || path[root.size()] == '/');
}

DataReach reach_of_driver(std::string_view driver) {
  if (driver.find('$') != std::string_view::npos) return DataReach::unknown;
  if (has_word_of(driver, kFileSystems) || has_word_of(driver, kNetworkDrivers) ||
      driver.find("s3fs") != std::string_view::npos)
    return DataReach::all;
  if (has_word_of(driver, kBlockDrivers)) return DataReach::zone;
  return driver.empty() || has_word_of(driver, kNodeDrivers) ? DataReach::node : DataReach::unknown;
}

bool is_network_file_system(std::string_view type) {
  return type.find('$') == std::string_view::npos && has_word_of(type, kFileSystems);
}

/// The servers of Ceph and GlusterFS keep their own disks under such names too.
bool names_network_storage(std::string_view path) {
  return (has_word_of(path, kFileSystems) || lies_under(path, "/mnt/nas")) && !path.starts_with('.') &&
         !lies_under(path, "/var/lib") && !lies_under(path, "/etc") &&
         !has_word_of(path, " brick bricks osd local iscsi ");
}

bool serves_network_storage(std::string_view image) {
  return has_word_of(last_name(image.substr(0, image.find('@'))), std::string(kFileSystems) + "samba ganesha ");
}

bool is_for_runtime_files(std::string_view target) {
  return is_runtime_path(without_last_slash(target)) && !has_word_of(target, " data db etcd ");
}

bool holds_no_data(std::string_view source, std::string_view target) {
  source = without_last_slash(source);
  target = without_last_slash(target);
  if (holds_logs(target) || (is_runtime_path(target) && has_word_of(target, " sock socket sockets "))) return true;
  if (source.empty())
    return text::is_listed(target, " /run /var/run /run/postgresql /var/run/postgresql /run/mysqld /var/run/mysqld ");
  const bool is_file = is_plain_file(target) &&
                       (last_name(source).find_first_of(".$") != std::string_view::npos || is_plain_file(source));
  return is_system_path(source) || lies_under(source, "/var/log") || is_file || source.ends_with(".sock");
}

bool is_on_every_host(std::string_view path) {
  constexpr std::string_view kTrees[] = {"/usr/share/zoneinfo", "/boot/",    "/dev/",
                                         "/lib/modules/",       "/proc/",    "/run/",
                                         "/var/lib/docker/",    "/var/run/", "/sys/"};
  constexpr std::string_view kPaths =
      " / /boot /dev /etc /etc/group /etc/hostname /etc/hosts /etc/localtime /etc/machine-id /etc/os-release "
      "/etc/passwd /etc/resolv.conf /etc/ssl/certs /etc/timezone /home /lib/modules /media /mnt /opt /proc /root /run "
      "/srv /sys /tmp /usr /var /var/lib /var/lib/docker /var/log /var/run /var/tmp ";
  if (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return text::is_listed(path, kPaths) ||
         std::ranges::any_of(kTrees, [&](std::string_view tree) { return path.starts_with(tree); });
}

}  // namespace planner::catalogue
