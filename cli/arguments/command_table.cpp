#include "cli/arguments/command_table.hpp"

#include <array>
#include <utility>

#include "planner/input/stackfile/fitting_recipe.hpp"

namespace cli {
namespace {

constexpr const char* kContext = "Docker context to use instead of the current one";
constexpr const char* kSpec = "The spec, a TOML file that describes the cluster; - reads standard input";
constexpr const char* kLiveContext = "Like --live, for the Swarm of this Docker context";
constexpr const char* kFormat = "Output format";
constexpr const char* kOnlyResult = "Print only the line that begins with Result:";

/// `value` is the default.
Option choice(const char* names, std::string& value, const char* help, std::vector<std::string> choices) {
  return {names, &value, *names == '-' ? "FORMAT" : "", help, {.choices = std::move(choices), .preset = value}};
}

void add_spec(Options& options, std::string& spec) {
  options.push_back({"SPEC", &spec, "", kSpec, {.preset = kDefaultSpec}});
}

void add_live(Options& options, LiveArguments& swarm) {
  options.push_back(
      {"--live", &swarm.live, "", "Analyse the running Swarm that the Docker client connects to; changes nothing"});
  options.push_back({"--context", &swarm.context, "NAME", kLiveContext});
}

void add_parts(Options& options, LiveArguments& swarm) {
  options.push_back(
      {"FILE", &swarm.parts, "", "More files of the same snapshot: services, tasks, networks", {.several = true}});
}

/// For commands that judge a layout, planned or running. `swarm`: null if the command asks no engine.
void add_layout(Options& options, std::string& spec, LiveArguments* swarm) {
  Option file{"SPEC", &spec, "",
              "A spec (TOML), a snapshot, or the output of docker node inspect; - reads standard input"};
  file.more.preset = kDefaultSpec;
  if (swarm == nullptr) {
    options.push_back(std::move(file));
  } else {
    file.more.excludes = "--live";
    options.push_back(std::move(file));
    add_live(options, *swarm);
    add_parts(options, *swarm);
  }
}

void add_shared(Options& options, planner::model::PlaceLabels& places) {
  options.push_back(
      {"--shared", &places.shared, "PATH",
       "A directory under which all nodes see the same files, such as a network file system; repeatable"});
  options.back().more.absolute = true;
}

void add_node_places(Options& options, planner::model::PlaceLabels& places) {
  options.push_back(
      {"--by", &places.by, "KIND=LABEL",
       "The label that names the group, region, zone or rack of a running node, such as zone=az; repeatable. "
       "By default, common label names are used; swarmplan import shows the result"});
  options.push_back(
      {"--hosts", &places.hosts, "REGEX",
       "A regular expression for the host names of running nodes; --by 'zone={1}' takes the zone from its first "
       "group"});
  options.push_back({"--places", &places.file, "FILE",
                     "The locations of the running nodes, as a spec (.toml), or as CSV with columns such as "
                     "host, region and zone"});
}

void add_places(Options& options, planner::model::PlaceLabels& places) {
  add_node_places(options, places);
  add_shared(options, places);
}

/// `variable`: of the environment; empty: none.
void add_fail_on(Options& options, FailOn& fail_on, const char* variable = "") {
  const std::vector<std::string> words{"error", "warning", "info", "never"};  // as FailOn
  options.push_back({"--fail-on",
                     &fail_on,
                     "SEVERITY",
                     "Exit with 1 if a finding has this severity or a higher one",
                     {.choices = words, .preset = words[static_cast<std::size_t>(fail_on)], .variable = variable}});
}

void add_variables(Options& options, VariableArguments& variables) {
  options.push_back(
      {"--env-file",
       &variables.env_files,
       "FILE",
       "Read values for variables in stack files and Compose files from FILE; repeatable. Later files override "
       "earlier ones and env_file in the spec",
       {.several = true}});
  options.push_back(
      {"--interpolate", &variables.from_environment, "",
       "Read values for variables in stack files and Compose files from the environment; takes precedence over "
       "--env-file"});
}

void add_named_stacks(Options& options, LiveArguments& swarm) {
  options.push_back({"--stack", &swarm.stacks, "NAME=FILE",
                     "Read FILE as the stack NAME, whose services are named NAME_service; repeat it for more stacks, "
                     "or for more files of one stack"});
}

/// For the commands that give a verdict, after add_layout.
void add_stack_files(Options& options, LiveArguments& swarm, VariableArguments& variables) {
  options.front().help =
      "A spec (TOML), a stack file, a snapshot, or the output of docker node ls or docker node inspect; "
      "- reads standard input";
  options.front().more.required = false;  // --stack may take its place
  if (options.size() == 1) add_parts(options, swarm);
  options.back().help =
      "Stack files, which are converted only if Docker refuses them, and more files of the same snapshot";
  add_named_stacks(options, swarm);
  add_variables(options, variables);
}

void add_root(Options& options, std::string& root, const std::string& preset = "any path is allowed") {
  options.push_back({"--root", &root, "DIR",
                     "Do not follow symbolic links or file references that lead outside DIR; use it for untrusted "
                     "files. By default, " +
                         preset});
}

void add_apply(Options& options, ApplyArguments& apply, const char* help, const char* allow_help) {
  options.push_back({"--apply", &apply.is_asked, "", help, {.excludes = "--format"}});
  options.push_back(
      {"--check,--dry-run", &apply.is_dry_run, "", "Make the checks, but change nothing", {.needs = "--apply"}});
  options.push_back({"--allow", &apply.allowed, "WHAT", allow_help, {.needs = "--apply"}});
}

/// For the commands that stop tasks and log in to machines.
void add_apply_on_machines(Options& options, ApplyArguments& apply) {
  add_apply(options, apply, "Take the steps in the Swarm that the Docker client connects to",
            "Accept the risk that a refusal names, such as SERVICE, data:SERVICE, unchecked:QUORUM, missing:NODE or "
            "swarm; repeatable");
  const OptionLimits applied{.needs = "--apply"};
  options.push_back({"--ready", &apply.ready_commands, "COMMAND",
                     "A command that succeeds on a machine once its member of a replicated store has caught up. It "
                     "runs with sh, and gets the machine's name as $1; repeatable",
                     applied});
  options.push_back({"--timeout",
                     &apply.timeout,
                     "SECONDS",
                     "Stop after this long without progress",
                     {.preset = std::to_string(apply.timeout.value_or(0)), .needs = "--apply"}});
  options.push_back({"--addresses", &apply.ssh.addresses, "FILE",
                     "Addresses that replace those of the spec and the Swarm: a line NAME ADDRESS for each machine, "
                     "CSV, or the output of tofu output -json",
                     applied});
  options.push_back({"--user", &apply.ssh.user, "NAME",
                     "Log in as this user, instead of the spec's ssh_user or the user of DOCKER_HOST", applied});
  options.push_back({"--jump", &apply.ssh.jump, "HOST",
                     "Reach the private addresses through this jump host, [USER@]HOST[:PORT]", applied});
  options.push_back({"--private", &apply.ssh.is_private, "", "Reach the private addresses directly", applied});
  options.push_back({"--trust-new-hosts", &apply.ssh.trusts_new_hosts, "",
                     "Accept the host keys of machines that ssh has not seen before", applied});
}

void add_plan(Options& options, Arguments& arguments) {
  PlanArguments& plan = std::get<PlanArguments>(arguments);
  add_spec(options, plan.spec);
  options.push_back({"-o,--out", &plan.directory, "DIR", "Directory for the files", {.preset = plan.directory}});
  options.push_back({"--force", &plan.force, "",
                     "Overwrite files that you edited or that swarmplan did not write, and the plan of another spec"});
  options.push_back({"--diff", &plan.diff, "",
                     "Write the plan, and print every change and a unified diff. Unlike the --diff of report and lint, "
                     "this writes files: add --check to write nothing"});
  options.push_back(
      {"--check", &plan.check, "", "Write nothing; exit with 1 if a file in the directory is not up to date"});
  options.push_back({"-q,--quiet", &plan.quiet, "", kOnlyResult, {.excludes = "--diff"}});
  add_variables(options, plan.variables);
  add_root(options, plan.root);
  add_fail_on(options, plan.fail_on);
}

void add_report(Options& options, Arguments& arguments) {
  ReportArguments& report = std::get<ReportArguments>(arguments);
  add_layout(options, report.spec, &report.swarm);
  add_stack_files(options, report.swarm, report.variables);
  options.front().help =
      "A spec (TOML), a stack file, a folder with stacks, a snapshot, or the output of docker node ls or docker "
      "node inspect; - reads standard input";
  std::ranges::find(options, "--stack", &Option::names)->help =
      "Read FILE as the stack NAME, whose services are named NAME_service; repeat it for more stacks, or "
      "for more files of one stack. NAME alone limits the report to that stack";
  add_places(options, report.places);
  options.push_back(choice("--format", report.format, kFormat, {"text", "json", "markdown", "html"}));
  options.push_back({"--details", &report.details, "",
                     "Print the full report: the reasons, all steps with the lines to paste, the assumptions, latency, "
                     "capacity, and the steps for a lost quorum"});
  options.push_back({"--fix", &report.fix, "",
                     "Apply the recommended edits to all files, or to none if one fails. With --shared, data moves "
                     "to that path"});
  options.push_back({"--diff",
                     &report.diff,
                     "",
                     "Print these edits as a patch for git apply, and write nothing; exit with 1 if there are any",
                     {.excludes = "--fix"}});
  options.push_back({"--only", &report.only, "NAME",
                     "With --fix or --diff: limit the edits to this service or data quorum; repeatable"});
  options.push_back(
      {"--allow", &report.allowed, "EDIT:SERVICE",
       "With --fix or --diff: approve an edit that needs your consent. EDIT is restart, replicas, pin, recipe or "
       "move; repeatable"});
  options.push_back({"--unsafe", &report.unsafe, "",
                     "With --fix or --diff: also move a data store to shared storage where a network partition can "
                     "corrupt it"});
  options.push_back({"--against", &report.against, "FILE",
                     "Print only what changed since this JSON report, and exit with 1 if something got worse"});
  options.push_back({"-q,--quiet", &report.quiet, "", kOnlyResult, {.excludes = "--against"}});
  options.push_back({"--within", &report.within, "K", "List only outages that need at most K failures"});
  add_root(options, report.root);
  add_fail_on(options, report.fail_on);
}

void add_lint(Options& options, Arguments& arguments) {
  LintArguments& lint = std::get<LintArguments>(arguments);
  options.push_back({"PATH",
                     &lint.paths,
                     "",
                     "Specs (.toml), stack files (.yml, .yaml), snapshots or the output of docker node inspect "
                     "(.json), and folders that contain such files",
                     {.several = true, .preset = kDefaultSpec}});
  options.push_back(
      {"-c,--compose-file",
       &lint.merged,
       "FILE",
       "A stack file of one deployment, merged as docker stack deploy -c merges them; repeatable, later files win",
       {.commas = true}});
  add_named_stacks(options, lint.swarm);
  add_variables(options, lint.variables);
  options.push_back({"--select",
                     &lint.select,
                     "RULE",
                     "Enable a rule, a group of rules, or all; the group practice has optional best practices; "
                     "repeatable",
                     {.variable = "SWARMPLAN_SELECT"}});
  options.push_back({"--ignore",
                     &lint.ignore,
                     "RULE",
                     "Disable a rule, a group of rules, or all; repeatable",
                     {.variable = "SWARMPLAN_IGNORE"}});
  options.push_back({"--exclude", &lint.exclude, "PATTERN",
                     "Skip these files in the folders, with a pattern as in .gitignore; repeatable"});
  options.push_back({"--severity",
                     &lint.severity,
                     "RULE=SEVERITY",
                     "Report a rule, or a group of rules, as error, warning or info; repeatable",
                     {.variable = "SWARMPLAN_SEVERITY"}});
  options.push_back({"--config",
                     &lint.config,
                     "FILE",
                     "Read the [lint] settings from FILE instead of the swarmplan.toml in this folder or a parent "
                     "folder in the repository",
                     {.variable = "SWARMPLAN_CONFIG"}});
  options.push_back({"--no-config", &lint.no_config, "", "Ignore all lint settings, including those in specs"});
  options.push_back({"--fix", &lint.fix, "", "Apply the safe fixes to stack files"});
  options.push_back({"--diff",
                     &lint.diff,
                     "",
                     "Print what --fix would change, and write nothing; exit with 1 if there are changes",
                     {.excludes = "--fix"}});
  options.push_back({"--unsafe", &lint.unsafe, "",
                     "With --fix or --diff: include fixes that guess your intent or change what docker compose does"});
  options.push_back({"-q,--quiet", &lint.quiet, "", "Print only findings, without the summary and notes"});
  options.push_back(
      {"--verbose", &lint.verbose, "", "Also list minor findings, and the detected type of each file in a folder"});
  add_live(options, lint.swarm);
  add_places(options, lint.places);
  options.push_back({"--format",
                     &lint.formats,
                     "FORMAT[=FILE]",
                     "Output format; =FILE writes it into a file; repeatable",
                     {.choices = {"text", "json", "sarif", "junit", "checkstyle", "github", "gitlab", "markdown"},
                      .preset = "text"}});
  options.push_back(
      {"--baseline", &lint.baseline, "FILE", "Ignore the findings listed in FILE, and report only new ones"});
  options.push_back({"--strict-baseline",
                     &lint.strict_baseline,
                     "",
                     "Exit with 1 if the baseline lists a finding that is fixed",
                     {.needs = "--baseline"}});
  options.push_back({"--write-baseline",
                     &lint.write_baseline,
                     "FILE",
                     "Write all findings to FILE, for --baseline, and exit with 0",
                     {.excludes = "--baseline"}});
  add_root(options, lint.root, "DIR is the repository of each PATH");
  add_fail_on(options, lint.fail_on, "SWARMPLAN_FAIL_ON");
}

void add_simulate(Options& options, Arguments& arguments) {
  SimulateArguments& simulate = std::get<SimulateArguments>(arguments);
  add_layout(options, simulate.spec, &simulate.swarm);
  add_stack_files(options, simulate.swarm, simulate.variables);
  add_places(options, simulate.places);
  options.push_back(
      {"--fail", &simulate.fail, "REF",
       "Simulate a failure of REF: a zone, region, rack, host name, custom failure domain, or LOCATION:ROLE. A "
       "unique suffix of the name is enough. Repeat it or use commas for simultaneous failures"});
  options.push_back(
      {"--drain", &simulate.drain, "REF", "Simulate draining REF: it runs no tasks but stays in Raft; repeatable"});
  options.push_back({"--cut", &simulate.cut, "A:B",
                     "Simulate a network partition between A and B, with or without a declared link; each is a "
                     "location, or a failure domain of locations; repeatable"});
  options.push_back({"--max", &simulate.max, "KIND",
                     "Find how many more failure domains you can stop at once. KIND is group, region, zone, rack, "
                     "node, or a kind of custom failure domain"});
  options.push_back(
      {"--seeds", &simulate.seeds, "N", "Number of random scheduling runs; by default 1000, fewer in a large cluster"});
  options.push_back(choice("--format", simulate.format, kFormat, {"text", "json", "markdown"}));
  add_root(options, simulate.root);
}

void add_own_application(Options& options, RehearseArguments& rehearse) {
  options.push_back({"--images", &rehearse.images, "FILE",
                     "Run your own images, as root, from FILE, which docker save has written; repeatable"});
  options.push_back({"--probe", &rehearse.probe, "[HOST:]PORT/PATH",
                     "Send up to ten HTTP requests a second to the surviving nodes; a status below 400 counts as "
                     "success"});
  options.push_back({"--write", &rehearse.write, "COMMAND",
                     "Run COMMAND as root again and again, with a new number as its argument and the address of a node "
                     "in SWARMPLAN_ENTRY; exit code 0 acknowledges the number"});
  options.push_back({"--read", &rehearse.read, "COMMAND",
                     "COMMAND prints the stored numbers, one per line; a missing acknowledged number is a lost write"});
  options.push_back({"--secret", &rehearse.secrets, "NAME=FILE",
                     "The external secret NAME gets the content of FILE in place of a random value; repeatable"});
  options.push_back({"--config", &rehearse.configs, "NAME=FILE", "The same for an external config"});
  options.push_back({"--wait",
                     &rehearse.wait,
                     "SECONDS",
                     "How long the application may take to answer once Swarm has started its tasks",
                     {.preset = "60"}});
}

void add_rehearse(Options& options, Arguments& arguments) {
  RehearseArguments& rehearse = std::get<RehearseArguments>(arguments);
  add_layout(options, rehearse.spec, &rehearse.swarm);
  add_stack_files(options, rehearse.swarm, rehearse.variables);
  add_places(options, rehearse.places);
  add_own_application(options, rehearse);
  options.push_back(
      {"--fail", &rehearse.fail, "REF[,REF]",
       "Cut the power of REF: a zone, region, rack, host name, or custom failure domain. Repeat it for separate "
       "tests; use commas for simultaneous failures"});
  options.push_back({"--stop", &rehearse.stop, "REF[,REF]", "Shut down the engines of REF cleanly"});
  options.push_back({"--cut", &rehearse.cut, "A:B[,C:D]", "Stop all traffic between the locations A and B"});
  options.push_back(
      {"--one-way", &rehearse.one_way, "A:B[,C:D]", "Drop the packets from A to B, but not those from B to A"});
  options.push_back(
      {"--slow", &rehearse.slow, "A:B=TIME", "Make the round trip between A and B take TIME, such as 2s"});
  options.push_back({"--lossy", &rehearse.lossy, "A:B=N%", "Drop N percent of the packets between A and B"});
  options.push_back(
      {"--flap", &rehearse.flap, "A:B=TIME", "Stop the traffic between A and B for TIME, pass it for TIME, and so on"});
  options.push_back({"--drain", &rehearse.drain, "REF[,REF]", "Drain the nodes of REF"});
  options.push_back({"--update", &rehearse.update, "SERVICE", "Force a rolling update of SERVICE"});
  options.push_back({"--all", &rehearse.all, "KIND",
                     "Test the loss of each group, region, zone, rack, node, or custom failure domain of this kind"});
  options.push_back({"--scale", &rehearse.scale, "ROLE=N",
                     "Boot at most N nodes of ROLE (worker, loadbalancer) in each zone; all managers are booted"});
  options.push_back({"--network", &rehearse.network, "",
                     "Boot the network of regions and edges: the Swarm over the planned WireGuard, and HAProxy at the "
                     "edges. The tests check which region answers the clients of each edge"});
  options.push_back(
      {"--distance", &rehearse.distance, "",
       "Traffic between zones takes the round trips of the spec; reports how long changes of the Swarm take"});
  options.push_back({"--engine", &rehearse.engine, "DIR", "Use the Docker Engine programs in DIR"});
  options.push_back(
      {"--image-tar", &rehearse.image_tar, "FILE", "Run the root file system in FILE in place of every image"});
  options.push_back({"--keep", &rehearse.keep, "", "Keep the Swarm running after the tests until you press Ctrl-C"});
  options.push_back(choice("--format", rehearse.format, kFormat, {"text", "json", "junit"}));
  add_root(options, rehearse.root);
}

void add_explain(Options& options, Arguments& arguments) {
  ExplainArguments& explain = std::get<ExplainArguments>(arguments);
  options.push_back({"RULE", &explain.rule, "",
                     "Name of a rule, or engines: differences between Docker releases; omit it to list all rules"});
  options.push_back(choice("--format", explain.format,
                           "Output format; markdown prints the reference of all rules, or of the engines",
                           {"text", "markdown"}));
}

void add_stack(Options& options, Arguments& arguments) {
  PrintArguments& print = std::get<PrintArguments>(arguments);
  options.push_back({"SPEC",
                     &print.spec,
                     "",
                     "The spec, or with --from-live a snapshot; - reads standard input",
                     {.preset = kDefaultSpec}});
  options.push_back({"--stack", &print.stack, "NAME", "Print this stack of a spec that has several"});
  options.push_back({"--from-live", &print.from_live, "NAME",
                     "Print the running stack NAME with its environment variables, from a snapshot or from the Swarm "
                     "that the Docker client connects to"});
  options.push_back({"--context", &print.context, "NAME", kContext, {.needs = "--from-live"}});
  options.push_back({"--explain", &print.explain, "",
                     "Print the changes to the Compose files, with line numbers, in place of the stack"});
  options.push_back({"--values",
                     &print.values,
                     "",
                     "Print the stack as deploy would send it, with the values of the env files and the shell",
                     {.excludes = "--from-live"}});
  options.push_back({"--file",
                     &print.file,
                     "NAME",
                     "With --values, print this file of the service hosts in place of the stack",
                     {.choices = {"compose.yml", "edge.yml"}, .needs = "--values"}});
  add_variables(options, print.variables);
  add_root(options, print.root);
}

void add_labels(Options& options, Arguments& arguments) {
  PrintArguments& print = std::get<PrintArguments>(arguments);
  add_spec(options, print.spec);
  options.push_back(choice("--format", print.format, "Output format; sh prints a script that runs --apply",
                           {"commands", "json", "sh"}));
  add_apply(options, print.apply, "Label the nodes of the Swarm that the Docker client connects to",
            "Accept the risk that a refusal names, such as data:SERVICE, SERVICE or swarm; repeatable");
  options.push_back({"--context", &print.context, "NAME", kContext, {.needs = "--apply"}});
  add_variables(options, print.variables);
  add_root(options, print.root);
}

void add_machines(Options& options, Arguments& arguments) {
  PrintArguments& print = std::get<PrintArguments>(arguments);
  add_spec(options, print.spec);
  options.push_back(choice("--format", print.format, kFormat, {"text", "csv", "tfvars", "cloud-init"}));
  add_variables(options, print.variables);
  add_root(options, print.root);
}

void add_bootstrap(Options& options, Arguments& arguments) {
  PrintArguments& print = std::get<PrintArguments>(arguments);
  add_spec(options, print.spec);
  options.push_back(choice("--format", print.format, kFormat, {"sh"}));
  add_root(options, print.root);
}

void add_diagram(Options& options, Arguments& arguments) {
  DiagramArguments& diagram = std::get<DiagramArguments>(arguments);
  add_layout(options, diagram.spec, nullptr);
  add_stack_files(options, diagram.swarm, diagram.variables);
  add_places(options, diagram.places);
  options.push_back({"--fail", &diagram.fail, "REF",
                     "Draw the layout while REF is down, and which regions serve then. REF is a zone, region, rack, "
                     "host name, custom failure domain, or LOCATION:ROLE; repeatable"});
  options.push_back(choice("--format", diagram.format,
                           "Output format: svg for a browser, mermaid for Markdown, dot for Graphviz. With -o, the "
                           "file extension sets the default",
                           {"svg", "mermaid", "dot"}));
  options.back().more.preset = "mermaid";
  options.push_back({"-o,--out", &diagram.out, "FILE", "Write the picture into FILE instead of printing it"});
  add_root(options, diagram.root);
}

void add_snapshot(Options& options, Arguments& arguments) {
  SnapshotArguments& snapshot = std::get<SnapshotArguments>(arguments);
  options.push_back({"--context", &snapshot.context, "NAME", kContext});
  options.push_back(
      {"--env", &snapshot.environment, "", "Include the values of environment variables, and all passwords"});
}

/// For commands that need a running Swarm.
void add_dump(Options& options, std::string& dump, LiveArguments& swarm) {
  options.push_back(
      {"SNAPSHOT", &dump, "", "The output of swarmplan snapshot; - reads standard input", {.excludes = "--live"}});
  add_live(options, swarm);
  add_parts(options, swarm);
}

void add_import(Options& options, Arguments& arguments) {
  ImportArguments& import = std::get<ImportArguments>(arguments);
  add_dump(options, import.dump, import.swarm);
  add_places(options, import.places);
  add_root(options, import.root);
}

void add_env_files(Options& options, std::vector<std::string>& files) {
  options.push_back({"--env-file", &files, "FILE",
                     "Read values for variables from FILE; repeatable. The shell overrides it, and it overrides "
                     "env_file in the spec"});
}

void add_deploy(Options& options, Arguments& arguments) {
  DeployArguments& deploy = std::get<DeployArguments>(arguments);
  options.push_back(
      {"SPEC",
       &deploy.words,
       "",
       "The spec, if it has a dot or a slash; cluster.toml by default. Any other word names a stack, or a "
       "service such as shop_web, and only those are deployed. With -c, the name of the stack",
       {.several = true}});
  options.push_back(
      {"-c,--compose-file",
       &deploy.files,
       "FILE",
       "Deploy this stack file without a spec, as docker stack deploy does; repeatable. - reads standard input",
       {.commas = true}});
  add_env_files(options, deploy.env_files);
  add_shared(options, deploy.places);
  options.push_back(
      {"--check,--dry-run", &deploy.check, "", "List the changes and make all checks, but change nothing"});
  options.push_back({"--wait",
                     &deploy.wait,
                     "",
                     "Change nothing, and wait until the Swarm runs what the files say",
                     {.excludes = "--check"}});
  options.push_back(
      {"-y,--yes", &deploy.yes, "", "On a terminal, do not ask before a service is restarted or removed"});
  options.push_back(
      {"--prune", &deploy.prune, "",
       "Remove services that the files no longer have, and unused older versions of secrets and configs"});
  options.push_back({"--with-registry-auth", &deploy.with_registry_auth, "",
                     "Store your registry login in the Swarm, so that the nodes can pull private images"});
  options.push_back(
      {"--resolve-image",
       &deploy.resolve_image,
       "WHEN",
       "Which tags to look up in their registries. By default, all are, but a database, cache or queue keeps its build",
       {.choices = {"always", "changed", "never"}}});
  options.push_back({"--allow", &deploy.allowed, "WHAT",
                     "Accept a risk that a refusal names: swarm, data:SERVICE, unpinned:SERVICE, down:SERVICE, "
                     "job:SERVICE, new:STACK or network:NAME; repeatable"});
  options.push_back({"--timeout",
                     &deploy.timeout,
                     "SECONDS",
                     "Fail after this long without progress",
                     {.preset = std::to_string(*deploy.timeout)}});
  options.push_back({"-d,--detach",
                     &deploy.detach,
                     "",
                     "With -c, send the changes and do not wait",
                     {.needs = "--compose-file", .excludes = "--wait"}});
  options.push_back({"--context", &deploy.context, "NAME", kContext});
  options.push_back(choice("--format", deploy.format, kFormat, {"text", "json"}));
  options.push_back({"-q,--quiet", &deploy.quiet, "", "Print no progress"});
}

void add_drift(Options& options, Arguments& arguments) {
  DriftArguments& drift = std::get<DriftArguments>(arguments);
  add_spec(options, drift.spec);
  add_dump(options, drift.dump, drift.swarm);
  add_env_files(options, drift.env_files);
  options.push_back(choice("--format", drift.format, kFormat, {"text", "json"}));
  add_root(options, drift.root);
}

void add_migrate(Options& options, Arguments& arguments) {
  MigrateArguments& migrate = std::get<MigrateArguments>(arguments);
  options.push_back({"FROM", &migrate.spec, "",
                     "The current layout: a spec or a snapshot; - reads standard input. Omit it with "
                     "--live or --apply"});
  options.push_back({"TO", &migrate.to, "", "The new layout: a spec or a snapshot", {.preset = kDefaultSpec}});
  options.push_back({"--live", &migrate.swarm.live, "", "Start from the Swarm that the Docker client connects to"});
  options.push_back({"--context", &migrate.swarm.context, "NAME", kLiveContext});
  add_places(options, migrate.places);
  options.push_back(choice("--format", migrate.format, kFormat, {"text", "json"}));
  add_apply_on_machines(options, migrate.apply);
  add_root(options, migrate.root);
}

void add_suggest(Options& options, Arguments& arguments) {
  SuggestArguments& suggest = std::get<SuggestArguments>(arguments);
  add_layout(options, suggest.spec, &suggest.swarm);
  add_stack_files(options, suggest.swarm, suggest.variables);
  add_places(options, suggest.places);
  options.push_back(
      choice("--format", suggest.format, "Output format; toml prints the changed spec", {"text", "json", "toml"}));
  options.push_back({"--write", &suggest.write, "", "Change the managers in the spec, and keep its comments"});
  options.push_back({"--new-site", &suggest.new_site, "NAME",
                     "Use the suggestion that adds a location, and give its zone this name, such as ap.south.az-1"});
  add_root(options, suggest.root);
}

void add_maintain(Options& options, Arguments& arguments) {
  MaintainArguments& maintain = std::get<MaintainArguments>(arguments);
  add_layout(options, maintain.spec, &maintain.swarm);
  add_stack_files(options, maintain.swarm, maintain.variables);
  options.front().help += ". With --live or --apply, the spec of the running Swarm";
  options.front().more.excludes.clear();
  options[1].help = "Analyse the running Swarm that the Docker client connects to";
  add_places(options, maintain.places);
  options.push_back({"--engine", &maintain.engine, "VERSION",
                     "Plan an upgrade to this release of Docker Engine, such as 29.10.1, and say what it breaks"});
  options.push_back(choice("--format", maintain.format, kFormat, {"text", "json"}));
  add_apply_on_machines(options, maintain.apply);
  const OptionLimits applied{.needs = "--apply"};
  options.push_back({"--reboot", &maintain.reboots, "",
                     "Reboot each drained machine: systemctl reboot, with sudo unless the user is root", applied});
  options.push_back({"--run", &maintain.runs, "COMMAND",
                     "Run this on each drained machine, such as an upgrade. It must be safe to repeat; repeatable",
                     applied});
  options.push_back({"--before", &maintain.befores, "COMMAND",
                     "Run this on each machine before its drain, such as a switchover. It must be safe to repeat; "
                     "repeatable",
                     applied});
  options.push_back({"--progress",
                     &maintain.progress_file,
                     "FILE",
                     "The file that records what is done; it is removed at the end",
                     {.preset = maintain.progress_file, .needs = "--apply"}});
  add_root(options, maintain.root);
}

void add_rebalance(Options& options, Arguments& arguments) {
  RebalanceArguments& rebalance = std::get<RebalanceArguments>(arguments);
  add_dump(options, rebalance.dump, rebalance.swarm);
  options.push_back(choice("--format", rebalance.format, "Output format; sh prints only the commands", {"text", "sh"}));
  add_shared(options, rebalance.places);
  add_root(options, rebalance.root);
}

void add_init(Options& options, Arguments& arguments) {
  InitArguments& init = std::get<InitArguments>(arguments);
  options.push_back({"PATH",
                     &init.path,
                     "",
                     "File to write; - prints it. With --recipe, the folder to write, by default recipes/NAME",
                     {.preset = kDefaultSpec}});
  options.push_back({"-f,--file",
                     &init.files,
                     "FILE",
                     "A Compose file or stack file to use; repeatable, and later files override earlier ones. No other "
                     "file is added. By default, the files in the folder of PATH are used",
                     {.excludes = "--recipe"}});
  options.push_back(
      {"--from",
       &init.from,
       "HOST:FOLDER",
       "The host name of the machine on which Compose runs the project, and its copy of the working folder. "
       "The machine becomes a node, and the stack keeps its volumes and files",
       {.excludes = "--recipe"}});
  options.push_back({"--live",
                     &init.swarm.live,
                     "",
                     "Take the nodes, their labels and the names of the stacks from the running Swarm that the Docker "
                     "client connects to; changes nothing there",
                     {.excludes = "--recipe"}});
  options.push_back({"--context", &init.swarm.context, "NAME", kLiveContext, {.excludes = "--recipe"}});
  add_node_places(options, init.places);
  std::vector<std::string> recipes;
  for (const auto& recipe : planner::stackfile::tested_recipes()) recipes.emplace_back(recipe.name);
  options.push_back({"--recipe",
                     &init.recipe,
                     "NAME",
                     "Write a tested stack that survives the loss of one of three nodes, in place of a spec",
                     {.choices = std::move(recipes)}});
  options.push_back({"--replace",
                     &init.replace,
                     "SERVICE",
                     "The service to replace; the recipe keeps its name, networks, ports and passwords. By default, "
                     "the only service that runs the same software",
                     {.needs = "--recipe"}});
  options.push_back({"--in",
                     &init.in,
                     "FILE",
                     "A stack file or Compose file with that service; repeatable. By default, the Compose file of "
                     "this folder",
                     {.needs = "--recipe"}});
}

void add_fmt(Options& options, Arguments& arguments) {
  FmtArguments& format = std::get<FmtArguments>(arguments);
  add_spec(options, format.spec);
  options.push_back({"--write", &format.write, "", "Rewrite the file in place"});
  options.push_back({"--check", &format.check, "", "Print nothing; exit with 1 if the file is not in canonical form"});
  add_root(options, format.root);
}

void add_schema(Options& options, Arguments& arguments) {
  options.push_back(
      choice("WHAT", std::get<SchemaArguments>(arguments).what,
             "What to print. cluster is the JSON Schema of a spec, the name of a command is that of its JSON output, "
             "and changes is that of report --against. reference and compose are reference pages in Markdown, and man "
             "is the manual page",
             {"cluster", "report", "changes", "simulate", "rehearse", "lint", "deploy", "drift", "suggest", "migrate",
              "maintain", "reference", "compose", "man"}));
}

void add_completion(Options& options, Arguments& arguments) {
  options.push_back({"SHELL",
                     &std::get<CompletionArguments>(arguments).shell,
                     "",
                     "Shell to complete in",
                     {.required = true, .choices = {"bash", "zsh", "fish"}}});
}

void add_dns(Options& options, Arguments& arguments) {
  DnsArguments& dns = std::get<DnsArguments>(arguments);
  options.push_back({"WHAT",
                     &dns.what,
                     "",
                     "resolve: which load balancers a client gets",
                     {.required = true, .choices = {"resolve"}}});
  add_spec(options, dns.spec);
  options.push_back({"--from",
                     &dns.from,
                     "WHERE",
                     "Where the client is: a country (FR), degrees north and east (48.9,2.3), or an address",
                     {.required = true}});
  options.push_back({"--database", &dns.database, "FILE",
                     "GeoIP database for the country of an address, such as GeoLite2-Country.mmdb"});
  options.push_back(
      {"--down", &dns.down, "REF",
       "Treat the load balancers of REF as down: a zone, region, rack, host name, custom failure domain, or "
       "LOCATION:ROLE; repeatable"});
  options.push_back(choice("--format", dns.format, kFormat, {"text", "json"}));
  add_root(options, dns.root);
}

template <class Kind>
Arguments start() {
  return Kind{};
}

Arguments start_print(const char* what, const char* format) {
  PrintArguments print;
  print.what = what;
  print.format = format;
  return print;
}
Arguments start_stack() { return start_print("stack", "yaml"); }
Arguments start_maintain() {
  constexpr int kSlowReboot = 900;  // seconds
  MaintainArguments maintain;
  maintain.apply.timeout = kSlowReboot;
  return maintain;
}
Arguments start_labels() { return start_print("labels", "commands"); }
Arguments start_machines() { return start_print("machines", "text"); }
Arguments start_bootstrap() { return start_print("bootstrap", "sh"); }

constexpr Example kPlan[] = {{"plan cluster.toml", "write every file to ./plan", 8},
                             {"plan cluster.toml -o staging --fail-on warning", "fail in CI if there is a warning", 0},
                             {"plan cluster.toml --check --diff", "fail in CI if ./plan is not up to date", 0}};
constexpr Example kReport[] = {
    {"report cluster.toml", "what the layout survives", 14},
    {"report nodes.txt stack.yml", "a stack file, alone or after the output of docker node ls", 0},
    {"report --stack edge=traefik.yml --stack shop=stack.yml", "separate stacks that work together", 0},
    {"report cluster.toml --details", "also latency, links, capacity and the steps for an outage", 0},
    {"report cluster.toml --fix --shared /mnt/shared", "apply the recommended edits; --diff previews them", 0},
    {"report cluster.toml --format json", "machine-readable output", 0},
    {"report cluster.toml --against before.json", "what changed since that JSON report", 0},
    {"report cluster.toml --format html >report.html", "an interactive page: click a zone to simulate its failure", 0},
    {"report --live", "the running Swarm that the Docker client connects to", 0}};
constexpr Example kLint[] = {{"lint cluster.toml", "risks in the layout", 10},
                             {"lint stack.yml", "what docker stack deploy refuses or ignores", 0},
                             {"lint cluster.toml stack.yml", "check the stack against this layout", 0},
                             {"lint .", "all specs, stack files and snapshots in a folder", 0},
                             {"lint . --format github --format sarif=lint.sarif", "in GitHub Actions", 0},
                             {"lint . --fix", "fix what can be fixed safely", 0},
                             {"lint . --ignore all --select stackfile", "one group of rules", 0},
                             {"lint . --baseline known.txt", "only findings that are new since --write-baseline", 0},
                             {"lint -c base.yml -c production.yml", "several files that are deployed together", 0}};
constexpr Example kSimulate[] = {{"simulate cluster.toml --fail fra.a", "zone fra.a fails", 12},
                                 {"simulate cluster.toml --fail fra.a --drain fra-b-manager-1", "both at once", 0},
                                 {"simulate cluster.toml --max node", "how many nodes you may stop together", 0}};
constexpr Example kRehearse[] = {
    {"rehearse cluster.toml --scale worker=1", "test losing each group, region and the worst zones; needs root", 0},
    {"rehearse cluster.toml --fail fra.a --fail fra.a,fra.b", "two separate tests", 0},
    {"rehearse stack.yml --images images.tar --probe 80/health", "your own application, with requests", 0},
    {"rehearse cluster.toml stack.yml --images images.tar --write ./put.sh --read ./list.sh", "count lost writes", 0},
    {"rehearse network.toml --network", "test failover at the edges: stop each home region in turn", 0}};
constexpr Example kDns[] = {{"dns resolve cluster.toml --from FR", "for clients in France", 0},
                            {"dns resolve cluster.toml --from BR --down us.iad", "while us.iad is down", 0}};
constexpr Example kExplain[] = {{"explain quorum-lost-with-domain", "one rule", 12},
                                {"explain", "list all rules", 0},
                                {"explain engines", "what changes with the release of Docker Engine", 6}};
constexpr Example kStack[] = {{"stack cluster.toml", "the stack file on standard output", 24},
                              {"stack cluster.toml --explain", "the changes to the Compose files", 0},
                              {"stack --values | docker stack deploy -c - shop", "deploy with Docker alone", 0},
                              {"stack --from-live shop >shop.yml", "recover the file of a running stack", 0}};
constexpr Example kLabels[] = {{"labels cluster.toml --apply", "label the nodes, and guard pinned data", 0},
                               {"labels cluster.toml", "a docker command for each node", 7},
                               {"labels cluster.toml --format json", "the labels of every node", 10}};
constexpr Example kMachines[] = {{"machines cluster.toml", "the machines to provision", 12},
                                 {"machines cluster.toml --format tfvars", "the same for OpenTofu or Terraform", 0},
                                 {"machines cluster.toml --format cloud-init", "user data that installs Docker", 0}};
constexpr Example kBootstrap[] = {{"bootstrap cluster.toml", "the script on standard output", 6}};
constexpr Example kDiagram[] = {{"diagram cluster.toml", "Mermaid, for a Markdown page", 8},
                                {"diagram cluster.toml -o layout.svg", "for a browser", 0}};
constexpr Example kSnapshot[] = {{"snapshot >swarm.json", "save the state of the Swarm for later analysis", 0},
                                 {"snapshot --context production >swarm.json", "use another Docker context", 0}};
constexpr Example kImport[] = {{"import swarm.json >cluster.toml", "generate a spec from a snapshot", 0},
                               {"import --live >cluster.toml", "the same without a file", 0}};
constexpr Example kDeploy[] = {{"deploy", "deploy all stacks of cluster.toml, and wait until they run", 0},
                               {"deploy --check", "list what would change", 0},
                               {"deploy production.toml shop_web", "deploy one service of another spec", 0},
                               {"deploy -c stack.yml shop", "in place of docker stack deploy", 0}};
constexpr Example kDrift[] = {{"drift cluster.toml swarm.json", "how the Swarm differs from its spec", 0},
                              {"drift cluster.toml --live", "exit with 1 if it does, in CI or cron", 0}};
constexpr Example kMigrate[] = {{"migrate old.toml new.toml", "the steps, and what the Swarm tolerates after each", 0},
                                {"migrate cluster.toml --apply", "take them, starting from the running Swarm", 0}};
constexpr Example kSuggest[] = {{"suggest centralized.toml", "where the managers should be", 0},
                                {"suggest cluster.toml --write", "change the spec", 0},
                                {"suggest --live --format toml >new.toml", "the best layout of a running Swarm", 0}};
constexpr Example kMaintain[] = {{"maintain cluster.toml", "the order in which to reboot all nodes", 12},
                                 {"maintain --live --engine 29.10.1", "what this upgrade breaks, and its order", 0},
                                 {"maintain --apply --reboot", "reboot all nodes", 0}};
constexpr Example kRebalance[] = {{"rebalance swarm.json", "unbalanced services, and the commands to fix them", 0},
                                  {"rebalance --live --format sh | sh", "run these commands", 0}};
constexpr Example kInit[] = {{"init", "write cluster.toml, for the Compose file of this folder if it has one", 2},
                             {"init -f compose.yaml -f compose.prod.yaml", "use exactly these files", 0},
                             {"init --from shop-1:/srv/shop", "move a project that Compose runs on that host", 0},
                             {"init --recipe postgres", "a three-node PostgreSQL cluster to replace yours", 0}};
constexpr Example kFmt[] = {{"fmt cluster.toml", "print the formatted spec", 14},
                            {"fmt cluster.toml --check", "check in CI", 0}};
constexpr Example kSchema[] = {{"schema", "JSON Schema of a spec", 8},
                               {"schema reference", "every key of a spec", 0},
                               {"schema man | man -l -", "the manual page", 0}};
constexpr Example kCompletion[] = {
    {"completion bash >~/.local/share/bash-completion/completions/swarmplan", "bash, with bash-completion", 0},
    {"completion zsh >~/.zfunc/_swarmplan", "zsh, if ~/.zfunc is in fpath", 0},
    {"completion fish >~/.config/fish/completions/swarmplan.fish", "fish", 0}};

constexpr OptionGroup kInput{"Input", "--file --compose-file --stack --env-file --interpolate --shared"};
constexpr OptionGroup kSwarm{"Running Swarm", "--live --context --by --hosts --places"};
constexpr OptionGroup kOutput{"Output", "--out --force --format --details --within --quiet --verbose"};
constexpr OptionGroup kFixes{"Automatic fixes", "--fix --diff --only --allow --unsafe"};
constexpr OptionGroup kChecks{"Checks in CI",
                              "--check --diff --against --fail-on --baseline --strict-baseline --write-baseline"};
constexpr OptionGroup kFailures{
    "Failures", "--fail --stop --drain --cut --one-way --slow --lossy --flap --update --all --max --seeds"};

constexpr OptionGroup kInitGroups[] = {{"Input", "--file --from"}, {"Recipes", "--recipe --replace --in"}, kSwarm};
constexpr OptionGroup kStackGroups[] = {{"Output", "--stack --explain"},
                                        {"Variables", "--values --file --env-file --interpolate"},
                                        {"Running Swarm", "--from-live --context"}};
constexpr OptionGroup kPlanGroups[] = {kOutput, kChecks, kInput};
constexpr OptionGroup kDeployGroups[] = {
    kInput,
    {"Deploy",
     "--dry-run --wait --yes --prune --with-registry-auth --resolve-image --allow --timeout --detach --context"},
    kOutput};
constexpr OptionGroup kReportGroups[] = {kOutput, kFixes, kChecks, kInput, kSwarm};
constexpr OptionGroup kLintGroups[] = {
    {"Rules and files to check", "--select --ignore --severity --exclude --config --no-config"},
    kOutput,
    kFixes,
    kChecks,
    kInput,
    kSwarm};
constexpr OptionGroup kFailureGroups[] = {kFailures, kOutput, kInput, kSwarm};
constexpr OptionGroup kSuggestGroups[] = {{"Changes to the spec", "--write --new-site"}, kOutput, kInput, kSwarm};
constexpr OptionGroup kApply{"Changes to the Swarm", "--apply --dry-run --allow --ready --timeout"};
constexpr OptionGroup kSsh{"SSH", "--addresses --user --jump --private --trust-new-hosts"};
constexpr OptionGroup kMigrateGroups[] = {kApply, kSsh, kOutput, kInput, kSwarm};
constexpr OptionGroup kMaintainGroups[] = {
    kApply, {"Work on each machine", "--reboot --run --before --engine --progress"}, kSsh, kOutput, kInput, kSwarm};
constexpr OptionGroup kRehearseGroups[] = {
    kFailures,
    {"Your application", "--images --probe --write --read --secret --config --wait"},
    {"Test cluster", "--scale --network --distance --engine --image-tar --keep"},
    kOutput,
    kInput,
    kSwarm};

constexpr std::string_view kEveryday = "Everyday commands";
constexpr std::string_view kLook = "Analyse and test failures";
constexpr std::string_view kOperate = "Operate a running Swarm";
constexpr std::string_view kParts = "Individual files of a plan, and utilities";

constexpr std::array<CommandEntry, 24> kCommands{{
    {kEveryday, "init", "Create a starter spec, or a stack from a recipe", start<InitArguments>, add_init, kInit,
     kInitGroups},
    {kEveryday, "plan", "Generate the stack files and scripts, and print the report", start<PlanArguments>, add_plan,
     kPlan, kPlanGroups},
    {kEveryday, "deploy", "Compare your files with the Swarm, send what differs, and wait", start<DeployArguments>,
     add_deploy, kDeploy, kDeployGroups},
    {kEveryday, "report", "Report which failures cause an outage, and what to change", start<ReportArguments>,
     add_report, kReport, kReportGroups},
    {kEveryday, "lint", "Find mistakes and risks in specs, stack files and running Swarms", start<LintArguments>,
     add_lint, kLint, kLintGroups},
    {kEveryday, "explain", "Explain a lint rule: its reason, an example and the fix", start<ExplainArguments>,
     add_explain, kExplain},
    {kLook, "simulate", "Simulate failures, drains or network partitions", start<SimulateArguments>, add_simulate,
     kSimulate, kFailureGroups},
    {kLook, "suggest", "Suggest where to place managers and data quorums", start<SuggestArguments>, add_suggest,
     kSuggest, kSuggestGroups},
    {kLook, "rehearse", "Test failures on real Docker engines started on this machine", start<RehearseArguments>,
     add_rehearse, kRehearse, kRehearseGroups},
    {kLook, "dns", "Print which load balancers clients get from DNS", start<DnsArguments>, add_dns, kDns},
    {kOperate, "drift", "Print how a running Swarm differs from its spec, and the fixes", start<DriftArguments>,
     add_drift, kDrift},
    {kOperate, "migrate", "Change the nodes to another layout in safe steps, or print them", start<MigrateArguments>,
     add_migrate, kMigrate, kMigrateGroups},
    {kOperate, "maintain", "Reboot or upgrade all nodes in a safe order, or print it", start_maintain, add_maintain,
     kMaintain, kMaintainGroups},
    {kOperate, "rebalance", "Print the updates that spread the tasks evenly again", start<RebalanceArguments>,
     add_rebalance, kRebalance},
    {kOperate, "snapshot", "Print the state of a Swarm as JSON that other commands can read", start<SnapshotArguments>,
     add_snapshot, kSnapshot},
    {kOperate, "import", "Generate a spec from a running Swarm", start<ImportArguments>, add_import, kImport},
    {kParts, "stack", "Print the stack file for docker stack deploy", start_stack, add_stack, kStack, kStackGroups},
    {kParts, "machines", "Print the machines to create, and their user data", start_machines, add_machines, kMachines},
    {kParts, "bootstrap", "Print the script that creates the Swarm", start_bootstrap, add_bootstrap, kBootstrap},
    {kParts, "labels", "Label the nodes, or print the commands for that", start_labels, add_labels, kLabels},
    {kParts, "diagram", "Draw the layout and the services, also after a failure", start<DiagramArguments>, add_diagram,
     kDiagram, kFailureGroups},
    {kParts, "fmt", "Print a spec in canonical TOML", start<FmtArguments>, add_fmt, kFmt},
    {kParts, "schema", "Print a JSON Schema, a reference page or the manual page", start<SchemaArguments>, add_schema,
     kSchema},
    {kParts, "completion", "Print a completion script for a shell", start<CompletionArguments>, add_completion,
     kCompletion},
}};

}  // namespace

std::span<const CommandEntry> command_table() { return kCommands; }

}  // namespace cli
