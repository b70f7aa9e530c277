#pragma once
// All limits on the size of an input. Within them no command needs more than 512 MB. What exceeds one is refused with
// the rule too-large, before the memory is taken. rules/explain/limits_text.cpp tells users of them, and
// tests/comparisons/cli/memory_limits.py measures inputs at the limits. kLargestInput (sources.hpp) holds for every
// file.
#include <cstddef>
#include <cstdint>

namespace planner::text {

// The text of a spec.
constexpr std::size_t kLargestSpec = std::size_t{12} << 20;  // bytes
constexpr std::size_t kMostTomlValues = 800'000;             // with tables, lists and comments; 200 bytes each
constexpr std::size_t kMostRecords = 150'000;                // tables with fixed keys, or short forms; 800 bytes each
constexpr std::size_t kMostSpecErrors = 10'000;

// What a spec describes.
constexpr int kMostNodes = 300'000;
constexpr int kMostManagers = 10'000;
constexpr std::size_t kMostTables = 100'000;       // of places and their pools
constexpr std::size_t kMostServices = 10'000;      // also of a dump or of stack files; each part that is split counts
constexpr std::int64_t kMostTasks = 1'200'000;     // also of a dump
constexpr std::size_t kMostLinks = 100'000;        // pairs of regions
constexpr std::size_t kMostKinds = 100;            // of declared domains
constexpr std::size_t kMostDomains = 10'000;       // declared, of one kind
constexpr std::size_t kMostDomainsInAll = 20'000;  // declared
constexpr std::size_t kMostMembers = 3'000'000;    // nodes, pools and places, summed over the declared domains
constexpr std::size_t kMostCopiedBytes = 50'000'000;  // of labels and names that are written once and used often

// Stack files, compose files and env files.
constexpr std::size_t kLargestYaml = std::size_t{4} << 20;  // bytes
constexpr std::size_t kMostYamlValues = 400'000;            // with keys; an alias counts with its content
constexpr std::size_t kDeepestYaml = 100;                   // levels of mappings and lists
constexpr std::size_t kLongestMergeChain = 400;             // mappings of which each merges the next with <<
constexpr std::size_t kMostStackServices = 30'000;
constexpr std::size_t kMostRepeatedNameBytes = 40'000'000;     // the name of a service, once for each of its values
constexpr std::size_t kLargestEnvFile = std::size_t{1} << 20;  // bytes
constexpr std::size_t kMostTroubles = 100'000;                 // entries that deploy refuses
constexpr std::size_t kMostEntries = 2'000;     // of one mapping or list in a service or object: merging is quadratic
constexpr std::int64_t kMostPorts = 20'000;     // of all files together
constexpr std::size_t kMostComposeFiles = 100;  // of one stack
constexpr std::size_t kMostFollowedFiles = 1'000;  // that include and extends name in one stack
constexpr std::size_t kDeepestFollowing = 50;      // steps of include or of extends, each behind the other
constexpr std::size_t kMostStacks = 2'000;
constexpr std::size_t kMostComposeBytes = 30'000'000;  // of all files of a spec, expanded; as yaml::size_of counts
constexpr std::size_t kMostFindingsOfFile = 30'000;    // that lint prints; 6,000 bytes each in SARIF

// Dumps.
constexpr std::size_t kLargestDump = std::size_t{96} << 20;  // bytes of all files, after intake::LargeDump
constexpr std::size_t kMostDumpLines = 25'000'000;           // the index of lines takes 8 bytes for each
constexpr std::size_t kMostJsonValues = 300'000;             // of one object
constexpr std::size_t kMostDumpedObjects = 300'000;
constexpr std::size_t kMostDumpedNodes = 100'000;
constexpr std::size_t kMostDumpedEntries = 400'000;  // labels, options and items of lists, of all but tasks

/// Sizes that are each within their limit add up, and some multiply: pipeline/memory_needed.cpp estimates the whole.
/// The rest up to 512 MB is for the program itself, and a margin of 20 %.
constexpr std::int64_t kMostEstimatedBytes = 400'000'000;

}  // namespace planner::text
