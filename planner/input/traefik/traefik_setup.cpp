#include "planner/input/traefik/traefik_setup.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"
#include "planner/input/traefik/traefik_rule_reader.hpp"

namespace planner::traefik {
namespace {

/// Reads constraints of the form Label(`name`, `value`) || Label(`name`, `value`). Any other form gives no labels.
std::vector<RequiredLabel> required_labels_in(const std::string& constraints) {
  const Rule read = read_rule(constraints);
  if (read.form != Rule::Form::sound || constraints.find_first_of("$&!") != std::string::npos) return {};
  std::vector<RequiredLabel> labels;
  for (const Matcher& matcher : read.matchers) {
    if (matcher.name != "Label" || matcher.values.size() != 2) return {};
    labels.push_back({matcher.values[0], matcher.values[1]});
  }
  return labels;
}

bool joins_one_of(const model::Service& proxy, const std::set<std::string>& networks) {
  if (proxy.networks.empty()) return networks.contains("default");
  return std::ranges::any_of(proxy.networks,
                             [&](const model::Attachment& each) { return networks.contains(*each.name); });
}

Setup setup_of_one(const model::Service& proxy, const std::set<std::string>& external_networks) {
  const std::vector<Flag> flags = flags_of(proxy);
  Setup setup{.count = 1,
              .reads = providers_of(flags),
              .releases = releases_of(proxy),
              .flags_decide = !may_have_static_file(proxy),
              .serves_other_stacks = joins_one_of(proxy, external_networks)};
  const std::string own = "providers." + setup.label_provider();
  for (const Flag& flag : flags) {
    if (flag.is_under("providers.*") && enables(flags, "providers." + flag.subject()))
      setup.providers.insert(text::lower_case(flag.subject()));
    if (flag.is(own + ".exposedByDefault")) setup.needs_enable = flag.is_off();
    if (flag.is(own + ".constraints")) setup.one_of_labels = required_labels_in(flag.value);
    if (flag.is("core.defaultRuleSyntax")) setup.keeps_old_syntax = !text::same_word(flag.value, "v3");
  }
  return setup;
}

Setup setup_of_both(Setup one, const Setup& other) {
  one.count += other.count;
  one.releases = {std::min(one.releases.from, other.releases.from), std::max(one.releases.until, other.releases.until)};
  one.flags_decide = one.flags_decide && other.flags_decide && one.keeps_old_syntax == other.keeps_old_syntax;
  one.needs_enable = one.needs_enable && other.needs_enable;
  one.serves_other_stacks = one.serves_other_stacks || other.serves_other_stacks;
  if (one.one_of_labels != other.one_of_labels) one.one_of_labels.clear();
  one.providers.insert(other.providers.begin(), other.providers.end());
  return one;
}

}  // namespace

std::string Setup::label_provider() const {
  if (count == 0 || (reads.services && major() == 0)) return "";
  return reads.services && major() >= 3 ? "swarm" : "docker";
}

Setup setup_of(std::span<const model::Service* const> proxies, const std::set<std::string>& external_networks) {
  std::vector<Setup> setups;
  Providers reads;
  for (const model::Service* proxy : proxies) {
    const Setup& own = setups.emplace_back(setup_of_one(*proxy, external_networks));
    reads = {reads.services || own.reads.services, reads.containers || own.reads.containers};
  }
  Setup all;
  for (const Setup& own : setups)
    if (own.reads.services || !reads.services) all = all.count == 0 ? own : setup_of_both(all, own);
  all.reads = reads;
  if (reads.containers) all.providers.insert("docker");
  return all;
}

}  // namespace planner::traefik
