#pragma once
// Words what a report says about the data that is gone if a failure domain, such as a node or a zone, never returns. A
// part is one component of the application, such as a service or a replicated cluster. A level is a kind of failure
// domain, such as "node" or "zone". `cluster` holds the user's nodes, services and settings. `facts` holds that cluster
// and the analysis of what each failure does to it. A DomainIndex identifies one of its failure domains. A Block is one
// paragraph, list or table of the report.
#include <string>
#include <vector>

#include "planner/analysis/application/lost_data.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {

/// Pairs each part with how much of its data it can lose: `none`, `recent` (the last writes), `all`, or `unknown` if
/// the input does not show how the data is replicated.
using PartsLosing = std::vector<std::pair<const application::Part*, application::DataLost>>;

/// Returns a text such as "if one node never returns, db can lose all its data.", where `lost` is the clause after
/// "if".
std::string lost_data_sentence(const std::string& lost, const PartsLosing& parts);

/// Returns the end of that sentence, such as "db can lose all its data".
std::string lost_data_clauses(const PartsLosing& parts);

/// Returns the parts that may lose data if one domain of the level never returns, each with its worst case.
PartsLosing parts_at_risk(const rules::Facts& facts, std::string_view level);

/// Returns the parts that may lose data if one of `domains` never returns. The list must have one or more domains, all
/// of one level.
PartsLosing parts_at_risk(const rules::Facts& facts, const std::vector<model::DomainIndex>& domains);

/// Returns the text of a table cell, such as "all data in db; the last writes of redis", or "none".
std::string lost_data_cell(const PartsLosing& parts);

/// Returns the table cell for losing several domains of the level at once. If the loss of one domain can already take
/// all data of every part that has data, it is the lost_data_cell for that loss. Otherwise it reads "not checked".
std::string joint_data_cell(const rules::Facts& facts, std::string_view level);

/// Returns the paragraph "Data:", in which levels with the same result share a sentence, or nothing if no part has
/// data.
std::vector<Block> lost_data_blocks(const rules::Facts& facts);

/// Returns a sentence, with a leading space, that says that the backups in the input are not counted: those of an
/// external database, and those that services make. The result is empty if there are no backups.
std::string backups_words(const model::Cluster& cluster);

}  // namespace planner::report
