#pragma once
// Looks up the middlewares and services that Traefik's routers name.
#include <map>
#include <optional>
#include <string>

#include "planner/rules/traefik_labels.hpp"
#include "planner/rules/traefik_setup.hpp"

namespace planner::rules {

struct TraefikReference {
  std::string protocol;  // "http"
  std::string kind;      // "middleware" or "service"
  std::string name;      // as written: "zip@docker"
};

struct BrokenReference {
  std::string why;  // "the middleware zip, which no label defines"
  std::string help;
  std::string unless = {};  // a condition outside the input under which Traefik finds it
};

class TraefikDefinitions {
 public:
  /// Keeps the references.
  TraefikDefinitions(const FileAndLayout& in, const TraefikSetup& setup);

  /// Nullopt if Traefik finds it, and all members if it is a chain.
  std::optional<BrokenReference> why_broken(const TraefikReference& reference);

  /// The same for the first of the middlewares in `list`. One that is certain comes before the others.
  std::optional<BrokenReference> first_broken(const std::string& protocol, const model::Text& list);

 private:
  struct Definition {
    const model::Service* owner = nullptr;
    TraefikObject object;
    std::optional<BrokenReference> broken;  // `why` is only the clause that follows its name
    bool clashes = false;                   // two services define it differently
    bool followed = false;                  // `in_chain` is known, or is being found
    std::optional<BrokenReference> in_chain = {};
  };

  void add_file(const stackfile::StackFile& file);
  void add(const std::string& kind, Definition definition, bool may_clash);
  Definition* find(const TraefikReference& reference, const std::string& name);
  std::optional<BrokenReference> of_other_provider(const TraefikReference& reference, const std::string& name,
                                                   const std::string& provider) const;
  BrokenReference undefined(const TraefikReference& reference) const;

  const FileAndLayout& in_;
  const TraefikSetup& setup_;
  std::map<std::string, Definition> definitions_;  // "http middleware zip"
  bool has_other_files_ = false;                   // they are read only if this file lacks a name
  bool has_unseen_names_ = false;                  // a variable may define any name
  int depth_ = 0;                                  // of the chain that is being followed
};

}  // namespace planner::rules
