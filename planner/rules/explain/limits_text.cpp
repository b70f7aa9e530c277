#include "planner/rules/explain/limits_text.hpp"

#include <fmt/format.h>

#include <cstdint>

#include "planner/base/text/size_limits.hpp"

namespace planner::rules {
namespace {

/// Formats a number with thousands separators: "10,000".
template <class Number>
std::string grouped(Number number) {
  constexpr std::size_t kDigitsOfGroup = 3;
  std::string digits = std::to_string(number);
  for (std::size_t end = digits.size(); end > kDigitsOfGroup; end -= kDigitsOfGroup)
    digits.insert(end - kDigitsOfGroup, ",");
  return digits;
}

std::string in_mebibytes(std::size_t bytes) { return fmt::format("{} MiB", bytes >> 20U); }

std::string in_megabytes(std::size_t bytes) { return fmt::format("{} MB", bytes / 1'000'000); }

std::string limits_of_spec() {
  return fmt::format(
      "A spec: {}; {} values, tables and comments; {} locations and pools, and {} with named nodes, links and per-zone "
      "services; {} nodes; {} managers; {} links; {} kinds of domains, {} domains of a kind, {} in all, with {} "
      "members together; {} of labels, defaults and names, counted wherever they apply; {} errors.",
      in_mebibytes(text::kLargestSpec), grouped(text::kMostTomlValues), grouped(text::kMostTables),
      grouped(text::kMostRecords), grouped(text::kMostNodes), grouped(text::kMostManagers), grouped(text::kMostLinks),
      grouped(text::kMostKinds), grouped(text::kMostDomains), grouped(text::kMostDomainsInAll),
      grouped(text::kMostMembers), in_megabytes(text::kMostCopiedBytes), grouped(text::kMostSpecErrors));
}

/// The sizes of the estimate are those of pipeline/memory_needed.cpp.
std::string limits_of_analysis() {
  return fmt::format(
      "What is judged or planned, from any input: {} services, where per_zone and strict_zone count once for each "
      "zone; {} tasks; and an estimate of {} in total, in which a node counts about 1 kB, a label on "
      "it 0.1 kB, a pool or link 1 kB, a location or domain 1.5 kB, a task 0.25 kB, a service 20 kB, 0.6 kB more for "
      "each zone and 1 kB for each item of its lists, and a DNS record 80 kB and 3 kB for each region and load "
      "balancer.",
      grouped(text::kMostServices), grouped(text::kMostTasks), in_megabytes(text::kMostEstimatedBytes));
}

std::string limits_of_dump() {
  return fmt::format(
      "A snapshot: {} and {} lines, where a task counts without its indentation and its spec, about 0.7 kB; {} nodes; "
      "{} objects or rows of tables, each of {} values; {} labels, options and items of lists.",
      in_mebibytes(text::kLargestDump), grouped(text::kMostDumpLines), grouped(text::kMostDumpedNodes),
      grouped(text::kMostDumpedObjects), grouped(text::kMostJsonValues), grouped(text::kMostDumpedEntries));
}

std::string limits_of_stack_file() {
  return fmt::format(
      "A stack or compose file: {}; {} keys and values, aliases expanded; {} levels of nesting; a chain of {} merges; "
      "{} entries that deploy refuses. lint reads {} services, whose names take {} if counted for each of their "
      "values, and lists {} findings of a file.",
      in_mebibytes(text::kLargestYaml), grouped(text::kMostYamlValues), text::kDeepestYaml, text::kLongestMergeChain,
      grouped(text::kMostTroubles), grouped(text::kMostStackServices), in_megabytes(text::kMostRepeatedNameBytes),
      grouped(text::kMostFindingsOfFile));
}

std::string limits_of_merged_files() {
  return fmt::format(
      "The stack or compose files that are judged or planned together: {} stacks of a spec, with {} files each, "
      "and {} more through include and extends, at most {} steps deep; {} with aliases, "
      "variables and env files expanded, where a value counts 100 bytes more than its text; {} services, networks, "
      "volumes, secrets or configs in a file, and {} entries in any other mapping or list; {} published ports. An "
      "env file: {}.",
      grouped(text::kMostStacks), grouped(text::kMostComposeFiles), grouped(text::kMostFollowedFiles),
      text::kDeepestFollowing, in_megabytes(text::kMostComposeBytes), grouped(text::kMostServices),
      grouped(text::kMostEntries), grouped(text::kMostPorts), in_mebibytes(text::kLargestEnvFile));
}

}  // namespace

std::string limits_text() {
  return fmt::format(
      "{}\n{}\n{}\n{}\n{}\nThe limits hold for each file with those that it names. On Linux, whatever else needs "
      "more than 512 MB, such as many large files at once, ends the command with one line and exit code 2; "
      "SWARMPLAN_MEMORY_MB sets another number of megabytes for that.",
      limits_of_spec(), limits_of_dump(), limits_of_stack_file(), limits_of_merged_files(), limits_of_analysis());
}

}  // namespace planner::rules
