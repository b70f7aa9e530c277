// Stack files that the docker client of the stated engine refuses.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::file_too_new_for_client {
namespace {

struct Format {
  int minor = 0;  // 3.N
  const docker::EngineFact& unknown;
};

constexpr Format kFormats[] = {{10, docker::engine_fact("format-3.10-unknown")},
                               {11, docker::engine_fact("format-3.11-unknown")},
                               {12, docker::engine_fact("format-3.12-unknown")},
                               {13, docker::engine_fact("format-3.13-unknown")}};

std::string client_of(const docker::EngineFact& fact, const model::Cluster& layout) {
  return fmt::format("the docker client of engine {}", docker::worst_manager(fact, layout.engines)->version);
}

bool holds(const docker::EngineFact& fact, const model::Cluster& layout) {
  return docker::holds_on_manager(fact, layout.engines) == docker::Holds::yes;
}

/// A file without a version has the newest that the client knows; clients that know no later one than 3.9 want it said.
void look_at_version(const FileAndLayout& in, std::vector<text::Finding>& findings) {
  const stackfile::StackFile& stack = in.stack;
  const bool missing = !stack.version_where;
  for (const Format& format : kFormats) {
    if (missing ? format.minor != kFormats[0].minor : format.minor != stack.version) continue;
    if (!holds(format.unknown, in.layout)) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = missing ? fmt::format("the file does not say its version: {} refuses it",
                                                         client_of(format.unknown, in.layout))
                                           : fmt::format("the file is of version 3.{}: {} refuses it", stack.version,
                                                         client_of(format.unknown, in.layout)),
                        .where = stack.version_where.value_or(text::SourceRange{}),
                        .help = "version: \"3.8\"; or deploy with a newer client"});
  }
}

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  look_at_version(in, findings);
  constexpr const docker::EngineFact& no_jobs = docker::engine_fact("jobs-unknown");
  for (const model::Service& service : in.stack.services)
    if (service.is_job() && holds(no_jobs, in.layout))
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("services.{} is a {}", service.name, *service.mode),
                       fmt::format("{} does not know this mode and refuses the file", client_of(no_jobs, in.layout))},
           .where = service.mode.where,
           .place = service.name,
           .help = fmt::format("deploy with a client of {} or later, or use {}", docker::over_since(no_jobs),
                               no_jobs.cure)});
  return findings;
}

}  // namespace

extern const RulePage page;  // file_too_new_for_client.md

extern const Rule rule{
    .name = "file-too-new-for-client",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "you deploy with a docker client that is new enough for the file",
    .wider = true,
    .on_keys = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::file_too_new_for_client
