// This file passes the bytes that cli/input reads to planner::intake.
#include "cli/files/input_text.hpp"

#include <optional>
#include <sstream>
#include <utility>

#include "cli/console/colours.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input.hpp"
#include "planner/base/docker/env_file.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/input/intake/encoding.hpp"
#include "planner/input/intake/large_dump.hpp"
#include "planner/input/live/dump_files.hpp"

namespace cli {
namespace {

constexpr std::size_t kPieceOfDump = std::size_t{4} << 20;

constexpr std::string_view kLargeDump =
    "this snapshot is too large to be read; use swarmplan snapshot, which leaves out the tasks that have ended, or "
    "save only the nodes and services";
constexpr std::string_view kLargeReport = "this report is too large to be read; report on fewer stacks at once";

/// A report of swarmplan has this key near its start, and Docker's objects do not.
bool begins_like_report(std::string_view bytes) {
  constexpr std::size_t kStart = 4096;
  return bytes.substr(0, kStart).find("\"topology\"") != std::string_view::npos;
}

void add_pieces(const std::string& name, std::string_view bytes, planner::intake::LargeDump& dump,
                std::string_view refusal) {
  for (std::size_t at = 0; at < bytes.size(); at += kPieceOfDump)
    if (!dump.add(bytes.substr(at, kPieceOfDump)))
      throw Error(ExitCode::bad_input, Message("{}: {} [too-large]", shown_name(name), refusal));
}

[[noreturn]] void refuse_input(const planner::text::Finding& finding) {
  throw Error(ExitCode::bad_input, Message("{}:{}:{}: {} [{}]\n  fix: {}", finding.file, finding.where.line,
                                           finding.where.column, finding.message, finding.rule, Lines{finding.help}));
}

void require_utf8(const std::string& name, std::string_view bytes) {
  if (auto refusal = planner::intake::refuse_encoding(bytes, shown_name(own_descriptor(name) ? "-" : name))) {
    refusal->file = shown_name(name);
    refuse_input(*refusal);
  }
}

/// Checks one file of a dump. After joining, an unterminated JSON value would swallow the next file.
void require_part(const std::string& name, std::string_view text) {
  require_kind(name, text, planner::intake::Wanted::dump, "");
  if (const auto mistake = planner::intake::syntax_error_of_dump(text, shown_name(name))) refuse_input(*mistake);
}

}  // namespace

Input open_input(const std::string& name, std::istream& in) {
  std::optional<planner::intake::LargeDump> large;
  std::string_view refusal = kLargeDump;
  std::string bytes = read_input(name, in, planner::text::kLargestInput, [&](std::string& so_far) {
    if (!large && so_far.size() > planner::text::kLargestInput) {
      require_utf8(name, std::string_view(so_far).substr(0, so_far.rfind('\n') + 1));  // It may end inside a character.
      if (planner::intake::begins_like_dump(so_far)) large.emplace();
      if (begins_like_report(so_far)) refusal = kLargeReport;
    }
    if (!large || so_far.size() < kPieceOfDump) return;
    add_pieces(name, so_far, *large, refusal);
    so_far.clear();
  });
  if (large) {
    add_pieces(name, std::exchange(bytes, {}), *large, refusal);
    bytes = large->finish();
  }
  require_utf8(name, bytes);
  return planner::intake::take_in(std::move(bytes));
}

std::string read_env_text(const std::string& name) {
  std::istringstream nothing;
  std::string bytes = read_input(name, nothing, planner::text::kLargestInput);
  if (planner::docker::is_utf8_outside_comments(bytes)) return bytes;
  require_utf8(name, bytes);
  return planner::intake::take_in(std::move(bytes)).text;
}

void tell_notes(const std::string& name, const planner::intake::Form& form, Streams& streams) {
  for (const std::string& note : planner::intake::notes_on(form))
    tell(streams, "note: {}: {}\n", shown_name(name), note);
}

std::string read_text(const std::string& name, Streams& streams) {
  Input input = open_input(name, streams.in);
  tell_notes(name, input.form, streams);
  return std::move(input.text);
}

std::string read_with_parts(const std::string& name, const std::vector<std::string>& parts, Streams& streams) {
  std::vector<NamedInput> all{{name, read_text(name, streams)}};
  for (const std::string& part : parts) all.push_back({part, read_text(part, streams)});
  return join_parts(std::move(all));
}

std::string join_parts(std::vector<NamedInput> parts) {
  const std::string& name = parts.front().name;
  std::string text = std::move(parts.front().text);
  if (name == "-" && text.find_first_not_of(" \t\r\n") == std::string::npos)
    throw Error(ExitCode::bad_input,
                "standard input is empty: see what the command in front of the pipe said. If the Swarm has no leader: "
                "docker info | swarmplan report -");
  if (parts.size() == 1) return text;
  require_kind(name, text, planner::intake::Wanted::layout, "");
  if (planner::intake::kind_of(name, text) == planner::intake::FileKind::unknown) require_part(name, text);
  if (planner::intake::kind_of("-", text) != planner::intake::FileKind::dump)
    throw Error(ExitCode::bad_input,
                Message("{}: only a snapshot of a running Swarm may have several files, and {} is not one",
                        shown_name(parts[1].name), shown_name(name)));
  require_part(name, text);
  for (std::size_t i = 1; i < parts.size(); ++i) {
    require_part(parts[i].name, parts[i].text);
    planner::live::append_file(text, shown_name(parts[i].name), parts[i].text);
  }
  return text;
}

void require_kind(const std::string& name, std::string_view text, planner::intake::Wanted wanted,
                  std::string_view who) {
  if (const auto refusal = planner::intake::refuse_kind(text, shown_name(name), wanted, who)) refuse_input(*refusal);
}

void require_rewritable(const std::string& path, const Input& before) {
  if (const std::string why = planner::intake::why_not_rewritable(before.form); !why.empty())
    throw Error(ExitCode::bad_input, Message("{}: was not changed, because {}", path, why));
}

std::string shown_name(const std::string& spec) { return spec == "-" ? "<stdin>" : spec; }

}  // namespace cli
