// A deploy copies no data. So a service that gets another volume or folder starts without what it had.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "planner/analysis/left_data/data_changes.hpp"

namespace planner::left_data {
namespace {

/// Returns the rest of a container path below the mount's target, or nullopt if the mount does not cover the path.
std::optional<std::string> path_inside(const StoredMount& mount, const std::string& path) {
  if (!catalogue::lies_under(path, mount.target) || path.size() < mount.target.size()) return std::nullopt;
  return path.substr(mount.target.size());
}

/// Returns true if `outer` mounts a folder above that of `inner`, and so shows the same files at the same path.
bool includes_mount(const StoredMount& outer, const StoredMount& inner) {
  const std::optional<std::string> inside = path_inside(outer, inner.target);
  return inside && !outer.source.location.empty() && outer.source.location + *inside == inner.source.location;
}

/// Returns the innermost mount that covers a path in the container, or null if there is none.
const StoredMount* mount_with(const StoredData& data, const std::string& path) {
  const StoredMount* innermost = nullptr;
  for (const StoredMount& mount : data.mounts)
    if (path_inside(mount, path) && (innermost == nullptr || mount.target.size() > innermost->target.size()))
      innermost = &mount;
  return innermost;
}

class MountComparer {
 public:
  MountComparer(const Surroundings& surroundings, bool is_safer)
      : stacks_(surroundings.stacks),
        identity_(surroundings.stacks),
        still_written_(surroundings.still_written),
        is_safer_(is_safer) {}

  std::vector<DataChange> compare(const std::string& name, const StoredData& before, const StoredData& now) {
    if (now.disposable) return {};
    for (const StoredMount& mount : before.mounts) {
      stays_in_reach_ = mount.reach == "all" && !path_inside(mount, before.data_folder);
      if (mount.reach != "none") compare_mount(name, mount, before, now);
    }
    stays_in_reach_ = false;
    for (const StoredMount& mount : now.mounts) add_if_it_hides(name, mount, before, now);
    return std::move(changes_);
  }

 private:
  /// Returns the mount that has taken the place of an earlier one, or null if there is none.
  const StoredMount* successor_of(const StoredMount& earlier, const StoredData& before, const StoredData& now) const {
    if (mount_with(before, before.data_folder) == &earlier)
      if (const StoredMount* of_folder = mount_with(now, now.data_folder)) return of_folder;
    const StoredMount* at_target = mount_with(now, earlier.target);
    if (at_target != nullptr && at_target->target == earlier.target) return at_target;
    for (const StoredMount& mount : now.mounts)
      if (identity_.has_same_data(earlier.source, mount.source) || includes_mount(earlier, mount)) return &mount;
    return at_target;
  }

  void compare_mount(const std::string& name, const StoredMount& earlier, const StoredData& before,
                     const StoredData& now) {
    const StoredMount* mount = successor_of(earlier, before, now);
    const std::optional<std::string> old_folder = path_inside(earlier, before.data_folder);
    if (mount == nullptr) return add_removed(name, earlier, old_folder.has_value());
    const bool same_source = identity_.has_same_data(earlier.source, mount->source);
    if (!same_source && !includes_mount(earlier, *mount) && !includes_mount(*mount, earlier))
      return add_replaced(name, earlier, *mount, old_folder.has_value());

    const std::string source = identity_.words_of(earlier.source, stacks_.before);
    const std::optional<std::string> new_folder = path_inside(*mount, now.data_folder);
    const auto folder = [&](const StoredMount& each, const std::optional<std::string>& inside) {
      const std::string subpath = each.source.subpath.empty() ? "" : "/" + each.source.subpath;
      return old_folder && new_folder ? each.source.location + subpath + *inside : subpath;
    };
    const bool moves = folder(earlier, old_folder) != folder(*mount, new_folder);
    if (!moves && old_folder && before.postgres_major > 0 && now.postgres_major > 0 &&
        before.postgres_major != now.postgres_major) {
      add_other_major(name, before.postgres_major, now.postgres_major);
    } else if (moves && earlier.source.subpath != mount->source.subpath) {
      add_other_subpath(name, earlier, *mount, source);
    } else if (old_folder && new_folder) {
      if (moves)
        leave_behind(name, before.data_folder, now.data_folder,
                     fmt::format(", because {0} now looks for it in another folder of "
                                 "{1}. Move or convert the data before you deploy.",
                                 name, source));
    } else if (old_folder && !now.data_folder.empty() && now.data_folder != before.data_folder) {
      leave_behind(name, before.data_folder, now.data_folder,
                   fmt::format(" in {1}, because {0} now looks for it in {2}, which no "
                               "mount covers.",
                               name, source, now.data_folder));
    } else if (same_source && mount->target != earlier.target) {
      add(earlier.target, mount->target, false,
          fmt::format("{} now mounts {} at {}, and no longer at {}. Check that it looks for its data there.", name,
                      source, mount->target, earlier.target));
    }
  }

