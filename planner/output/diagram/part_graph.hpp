#pragma once
// Who needs whom, as a picture shows it in any format: boxes for the parts of the application, and arrows between them.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"

namespace planner::diagram {

/// The state of a part, together with what it uses. From the best to the worst; page/word_parts.js has the same list.
enum class Fate { works, recovers, unknown, may_be_blocked, may_stop, blocked, stops };

/// As in the style sheet: "may-stop".
std::string_view name_of(Fate fate);

struct PartBox {
  std::vector<std::size_t> parts;  // indices in Application::parts; several if the graph is large
  std::string name;                // "db", "20 services"
  std::string detail;              // "3 members, 2 needed"; may be empty
  bool entry = false;
  bool apart = false;       // the application does not need it
  Fate fate = Fate::works;  // the worst of its parts
  int with_fate = 1;        // so many of them have it
};

/// "runs, but cannot work"; of a box with several parts, "3 stop".
std::string fate_words(const PartBox& box);

enum class Dependency {
  uses,      // it cannot work without the other
  routes,    // it passes requests to the other
  optional,  // it uses the other, which is declared optional
};

struct PartArrow {
  std::size_t from = 0, to = 0;  // boxes
  Dependency dependency = Dependency::uses;

  friend auto operator<=>(const PartArrow&, const PartArrow&) = default;
};

struct PartGraph {
  std::vector<PartBox> boxes;  // in the order of the parts; empty if the input has no services
  std::vector<PartArrow> arrows;
  std::vector<std::string> notes;  // sentences on what is folded or left out
};

inline constexpr std::string_view kGraphTitle = "Who needs whom";
inline constexpr std::string_view kApartTitle = "The application does not need these";

/// `outcomes` are those of all parts. The result has at most 32 boxes and 80 arrows.
PartGraph part_graph(const application::Application& application, std::span<const application::Outcome> outcomes);

}  // namespace planner::diagram
