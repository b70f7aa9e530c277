// Answers the scripts of `completion`: a line for each word that may follow, with its description after a tab. The line
// ":files" asks the shell for names of files.
#include "cli/arguments/complete.hpp"
#include "cli/commands/commands.hpp"
#include "cli/console/error.hpp"
#include "cli/files/input_text.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {
namespace {

std::string first_sentence(const std::string& help) { return help.substr(0, help.find_first_of(".;\n")); }

}  // namespace

ExitCode command(const CompleteArguments& arguments, Streams& streams) {
  const auto read = [&](const std::string& name) -> std::optional<std::string> {
    if (name == "-") return std::nullopt;
    try {
      return open_input(name, streams.in).text;
    } catch (const Error&) {  // half a name, perhaps
      return std::nullopt;
    }
  };
  const Continuation continuation = complete(describe_program(), arguments.words, read);
  for (const Candidate& candidate : continuation.words)
    streams.out.write(Message("{}\t{}\n", candidate.word, first_sentence(candidate.help)));
  if (continuation.files) streams.out.write(Message(":files\n"));
  return ExitCode::done;
}

}  // namespace cli
