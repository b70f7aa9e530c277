#pragma once
// The parsed command line, as one of several plain structs. Only arguments.cpp uses CLI11.
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cli/applying/surroundings.hpp"
#include "cli/console/error.hpp"
#include "cli/console/message.hpp"
#include "planner/base/model/input_files.hpp"

namespace cli {

/// What init writes, and what plan, report and lint read if nothing is named.
constexpr const char* kDefaultSpec = "cluster.toml";

/// The lowest severity that makes the exit code 1.
enum class FailOn { error, warning, info, never };

/// Values for variables in compose files. Without any, variables stay in the stack until deploy time.
struct VariableArguments {
  std::vector<std::string> env_files;  // later files win
  bool from_environment = false;       // takes precedence over the files
};

struct PlanArguments {
  std::string spec;
  std::string directory = "plan";
  bool force = false;
  bool diff = false;   // print what changes in place of the report
  bool check = false;  // write nothing
  bool quiet = false;  // print only the last line of the report
  VariableArguments variables;
  std::string root;  // a folder: files that the spec names, and what links lead to, must be in it; empty: anywhere
  FailOn fail_on = FailOn::never;
};

/// Options to read a running Swarm in place of a file.
struct LiveArguments {
  bool live = false;
  std::string context;             // of the docker client; empty: its current one
  std::vector<std::string> parts;  // further files of the same dump
  std::vector<std::string> stacks = {};  // "NAME=FILE": stack files that are judged with it
  std::string only_stack = {};           // report: the value of --stack without "="

