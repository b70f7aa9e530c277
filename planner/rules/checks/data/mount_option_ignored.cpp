// Options of a volume's short form that mean nothing to docker stack deploy.
#include <fmt/format.h>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::mount_option_ignored {
namespace {

bool is_heard(std::string_view option) {
  return option.empty() || option == "ro" || option == "rw" || option == "nocopy" || docker::is_propagation(option);
}

bool is_written_large(std::string_view option) {
  return text::lower_case(option) != option && is_heard(text::lower_case(option));
}

bool means_read_only(std::string_view option) {
  return text::is_listed(text::lower_case(option), " ro readonly read-only read_only ");
}

/// The engine labels a volume for SELinux by itself, as z does.
bool is_volume(const model::Mount& mount) { return mount.type && mount.type == "volume"; }

std::string consequence(const model::Mount& mount, std::string_view option) {
  if (option == "Z" && is_volume(mount)) return "the volume gets an SELinux label that all containers share";
  if (text::lower_case(option) == "z") return "SELinux keeps the container out, where it is enforced";
  if (means_read_only(option)) return "the container may write there";
  return "it has no effect";
}

std::string cure(const model::Mount& mount, std::string_view option) {
  if (option == "Z" && is_volume(mount)) return "remove the option";
  if (is_written_large(option)) return fmt::format("{}, in small letters", text::lower_case(option));
  if (means_read_only(option)) return "write ro instead";
  if (text::lower_case(option) == "z")
    return "label the folder on each node (chcon -Rt container_file_t), and leave it out";
  return "leave it out; known are ro, rw, nocopy and, for paths, rprivate, rshared, rslave";
}

/// Hints for Docker Desktop, which mean nothing on Linux with docker compose either.
bool is_for_desktop(std::string_view option) {
  return option == "cached" || option == "delegated" || option == "consistent";
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (const model::Mount& mount : service.volumes)
    for (const std::string& option : mount.options)
      if (!is_heard(option) && !is_for_desktop(option) && (option != "z" || !is_volume(mount)))
        findings.push_back(
            {.severity = text::Severity::warning,
             .message = {fmt::format("services.{}: the option {} of the mount at {} is ignored by docker stack deploy",
                                     service.name, text::shortened(option), text::shortened(*mount.target)),
                         consequence(mount, option)},
             .where = mount.where,
             .help = cure(mount, option)});
  return findings;
}

}  // namespace

extern const RulePage page;  // mount_option_ignored.md

extern const Rule rule{
    .name = "mount-option-ignored",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::mount_option_ignored
