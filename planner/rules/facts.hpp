#pragma once
// All facts about the input. They are complete before any rule runs; rules and emitters only read them.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/advice/availability_after.hpp"
#include "planner/analysis/advice/fixes.hpp"
#include "planner/analysis/advice/shared_folders.hpp"
#include "planner/analysis/application/lost_data.hpp"
#include "planner/analysis/application/stack_verdicts.hpp"
#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/application/workers.hpp"
#include "planner/analysis/capacity/capacity.hpp"
#include "planner/analysis/chance/quorum_loss.hpp"
#include "planner/analysis/distribution/advice.hpp"
#include "planner/analysis/edges/endpoints.hpp"
#include "planner/analysis/edges/judge_edges.hpp"
#include "planner/analysis/failure/limits.hpp"
#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/analysis/geodns/region_load.hpp"
#include "planner/analysis/geodns/weaknesses.hpp"
#include "planner/analysis/links/latency.hpp"
#include "planner/analysis/links/partitions.hpp"
#include "planner/analysis/outage/swarm_now.hpp"
#include "planner/analysis/quorum/one_away.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/analysis/residency/judge_residency.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/live/swarm.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::rules {

struct Facts {
  std::string file;            // the spec as the user named it
  std::string spec_from_plan;  // the spec's folder, relative to the plan's
  model::Typed typed;
  bool with_stack_files = false;  // `lint` judges stack files on this layout afterwards
  model::Cluster cluster;
  std::optional<quorum::Quorum> quorum;
  std::optional<quorum::Quorum> now;  // of a running Swarm with managers down: which further losses it survives.
                                      // `quorum` and all that follows is the layout with every manager up
  // Further facts about the quorum; each exists only if the spec has the data for it.
  quorum::OneAway one_away;
  std::optional<links::NamedPartitions> partitions;
  links::LatencyJudged latency;
  std::optional<chance::QuorumLoss> loss;
  failure::Limits limits;
  edges::Edges edges;  // empty if the spec has none
  std::vector<edges::Endpoint> endpoints;
  std::vector<edges::MeshTraffic> mesh;
  std::optional<geodns::DecisionTable> dns;  // nullopt without [dns]
  std::optional<geodns::Weaknesses> dns_weaknesses;
  std::optional<geodns::LoadJudged> load;  // nullopt without [dns]
  stackfile::Stack stack;
  std::map<std::string, std::vector<std::string>> notes_on_stacks;  // further Stack::notes, by StackSource::prefix
  std::vector<text::Finding> compose_errors;   // why Cluster::services_unread
  std::vector<residency::Crossing> crossings;  // data that may be where the spec does not allow it
  std::optional<capacity::Capacity> capacity;  // nullopt if no service of the user runs in a Swarm
  std::optional<live::Swarm> dump;             // the running Swarm that `cluster` is made of; nullopt for a spec
  outage::SwarmNow swarm_now = {};             // what is down in it
  distribution::AllAdvice advice = {};         // where the managers and the members of data quorums should be
  application::Application application;        // what stops each part; of a running Swarm from now on
  application::Verdict verdict;
  std::vector<application::StackVerdict> stacks;  // empty for one stack
  application::Workers workers;
  std::vector<application::DataLostByLevel> lost_data;  // only for who prints it
  advice::Fixes fixes;                                  // of the weak parts
  advice::SharedFolders unless_shared;
  std::optional<availability::Availability> availability;  // nullopt without failure rates
  std::optional<advice::AvailabilityAfter> after_fixes;    // the same

  // What edits need of the input, beyond the cluster.
  std::vector<std::string> stack_texts = {};    // by their index in ComposeSource::files; the first one is empty
  std::vector<std::string> shared_option = {};  // the paths of --shared, with which Cluster::shared ends

  advice::EvaluatedCluster judged() const { return {cluster, stack, application, verdict}; }
};

}  // namespace planner::rules
