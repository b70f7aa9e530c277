#pragma once
// Colours for finished text. They repeat what the words say, and add nothing but escape sequences.
#include <string>
#include <string_view>

#include "cli/console/message.hpp"
#include "cli/console/streams.hpp"

namespace cli::inline console {

enum class Look {
  plain,   // for programs: JSON, XML, Markdown
  report,  // of report, plan, simulate, rehearse
  source,  // YAML, TOML, shell, Mermaid
  diff,
  headings,  // of explain and --help
  messages,  // on standard error
};

/// Whether a stream is coloured where --color does not say. `no_color` and `force_color`: the variables NO_COLOR and
/// FORCE_COLOR, or null. FORCE_COLOR counts more, and 0 or false is none: https://force-color.org
bool wants_colour(const char* no_color, const char* force_color, bool terminal);

std::string coloured(std::string_view text, Look look);

/// Writes to standard output, in colours if it takes them. A terminal gets control characters spelled out.
void print(Streams& streams, std::string_view text, Look look = Look::plain);

/// Writes findings, which have their colours already, to standard output: with links if it knows them.
void print_with_links(Streams& streams, const planner::text::Terminal& findings);

/// Writes messages to standard error, in colours if it takes them.
void tell(Streams& streams, const Message& message);

template <typename... Parts>
void tell(Streams& streams, fmt::format_string<Visible<Parts>...> words, const Parts&... parts) {
  tell(streams, Message(words, parts...));
}

}  // namespace cli::inline console
