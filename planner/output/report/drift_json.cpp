// `drift --format json`. Later versions may add keys, but never change the meaning of one.
#include <nlohmann/json.hpp>

#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/drift_formats.hpp"

namespace planner::report {

JsonText emit_drift_json(const drift::Drift& drift) {
  using Object = nlohmann::ordered_json;
  const auto or_null = [](const std::optional<std::string>& text) { return text ? Object(*text) : Object(nullptr); };
  Object differences = Object::array();
  for (const drift::Difference& difference : drift.differences) {
    Object entry = {{"kind", drift::name_of(difference.kind)}};
    if (!difference.node.empty()) entry["node"] = difference.node;
    if (!difference.service.empty()) entry["service"] = difference.service;
    if (!difference.what.empty()) entry["what"] = difference.what;
    entry["planned"] = or_null(difference.planned);
    entry["live"] = or_null(difference.live);
    entry["mend"] = mend_text(difference);
    entry["by_hand"] = difference.mend.act == drift::Mend::Act::by_hand;
    differences.push_back(std::move(entry));
  }
  Object json = {{"differences", differences}, {"not_compared", drift.not_compared}};
  if (!drift.no_quorum.empty()) json["no_quorum"] = drift.no_quorum;
  return json_text(json) + "\n";
}

}  // namespace planner::report
