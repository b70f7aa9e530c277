#include "tests/support/fuzz/command_properties.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <regex>
#include <vector>

#include "planner/base/text/text_position.hpp"
#include "planner/input/intake/encoding.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/intake/large_dump.hpp"
#include "planner/input/intake/take_in.hpp"
#include "planner/input/live/read_dump.hpp"
#include "tests/support/fuzz/made_stacks.hpp"
#include "tests/support/fuzz/stack_text_properties.hpp"
#include "tests/support/outcome.hpp"

namespace planner::test {
namespace {

using cli::test::Outcome;

bool unfit_for_a_terminal(std::string_view printed) {
  const auto is_control = [](char c) { return (static_cast<unsigned char>(c) < 0x20 && c != '\n') || c == 0x7F; };
  return text::first_byte_not_utf8(printed) || std::ranges::any_of(printed, is_control);
}

std::string broken_outcome(const std::string& command, const Outcome& outcome) {
  if (outcome.code < 0 || outcome.code > 2) return command + " blames the machine: " + outcome.err;
  if (outcome.code == 2 && outcome.out.empty() && outcome.err.empty()) return command + " refuses without a word";
  const bool unfit = unfit_for_a_terminal(outcome.out) || unfit_for_a_terminal(outcome.err);
  return unfit ? command + " prints a control character, or bytes that are not UTF-8" : "";
}

/// Detects input that the fuzzers skip, because thousands of replicas take minutes with sanitizers.
bool has_many_replicas(std::string_view content, const std::regex& count) {
  return std::regex_search(content.begin(), content.end(), count);
}

/// Checks that `simulate` agrees for each of `nodes` if `report` says that the application survives any node's loss.
std::string broken_verdict(const std::vector<std::string>& files, const std::vector<std::string>& nodes) {
  const auto run_on_files = [&](std::vector<std::string> words) {
    words.insert(words.begin() + 1, files.begin(), files.end());
    return cli::test::run(words);
  };
  const Outcome words = run_on_files({"report"});
  if (std::string broken = broken_outcome("report", words); !broken.empty() || words.code == 2) return broken;
  const nlohmann::json report = nlohmann::json::parse(run_on_files({"report", "--format", "json"}).out, nullptr, false);
  if (report.is_discarded()) return "the report is not JSON";
  const auto is_promise = [](const std::string& state) { return state == "works" || state == "recovers"; };
  if (!is_promise(report.value("/application/verdict/node"_json_pointer, ""))) return "";
  for (const std::string& node : nodes) {
    const Outcome loss = run_on_files({"simulate", "--fail", node, "--seeds", "2", "--format", "json"});
    if (std::string broken = broken_outcome("simulate", loss); !broken.empty()) return broken;
    if (loss.code != 2 && !is_promise(nlohmann::json::parse(loss.out).value("/application/state"_json_pointer, "")))
      return "report promises more than simulate after the loss of " + node;
  }
  return "";
}

/// Returns the verdicts on the application and on each stack, or null if the spec is refused.
nlohmann::json verdicts_of_spec(const std::string& spec) {
  const Outcome outcome = cli::test::run({"report", spec, "--format", "json"});
  if (outcome.code == 2) return nullptr;
  nlohmann::json report = nlohmann::json::parse(outcome.out);
  return nlohmann::json::array({report["application"]["verdict"], report["stacks"]});
}

std::string read_in_pieces(std::string_view bytes, std::size_t size) {
  intake::LargeDump large;
  for (std::size_t at = 0; at < bytes.size(); at += size) large.add(bytes.substr(at, size));
  return intake::take_in(large.finish()).text;
}

}  // namespace

std::string broken_by_tables(std::string_view text) {
  static const std::regex kCount("/[0-9]{4}");
  if (!intake::is_docker_text(text) || has_many_replicas(text, kCount)) return "";
  const std::string pasted(text);
  // The reader alone is much faster, so only one text in eight goes through the commands.
  if (text.size() % 8 != 0) {
    if (intake::refuse_encoding(pasted, "-")) return "";
    const std::string taken = intake::take_in(pasted).text;
    return intake::refuse_kind(taken, "-", intake::Wanted::dump) ? "" : broken_dump_property(taken);
  }
  const Outcome report = cli::test::run({"report", "-"}, pasted);
  if (std::string broken = broken_outcome("report", report); !broken.empty()) return broken;
  if (std::string broken = broken_outcome("lint", cli::test::run({"lint", "-"}, pasted)); !broken.empty())
    return broken;
  if (report.code == 2) return "";
  if (std::string broken = broken_outcome("import", cli::test::run({"import", "-"}, pasted)); !broken.empty())
    return broken;
  if (unfit_for_a_terminal(text) || text.starts_with("\xEF\xBB\xBF")) return "";
  const std::string from_windows = intake::with_mark(intake::with_line_ends(text, {.crlf = true}), {.mark = true});
  return cli::test::run({"report", "-"}, from_windows).out == report.out ? "" : "PowerShell's file has another report";
}

std::string broken_by_judged_stack(std::string_view text) {
  static const std::regex kCount("(replicas|scale)[^\n]{0,40}[0-9]{3}");
  static const std::string kNodes = read_file(repository("examples/shop/nodes.txt"));
  if (text.size() > 2500 || has_many_replicas(text, kCount)) return "";
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder working(folder.path);
  folder.write("stack.yml", std::string(text));
  if (text.size() % 2 == 0) return broken_verdict({"stack.yml"}, {"manager-1", "worker-1"});
  folder.write("nodes.txt", kNodes);
  return broken_verdict({"nodes.txt", "stack.yml"}, {"mgr-1", "wrk-1"});
}

std::string broken_by_stacks(std::string_view project) {
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder working(folder.path);
  const std::map<std::string, std::string> files = files_of_project(project);
  for (const auto& [path, content] : files) folder.write(path, content);

  if (std::string broken = broken_verdict({"cluster.toml"}, {"fra-a-manager-1", "fra-a-worker-1"}); !broken.empty())
    return broken;
  const std::vector<std::string> calls[] = {{"lint", "."},
                                            {"report", "--diff"},
                                            {"report", "--diff", "--unsafe", "--shared", "/mnt/shared"},
                                            {"report", "--stack", "shop"},
                                            {"init", "found.toml"}};
  for (const std::vector<std::string>& words : calls)
    if (std::string broken = broken_outcome(words.front(), cli::test::run(words)); !broken.empty()) return broken;

  const Outcome planned = cli::test::run({"plan", "cluster.toml"});
  if (std::string broken = broken_outcome("plan", planned); !broken.empty()) return broken;
  if (planned.code == 0 && cli::test::run({"plan", "cluster.toml", "--check"}).code != 0)
    return "a second plan differs from the first";

  const std::string& spec = files.at("cluster.toml");
  folder.write("whole.toml", files.at("base.toml") + spec.substr(spec.find('\n')));
  return verdicts_of_spec("whole.toml") == verdicts_of_spec("cluster.toml") ? "" : "extends changes a verdict";
}

std::string broken_by_saved_bytes(std::string_view bytes) {
  const intake::Input input = intake::take_in(std::string(bytes));
  for (const intake::Wanted wanted : {intake::Wanted::layout, intake::Wanted::stack, intake::Wanted::table})
    if (const auto refusal = intake::refuse_kind(input.text, "-", wanted); refusal && refusal->help.empty())
      return "a file of another kind is refused without a fix";
  if (std::ranges::count(bytes, '\n') != std::ranges::count(input.text, '\n')) return "lines have other numbers";
  if (text::first_byte_not_utf8(bytes) && !intake::refuse_encoding(bytes, "-")) return "another encoding is accepted";
  if (!intake::why_not_rewritable(input.form).empty() || text::first_byte_not_utf8(input.text)) return "";
  return intake::with_mark(input.text, input.form) == bytes ? "" : "a file that is written back has changed";
}

std::string broken_by_pieces(std::string_view bytes) {
  if (!intake::begins_like_dump(bytes)) return "";
  const std::string shortened = read_in_pieces(bytes, bytes.size());
  if (shortened != read_in_pieces(bytes, 97)) return "the text depends on the size of the pieces";
  const auto whole = live::read_dump(intake::take_in(std::string(bytes)).text, "dump.json").dump;
  if (!whole) return "";
  const auto pieces = live::read_dump(shortened, "dump.json").dump;
  if (!pieces) return "a dump is refused only in pieces";
  const bool same = whole->nodes.size() == pieces->nodes.size() && whole->services.size() == pieces->services.size() &&
                    all_tasks(*whole).size() == all_tasks(*pieces).size();
  return same ? "" : "a dump in pieces has other nodes, services or tasks";
}

}  // namespace planner::test
