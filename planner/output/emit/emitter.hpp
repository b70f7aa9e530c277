#pragma once
// An output format: its name, its file in `plan -o DIR`, and the function that prints it.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::emit {

enum class For { centralized, decentralized, both };

/// The analysis that an emitter needs. `verdict` is everything but the runs of the scheduler.
enum class Needs { layout, stack, verdict, everything };

struct Emitter {
  std::string_view name;     // unique: "report-text"
  std::string_view file;     // in DIR; empty if `plan` does not write it
  std::string_view summary;  // one line, shown in NEXT.md and docs
  For control;               // the kinds of plan that have it
  Needs needs;
  bool executable;
  Printer<report::Report> emit;
  /// Returns why `plan` leaves the file out, "no node has an address"; empty if it writes it. Null: always written.
  std::string (*missing)(const model::Cluster& cluster) = nullptr;
};

/// All emitters in the order in which `plan` writes them.
std::span<const Emitter> all_emitters();

const Emitter* find_emitter(std::string_view name);

Xml emit_diagram_svg(const report::Report& report);
Mermaid emit_diagram_mermaid(const report::Report& report);
Markdown emit_next_markdown(const report::Report& report);
Markdown emit_runbook_markdown(const report::Report& report);

}  // namespace planner::emit
