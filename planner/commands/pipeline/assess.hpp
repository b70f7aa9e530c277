#pragma once
// The stages that all commands on a layout share, in order. Each command runs those that it needs:
//   1 read_cluster     spec → cluster: syntax, types, names, references
//     read_dump        or dump of a running Swarm → cluster
//   2 open_services    compose files or placeholders → the cluster's services, and the labels that spread them
//     open_stacks      or stack files as they are written → the same, on made-up nodes if there is no layout
//     add_quorums_and_roles   services → the replicated stores among them, and who needs whom
//   3 judge_quorum     what the managers survive, their latency, the probability of a loss
//   4 judge_network    what edges reach, now and after each loss; which load balancers DNS gives to each country
//   5 make_stack       services → what is deployed
//     find_hazards     stack → what the rules know that keeps a service from starting, being reached or coming back
//   6 judge_fitting    whether the tasks fit, where their requests and data go, what stops each part of the application
//     find_advice      the best places for managers and members, and a tried fix for each weak part
//     judge_availability   the minutes a year that the application is down, now and with those fixes
//   7 check_stacks     each stack → findings of the rules on files
//   8 add_findings     facts → findings of the rules on the whole Swarm
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/output/report/story/report.hpp"
#include "planner/rules/allow.hpp"

namespace planner::pipeline {

/// Says how far a command needs the stages. Each depth includes those before it, and the facts of the rest stay empty.
enum class Depth {
  layout,    // the nodes and the services
  stack,     // the stack, and what deploy refuses in it
  findings,  // the quorum, the network, all rules, and as much of the verdict and the probabilities as rules read
  fixes,     // the search for the fixes of weak parts, which their findings then name
  verdict,   // the verdict, also on stack files without a layout
  report,    // all probabilities, and lost data
  details,   // what the worst losses do to each service
};

/// Says which rules on files run.
enum class FileRules { none, usual, with_practice };

struct Ask {
  Depth depth = Depth::report;
  std::optional<int> within = {};             // largest cut sets to list; nullopt: any size
  advice::Scope scope = advice::Scope::some;  // of the search for fixes
  FileRules file_rules = FileRules::usual;    // none: the caller runs them itself
  bool with_stack_files = false;              // for rules::Facts
  const model::Cluster* layout = nullptr;     // for InputFiles::stacks: layout_for_files of the layout by itself
};

struct Opened {
  std::optional<model::Cluster> cluster;   // nullopt if the spec or the dump is invalid
  std::vector<text::Finding> errors;       // why it is invalid
  std::vector<text::Finding> compose;      // errors in the compose files; the services are then unknown
  std::optional<live::Swarm> dump = {};    // nullopt for a spec
  std::vector<std::string> left_out = {};  // services of the dump that are not in the stack files given with it
  outage::SwarmNow swarm_now = {};         // what is down in the dump
};

/// Stages 1 and 2 of a spec or, if the text is JSON, of a dump. With InputFiles::stacks, see open_stacks.hpp.
Opened open_layout(std::string_view text, std::string_view file, const model::InputFiles& inputs);

/// Reads a spec or a dump as far as open_stacks needs it.
Opened read_layout(std::string_view text, std::string_view file, const model::InputFiles& inputs);

/// Stages 1 and 2 of a dump.
Opened open_dump(std::string_view text, std::string_view file, const model::InputFiles& inputs);
Opened open_dump(live::Swarm dump, const model::InputFiles& inputs);

/// Stage 2 of a spec.
Opened open_services(model::Cluster cluster, std::string_view file, const model::InputFiles& inputs);

/// Returns why the stack files of a plan cannot be written: the errors of `compose`, env files that are absent, and
/// images that have no name.
std::vector<text::Finding> errors_for_deploy(const model::Cluster& cluster, std::vector<text::Finding> compose);

/// Stage 3. Below Depth::findings, it leaves out links and latency.
void judge_quorum(rules::Facts& facts, const Ask& ask = {});

/// Stage 4.
void judge_network(rules::Facts& facts);

/// Stage 6. Requires the quorum and the stack.
void judge_fitting(rules::Facts& facts);

/// Adds the best places for the managers and for the members of each quorum, also where nothing needs a fix.
void advise_on_all_quorums(rules::Facts& facts);

struct Assessed {
  std::optional<report::Report> report;      // nullopt if the spec is invalid
  std::vector<text::Finding> errors;         // why it is invalid
  std::vector<text::Finding> compose;        // errors in the compose files; the report then has no stack
  std::vector<rules::Allowed> allowed = {};  // findings that comments silence
  std::map<std::string, std::vector<text::Finding>> refused_by_stack = {};  // as in StackFindings
};

/// Runs all requested stages.
Assessed assess(std::string_view text, std::string_view file, const model::InputFiles& inputs = {},
                const Ask& ask = {});

/// The same from stage 3 on.
Assessed assess(Opened opened, std::string_view file, const model::InputFiles& inputs, const Ask& ask);

}  // namespace planner::pipeline
