#pragma once
// Provides the wording that all commands use to name a part and to explain why a failure stops it. A part is one thing
// that the application needs, such as a service, the managers or the entry (load balancers and proxies). Its members
// are its tasks or servers. A PartOutcome pairs a part with its state after a failure. A Cause is the reason for a
// stop, such as too few members.
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/state_words.hpp"
#include "planner/analysis/application/verdict.hpp"

namespace planner::application {

/// Returns what people read for the id of a part that is neither a service nor a quorum: "ingress" for "entry".
inline std::string common_noun(const std::string& id) { return id == "entry" ? "ingress" : id; }

/// Returns the name for use in a sentence, such as "the ingress" or "etcd".
std::string part_name(const Part& part);

/// Returns the name for a headline. Only generic names are in capitals: "THE INGRESS", but "etcd".
std::string headline_name(const Part& part);

/// Returns a short enumeration, such as "the managers, the load balancers and 3 services".
std::string parts_in_short(const std::vector<const Part*>& parts);

/// Returns a clause that explains why several services stop: "no other node meets their constraints" for Cause::pinned.
/// `cause` comes from the `outcome.cause` of their PartOutcome.
std::string why_services_stop(Cause cause);

/// Returns a clause that explains why the part stops, or why its state is unknown: "1 of its 3 members is left, and 2
/// are needed". `where` is the phrase for the failed location, as in "its primary is there".
std::string why_it_stops(const PartOutcome& hit, std::string_view where = "there");

/// Returns true if the part counts as stopped only because the managers do not reach it. It still serves the clients
/// that reach it.
bool is_cut_off(const PartOutcome& hit);

/// Returns a clause such as "1 of 3 managers is left, and 2 are needed". `noun` is in the plural.
std::string left_and_needed(int left, int members, int needs, std::string_view noun);

/// Joins the names, with `last` as the final separator: " or " gives "a, b or c". Of more than five names, it lists the
/// first four and counts the others.
std::string any_of_names(std::vector<std::string> names, std::string_view last);

/// Returns "the edge pop.bom, which reaches no home". Outcome::edges must be positive.
std::string edges_without_home(const Outcome& outcome);

}  // namespace planner::application
