// Reports the rule of a Traefik router that this version refuses, or that no request can match.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/traefik/traefik_matchers.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_routers.hpp"

namespace planner::rules::proxy_rule_refused {
namespace {

struct Mistake {
  std::string why;  // The text follows "the router web", and is empty if the rule has no mistake.
  bool partial = false;
};

bool is_in_quotes(std::string_view rule) {
  return rule.size() > 2 && (rule.front() == '"' || rule.front() == '\'') && rule.back() == rule.front();
}

Mistake mistake_in(std::string_view rule, const traefik::RuleSyntax& syntax) {
  constexpr std::string_view kRefused = "has a rule that Traefik refuses ({})";
  if (is_in_quotes(rule)) return {fmt::format(kRefused, "the quotes around it are part of the value")};
  const traefik::Rule read = traefik::read_rule(rule);
  if (read.form == traefik::Rule::Form::malformed)
    return {fmt::format(kRefused, "a rule must be matchers such as Host(…), joined by && or ||")};
  if (read.form == traefik::Rule::Form::incomplete) return {fmt::format(kRefused, "a matcher is missing"), true};
  for (const traefik::Matcher& matcher : read.matchers)
    if (const std::string why = traefik::why_matcher_is_refused(matcher, syntax); !why.empty())
      return {fmt::format(kRefused, why)};
  const bool has_choices = rule.find("||") != std::string_view::npos || rule.find('!') != std::string_view::npos;
  for (const traefik::Matcher& matcher : read.matchers)
    if (const std::string why = traefik::why_matcher_never_matches(matcher, syntax); !why.empty())
      return {fmt::format("has a value in its rule that nothing matches ({})", why),
              has_choices || read.form == traefik::Rule::Form::unseen ||
                  (syntax.version == 2 && matcher.values.size() > 1)};
  return {};
}

std::string help_for(std::string_view rule, const traefik::RuleSyntax& syntax) {
  if (is_in_quotes(rule)) rule = rule.substr(1, rule.size() - 2);
  std::string corrected;
  std::size_t done = 0;
  for (const traefik::Matcher& matcher : traefik::read_rule(rule).matchers) {
    if (traefik::why_matcher_is_refused(matcher, syntax).empty() &&
        traefik::why_matcher_never_matches(matcher, syntax).empty())
      continue;
    corrected += rule.substr(done, matcher.begin - done);
    corrected += traefik::corrected_matcher(matcher, syntax, matcher.end - matcher.begin == rule.size());
    done = matcher.end;
  }
  corrected += rule.substr(done);
  if (mistake_in(corrected, syntax).why.empty()) return "write the rule as " + corrected;
  return fmt::format("write the rule in the syntax of Traefik {}, such as {}", syntax.version,
                     syntax.tcp ? "HostSNI(`*`)" : "Host(`shop.example`) && PathPrefix(`/api`)");
}

/// A mistake that the written rule has too does not depend on the default of a variable.
std::optional<RouterFault> fault_in(const traefik::Object& router, const traefik::RuleSyntax& syntax) {
  const model::Text& rule = router.option("rule");
  std::string checked = rule ? docker::escape_dollars(*rule) : *rule;
  const Mistake mistake = checked.empty() ? Mistake() : mistake_in(checked, syntax);
  if (mistake.why.empty()) return std::nullopt;
  const bool is_written = rule.is_assumed() && mistake_in(rule.written, syntax).why == mistake.why;
  if (is_written) checked = rule.written;
  return RouterFault{.router = &router,
                     .why = mistake.why,
                     .help = help_for(checked, syntax),
                     .where = rule.where,
                     .partial = mistake.partial,
                     .assumed = rule.is_assumed() && !is_written};
}

/// Only TLS tells Traefik the name that a client of TCP asks for.
std::optional<RouterFault> name_without_tls(const traefik::Object& router) {
  const auto is_tls = [](const auto& option) { return option.first.starts_with("tls"); };
  const auto names_host = [](const traefik::Matcher& matcher) {
    return text::same_word(matcher.name, "HostSNI") && !matcher.values.empty() && matcher.values[0] != "*" &&
           !traefik::may_hold_variable(matcher.values[0]);
  };
  const model::Text& rule = router.option("rule");
  if (router.protocol != "tcp" || std::ranges::any_of(router.options, is_tls) ||
      std::ranges::none_of(traefik::read_rule(*rule).matchers, names_host))
    return std::nullopt;
  return RouterFault{.router = &router,
                     .why = "has a name in HostSNI, and no TLS that would tell that name",
                     .help = "write the rule as HostSNI(`*`), or give the router the option tls=true",
                     .where = rule.where,
                     .assumed = rule.is_assumed()};
}

/// Returns the version of the router's rule syntax, or 0 if it is not known.
int syntax_version(const traefik::Object& router, const traefik::Setup& setup) {
  const model::Text& own = router.option("rulesyntax");
  if (own.is_given()) return own == "v2" ? 2 : own == "v3" ? 3 : 0;
  if (setup.major() < 3) return setup.major();
  return !setup.flags_decide ? 0 : setup.keeps_old_syntax ? 2 : 3;
}

std::optional<RouterFault> fault_of(const traefik::Object& router, const traefik::Setup& setup) {
  const int version = syntax_version(router, setup);
  const traefik::RuleSyntax older{.version = 2, .tcp = router.protocol == "tcp", .wildcards = false};
  const traefik::RuleSyntax newer{
      .version = 3, .tcp = older.tcp, .wildcards = docker::Release{3, 7} < setup.releases.until};
  std::optional<RouterFault> fault = fault_in(router, version == 2 ? older : newer);
  if (fault && version == 0 && !fault_in(router, older))
    fault->unless = "Traefik reads the rules of {} in the syntax of version 2";
  return fault ? fault : name_without_tls(router);
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const traefik::Setup setup = traefik_setup_of(in);
  std::vector<text::Finding> findings;
  for (const RoutedService& routed : routed_services(in.stack, setup)) {
    std::vector<RouterFault> faults;
    for (const traefik::Object& router : routed.labels.routers)
      if (std::optional<RouterFault> fault = fault_of(router, setup)) faults.push_back(std::move(*fault));
    add_router_findings(routed, faults, setup, findings);
  }
  return findings;
}

}  // namespace planner::rules::proxy_rule_refused
