// Finds the services that have the only copy of data that must last, and words the lines that keep that data.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "planner/input/stackfile/kept_data.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

class OnlyCopies {
 public:
  /// Both arguments must outlive this object.
  OnlyCopies(const stackfile::StackFile& stack, const model::Cluster& layout) : stack_(stack), layout_(layout) {}

  /// Returns true if the service runs a known product whose data must last, and cannot get that data back from another
  /// member of a cluster or from a primary.
  bool has(const model::Service& service, const stackfile::KeptData& data);

 private:
  const stackfile::StackFile& stack_;
  const model::Cluster& layout_;
  std::optional<std::set<std::string>> with_other_copy_;  // Finding them is slow, so the first call of `has` does it.
};

/// Returns true if the layout shows that more nodes than `homes` may run the service. `room` may be null.
bool is_seen_to_spread(const model::Service& service, const capacity::StackRoom* room, const model::Cluster& layout,
                       int homes = 1);

/// Returns the name of the service that a plan has split into this part and those of other zones, or an empty string.
std::string split_service_of(const stackfile::StackFile& stack, const model::Service& service);

/// Returns true if the service certainly has several tasks, each of which is a database that replicates nothing.
bool runs_separate_databases(const stackfile::StackFile& stack, const model::Service& service);

/// Returns the node of the running task, or else one that may run the service, preferably a worker.
std::string node_for_pin(const FileAndLayout& in, const model::Service& service, const capacity::StackRoom& room);

/// A setting as a stack file has it below its service, and as the spec has it.
struct AdvisedLine {
  std::string_view keys;  // "deploy.placement.constraints"
  std::string in_file, in_spec;
};

inline const AdvisedLine kDisposableLine{"deploy.labels", "swarmplan.data: disposable", "data = \"disposable\""};

/// Returns "write this under services.db.volumes:" and the line, in the language of the file that the user edits.
std::string line_to_write(const stackfile::StackFile& stack, const model::Service& service, const AdvisedLine& line);

/// Returns the clause that says how to declare the data disposable.
std::string_view or_disposable(const stackfile::StackFile& stack);

}  // namespace planner::rules
