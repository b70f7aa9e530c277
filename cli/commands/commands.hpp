#pragma once
// One function for each command, each in a file of its own: reads, calls the planner, writes.
#include <span>
#include <string>

#include "cli/arguments/arguments.hpp"
#include "cli/console/error.hpp"
#include "cli/console/streams.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {

ExitCode command(const PlanArguments& arguments, Streams& streams);
ExitCode command(const ReportArguments& arguments, Streams& streams);
ExitCode command(const LintArguments& arguments, Streams& streams);
ExitCode command(const SimulateArguments& arguments, Streams& streams);
ExitCode command(const RehearseArguments& arguments, Streams& streams);
ExitCode command(const DnsArguments& arguments, Streams& streams);
ExitCode command(const ExplainArguments& arguments, Streams& streams);
ExitCode command(const PrintArguments& arguments, Streams& streams);
ExitCode command(const DiagramArguments& arguments, Streams& streams);
ExitCode command(const SnapshotArguments& arguments, Streams& streams);
ExitCode command(const ImportArguments& arguments, Streams& streams);
ExitCode command(const DeployArguments& arguments, Streams& streams);
ExitCode command(const DriftArguments& arguments, Streams& streams);
ExitCode command(const MigrateArguments& arguments, Streams& streams);
ExitCode command(const SuggestArguments& arguments, Streams& streams);
ExitCode command(const MaintainArguments& arguments, Streams& streams);
ExitCode command(const RebalanceArguments& arguments, Streams& streams);
ExitCode command(const InitArguments& arguments, Streams& streams);
ExitCode command(const FmtArguments& arguments, Streams& streams);
ExitCode command(const SchemaArguments& arguments, Streams& streams);
ExitCode command(const CompletionArguments& arguments, Streams& streams);
ExitCode command(const CompleteArguments& arguments, Streams& streams);

/// These are the commands with --apply, in surroundings that a test can replace.
ExitCode apply_steps(const PrintArguments& arguments, const Surroundings& around, Streams& streams);
ExitCode apply_steps(const MigrateArguments& arguments, const Surroundings& around, Streams& streams);
ExitCode apply_steps(const MaintainArguments& arguments, const Surroundings& around, Streams& streams);

/// Reports why a spec is invalid, on the error stream; returns exit code 2.
ExitCode report_invalid(std::span<const planner::text::Finding> findings, const planner::text::Sources& sources,
                        Streams& streams);

/// Reports the findings that stop a stack, on the error stream; returns exit code 1.
ExitCode report_stops(std::span<const planner::text::Finding> stops, const planner::text::Sources& sources,
                      Streams& streams);

/// Returns 1 if a finding reaches the limit, else 0.
ExitCode exit_code_of(std::span<const planner::text::Finding> findings, FailOn fail_on);

}  // namespace cli