  void add_other_major(const std::string& name, int earlier, int now) {
    add(fmt::format("PostgreSQL {}", earlier), fmt::format("PostgreSQL {}", now), true,
        fmt::format("{0} now runs PostgreSQL {2}, which does not start on the data of PostgreSQL {1}. Keep {1}, or "
                    "dump the data before you deploy and restore it into a new volume.",
                    name, earlier, now));
  }

  void add_other_subpath(const std::string& name, const StoredMount& earlier, const StoredMount& now,
                         const std::string& source) {
    const auto words = [](const StoredMount& each) {
      return each.source.subpath.empty() ? "the top" : "the subpath " + each.source.subpath;
    };
    leave_behind(name, words(earlier), words(now),
                 fmt::format(" at {1} of {2}, because {0} now mounts {3}. Move the data "
                             "before you deploy.",
                             name, words(earlier), source, words(now)));
  }

  /// Reports a new mount that hides the files which an earlier mount has at that path.
  void add_if_it_hides(const std::string& name, const StoredMount& mount, const StoredData& before,
                       const StoredData& now) {
    const StoredMount* hidden = mount_with(before, mount.target);
    if (hidden == nullptr || hidden->target == mount.target || hidden->reach == "none" || mount.reach == "none") return;
    if (includes_mount(*hidden, mount) || successor_of(*hidden, before, now) == &mount) return;
    const std::string from = identity_.words_of(hidden->source, stacks_.before);
    const std::string to = identity_.words_of(mount.source, stacks_.after);
    add(from, to, true,
        fmt::format("The deploy may leave data of {} behind in {}, because {} now covers {}. Copy that folder before "
                    "you deploy.",
                    name, from, to, mount.target));
  }

  /// Files on shared storage stay within reach, and so do those that another service still writes.
  void add_removed(const std::string& name, const StoredMount& earlier, bool of_store) {
    const std::string from = identity_.words_of(earlier.source, stacks_.before);
    if (!of_store && (earlier.reach == "all" || still_written_.contains(key_of(earlier.source))))
      return add(from, {}, false, fmt::format("{} no longer mounts {}.", name, from));
    leave_behind(name, from, {},
                 fmt::format(" in {1}, because {0} no longer mounts it. If you need "
                             "that data, move it as part of the deploy.",
                             name, from));
  }

  /// New options for the same volume count as a fix if they make its files safer. A data store must never start empty.
  void add_replaced(const std::string& name, const StoredMount& earlier, const StoredMount& now, bool of_store) {
    const std::string from = identity_.words_of(earlier.source, stacks_.before);
    const std::string to = identity_.words_of(now.source, stacks_.after);
    if (const std::string stack = identity_.stack_name_making_equal(earlier.source, now.source);
        !stack.empty() && earlier.source.location == now.source.location)
      return add(from, to, true,
                 fmt::format("The deploy may leave the data of {0} behind, because {1} is {2} only if the stack is "
                             "called {3}. If it is, make both reports with --stack {3}=FILE.",
                             name, from, to, stack));
    if (earlier.source.of_stack && now.source.of_stack && earlier.source.volume == now.source.volume &&
        !identity_.is_same_volume(earlier.source, now.source))
      return leave_behind(name, from, to,
                          fmt::format(" in {}, because the stack is renamed, and gets "
                                      "{}. To keep the data, write name = \"{}\" under [cluster].",
                                      from, to, stacks_.before));
    if (identity_.is_same_volume(earlier.source, now.source))
      return add(
          from, to, of_store || !is_safer_,
          fmt::format(
              "The data of {} must move from {} to {}, because the volume has other options. Copy the data before you "
              "deploy, and give the volume a new name: a node that has the old one ignores the new options.",
              name, from, to));
    leave_behind(name, from, to,
                 fmt::format(" in {1}, because {0} now mounts {2} at {3}. Copy the data "
                             "before you deploy.",
                             name, from, to, now.target));
  }

  void leave_behind(const std::string& name, const std::string& from, std::string to, const std::string& words) {
    changes_.push_back(data_left_behind(name, from, std::move(to), words));
    changes_.back().stays_in_reach = stays_in_reach_;
  }

  void add(const std::string& from, std::string to, bool is_harmful, std::string words) {
    changes_.push_back({from, std::move(to), is_harmful, std::move(words), "", stays_in_reach_});
  }

  const StackNames& stacks_;
  MountIdentity identity_;
  const std::set<std::string>& still_written_;
  bool is_safer_;
  bool stays_in_reach_ = false;  // of the mount that is being compared
  std::vector<DataChange> changes_;
};

}  // namespace

void Surroundings::add(const StoredData& after) {
  for (const StoredMount& mount : after.mounts)
    if (mount.reach != "none") still_written.insert(key_of(mount.source));
}

DataChange data_left_behind(const std::string& service, std::string from, std::string to, const std::string& words) {
  return {std::move(from), std::move(to), true,
          fmt::format("The deploy leaves the data of {} behind{}", service, words), words};
}

std::vector<DataChange> mount_changes(const std::string& service, const StoredData& before, const StoredData& after,
                                      const Surroundings& surroundings, bool is_safer) {
  return MountComparer(surroundings, is_safer).compare(service, before, after);
}

}  // namespace planner::left_data
