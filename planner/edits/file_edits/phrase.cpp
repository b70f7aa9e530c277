#include "planner/edits/file_edits/phrase.hpp"

#include <map>
#include <set>
#include <utility>

#include "planner/base/text/wording.hpp"

namespace planner::file_edits {

std::vector<std::string> joined_phrases(const std::vector<Phrase>& phrases) {
  struct Group {
    const Phrase* first = nullptr;
    std::vector<std::string> names = {};
  };
  std::vector<Group> groups;
  std::map<std::pair<std::string, std::string>, std::size_t> by_words;
  std::set<std::pair<std::size_t, std::string>> named;
  for (const Phrase& phrase : phrases) {
    const std::size_t index = by_words.try_emplace({phrase.before, phrase.after}, groups.size()).first->second;
    if (index == groups.size()) groups.push_back({&phrase});
    if (named.emplace(index, phrase.name).second) groups[index].names.push_back(phrase.name);
  }

  std::vector<std::string> joined;
  joined.reserve(groups.size());
  for (const Group& group : groups) {
    const auto chosen = [&](const std::string& one, const std::string& several) {
      return group.names.size() > 1 && !several.empty() ? several : one;
    };
    const Phrase& first = *group.first;
    joined.push_back(chosen(first.before, first.before_several) + text::enumerate(group.names) +
                     chosen(first.after, first.after_several));
  }
  return joined;
}

}  // namespace planner::file_edits
