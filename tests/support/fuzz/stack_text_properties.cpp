#include "tests/support/fuzz/stack_text_properties.hpp"

#include <algorithm>
#include <vector>

#include "planner/base/text/text_position.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/output/findings/lint_text.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::test {
namespace {

bool outside(std::string_view text, const text::SourceRange& where) {
  const auto lines = static_cast<int>(std::count(text.begin(), text.end(), '\n')) + 1;
  return where.line < 1 || where.line > lines || where.column < 1 || where.length < 1 ||
         where.column > static_cast<int>(text.size()) + 1;
}

std::string broken_findings(std::string_view text, std::vector<text::Finding> findings) {
  for (text::Finding& finding : findings) {
    finding.file = "file";
    if (finding.message.empty()) return "a finding without words";
    if (outside(text, finding.where)) return "a finding is outside the text: " + finding.message;
  }
  const text::Sources sources{{"file", std::string(text)}};
  const std::string printed = findings::emit_lint_text(findings, sources, false);
  if (text::first_byte_not_utf8(printed)) return "a report that is not UTF-8";
  const bool control = std::any_of(printed.begin(), printed.end(), [](char c) {
    return (static_cast<unsigned char>(c) < 0x20 && c != '\n') || c == '\x7F';
  });
  return control ? "a control character on the terminal" : "";
}

}  // namespace

std::string broken_stack_property(std::string_view text) {
  const stackfile::StackReading reading = stackfile::read_stack_file(text, "file");
  if (reading.stack.has_value() != reading.findings.empty()) return "neither a stack nor a finding, or both";
  if (!reading.stack) return broken_findings(text, reading.findings);
  for (const model::Service& service : reading.stack->services) {
    if (outside(text, service.where)) return "a service is outside the text";
    for (const auto* entries : {&service.constraints, &service.preferences})
      for (const model::Text& entry : *entries)
        if (outside(text, entry.where)) return "an entry is outside the text";
  }
  const model::Cluster none;
  const rules::FileAndLayout in{*reading.stack, nullptr, none, {&*reading.stack, 1}};
  return broken_findings(text, rules::apply_allowances(rules::run_rules({.files = {&in, 1}}), in.stack, "").findings);
}

std::string broken_dump_property(std::string_view text) {
  const live::DumpReading reading = live::read_dump(text, "file");
  if (reading.dump.has_value() != reading.findings.empty()) return "neither a dump nor a finding, or both";
  if (!reading.dump) return broken_findings(text, reading.findings);
  if (reading.dump->nodes.empty() && !intake::is_docker_text(text)) return "a dump without a node";
  for (const live::Node& node : reading.dump->nodes)
    for (const live::Label& label : node.labels) {
      if (outside(text, label.where)) return "a label is outside the text";
      if (text::first_byte_not_utf8(label.key + label.value)) return "a label that is not UTF-8";
    }
  return "";
}

}  // namespace planner::test