  bool asked() const { return live || !context.empty(); }
};

/// Options to change the running Swarm.
struct ApplyArguments {
  bool is_asked = false;  // --apply
  bool is_dry_run = false;
  std::vector<std::string> allowed, ready_commands;
  std::optional<int> timeout = 300;  // seconds
  SshOptions ssh;
};

struct ReportArguments {
  std::string spec;
  LiveArguments swarm;
  std::string format = "text";
  planner::model::PlaceLabels places;  // of a dump
  std::optional<int> within;           // largest cut sets to list
  bool details = false;
  bool quiet = false;                  // print only the last line
  bool fix = false;                    // make the edits of the advice
  bool diff = false;                   // print them as a patch
  bool unsafe = false;                 // also those that put data at risk
  std::vector<std::string> allowed;    // answers to the questions of --fix, such as replicas:web
  std::vector<std::string> only;       // the parts that get edits; empty: all
  std::string against;                 // the JSON report to compare with; empty: none
  std::string root;                    // as in PlanArguments
  FailOn fail_on = FailOn::never;
  VariableArguments variables;
};

struct LintArguments {
  std::vector<std::string> paths;
  bool path_was_found = false;              // the user named none, and `paths` has the folder's compose file
  std::vector<std::string> merged;          // stack files of one deployment
  std::vector<std::string> exclude;         // patterns as in .gitignore
  std::vector<std::string> select, ignore;  // names of rules and groups
  std::vector<std::string> severity;        // "port-clash=warning"
  std::string config;                       // a file with [lint]; empty: swarmplan.toml above the working folder
  bool no_config = false;
  bool fix = false;
  bool unsafe = false;   // fix what is a guess too
  bool diff = false;     // print what --fix would change
  bool quiet = false;    // print findings alone
  bool verbose = false;  // list minor hints too, and tell what each file of a folder was taken for
  LiveArguments swarm;
  planner::model::PlaceLabels places;        // of dumps
  std::vector<std::string> formats{"text"};  // "sarif=FILE": into a file
  std::string baseline;                      // a file with known findings; empty: none
  bool strict_baseline = false;              // fail if the baseline lists a finding that is mended
  std::string write_baseline;                // a file
  std::string root;                          // as in PlanArguments; empty: the repositories of the paths
  FailOn fail_on = FailOn::error;
  VariableArguments variables;
};

struct SimulateArguments {
  std::string spec;
  LiveArguments swarm;
  planner::model::PlaceLabels places;  // of a dump
  std::vector<std::string> fail, drain, cut;
  std::optional<int> seeds;
  std::string max;  // a level; empty: not requested
  std::string format = "text";
  std::string root;  // as in PlanArguments
  VariableArguments variables;
};

/// Each list entry is a separate drill.
struct RehearseArguments {
  std::string spec;
  LiveArguments swarm;
  planner::model::PlaceLabels places;  // of a dump
  VariableArguments variables;
  std::vector<std::string> images, update, secrets, configs;
  std::string probe, write, read;
  std::optional<int> wait;  // seconds
  std::vector<std::string> fail, stop, cut, drain, all, scale;
  std::vector<std::string> one_way, slow, lossy, flap;
  std::string engine;     // a folder
  std::string image_tar;  // a file
  bool keep = false;
  bool network = false;  // which region answers the clients of each edge
  bool distance = false;
  std::string format = "text";
  std::string root;  // as in PlanArguments
};

struct DnsArguments {
  std::string what = "resolve";
  std::string spec;
  std::string from;
  std::string database;  // file with the countries of addresses; empty: none
  std::vector<std::string> down;
  std::string format = "text";
  std::string root;  // as in PlanArguments
};

struct ExplainArguments {
  std::string rule;  // empty: list all rules
  std::string format = "text";
};

/// One artifact of a plan: stack, labels, bootstrap.
struct PrintArguments {
  std::string what;
  std::string spec;
  std::string format;
  bool explain = false;   // stack: print the changes to the compose files instead
  bool values = false;    // stack: fill in the values of all variables
  std::string file;       // with `values`: print this file of the service hosts instead
  std::string stack;      // stack: which one of several to print
  std::string from_live;  // stack: name of one that runs; `spec` is then a dump, or empty to ask the Swarm
  std::string context;    // of the docker client, with `from_live` or --apply
  VariableArguments variables;
  std::string root;      // as in PlanArguments
  ApplyArguments apply;  // labels
};

struct SnapshotArguments {
  std::string context;
  bool environment = false;  // keep the values of environment variables
};

struct ImportArguments {
  std::string dump;
  LiveArguments swarm;
  planner::model::PlaceLabels places;
  std::string root;  // as in PlanArguments
};

struct DriftArguments {
  std::string spec;
  std::string dump;
  LiveArguments swarm;
  std::string format = "text";
  std::string root;  // as in PlanArguments
  std::vector<std::string> env_files;
};

struct MigrateArguments {
  std::string spec;  // FROM; with a running Swarm as the start, TO
  std::string to;
  LiveArguments swarm;
  planner::model::PlaceLabels places;  // of dumps
  std::string format = "text";
  std::string root;  // as in PlanArguments
  ApplyArguments apply;
};

struct SuggestArguments {
  std::string spec;
  LiveArguments swarm;
  planner::model::PlaceLabels places;  // of a dump
  std::string format = "text";
  bool write = false;
  std::string new_site;  // id of a zone; empty: only the present sites
  std::string root;      // as in PlanArguments
  VariableArguments variables;
};

struct MaintainArguments {
  std::string spec;
  LiveArguments swarm;
  planner::model::PlaceLabels places;  // of a dump
  std::string engine;                  // the release to upgrade to; empty: reboot
  std::string format = "text";
  std::string root;  // as in PlanArguments
  VariableArguments variables;
  ApplyArguments apply;
  bool reboots = false;
  std::vector<std::string> runs, befores;  // commands
  std::string progress_file = "maintain.progress";
};

struct RebalanceArguments {
  std::string dump;
  LiveArguments swarm;
  std::string format = "text";
  std::string root;                    // as in PlanArguments
  planner::model::PlaceLabels places;  // only its shared paths
};

struct DiagramArguments {
  std::string spec;
  planner::model::PlaceLabels places;  // of a dump
  std::vector<std::string> fail;
  std::string format;  // empty: by the ending of `out`
  std::string out;     // empty: standard output
  std::string root;  // as in PlanArguments
  VariableArguments variables;
  LiveArguments swarm;  // only its further files
};

struct InitArguments {
  std::string path;     // empty: the default
  std::string recipe;   // empty: a spec
  std::string replace;  // the service
  std::vector<std::string> in;
  std::vector<std::string> files;  // of -f
  std::string from;                // HOST:FOLDER
  LiveArguments swarm;
  planner::model::PlaceLabels places;
};

struct DeployArguments {
  std::vector<std::string> words;  // the spec and the names, or the stack of `files`
  std::vector<std::string> files;  // of -c
  std::vector<std::string> env_files, allowed;
  planner::model::PlaceLabels places;  // only `shared`
  std::string context, resolve_image;
  std::string format = "text";
  std::optional<int> timeout = 300;  // seconds
  bool check = false, wait = false, prune = false, with_registry_auth = false, detach = false, quiet = false;
  bool yes = false;
};

struct FmtArguments {
  std::string spec;
  bool write = false;
  bool check = false;
  std::string root;  // as in PlanArguments
};

struct SchemaArguments {
  std::string what = "cluster";  // cluster, report, reference (a page of documentation)
};

struct CompletionArguments {
  std::string shell;
};

/// What the scripts of `completion` ask: the words typed so far, without the program's name; the last may be empty.
struct CompleteArguments {
  std::vector<std::string> words;
};

using Arguments = std::variant<PlanArguments, ReportArguments, LintArguments, SimulateArguments, RehearseArguments,
                               DnsArguments, ExplainArguments, PrintArguments, DiagramArguments, SnapshotArguments,
                               ImportArguments, DriftArguments, RebalanceArguments, InitArguments, FmtArguments,
                               SchemaArguments, CompletionArguments, CompleteArguments, MigrateArguments,
                               MaintainArguments, SuggestArguments, DeployArguments>;

enum class Colour { automatic, always, never };

struct Parsed {
  std::optional<Arguments> arguments;  // empty: print `out` or `err` and exit
  bool default_spec = false;           // nothing was named, so `arguments` has kDefaultSpec
  Colour colour = Colour::automatic;
  ExitCode exit_code = ExitCode::done;
  std::string out;  // help or version
  Message err;      // why the arguments are wrong
};

Parsed parse_arguments(std::vector<std::string> arguments);

}  // namespace cli
