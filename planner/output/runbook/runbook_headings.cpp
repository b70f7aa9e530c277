#include "planner/output/runbook/runbook_headings.hpp"

#include "embedded/backup.md.hpp"
#include "embedded/outages.md.hpp"
#include "embedded/quorum_lost.md.hpp"
#include "embedded/takeover.md.hpp"
#include "planner/output/runbook/step_text.hpp"

namespace planner::runbook {

constinit const std::string_view kNothingToSpare = heading_of(embedded::outages_md::nothing_to_spare);
constinit const std::string_view kNoLeader = heading_of(embedded::quorum_lost_md::signs);
constinit const std::string_view kApplicationStops = heading_of(embedded::outages_md::application_stops);
constinit const std::string_view kAnyLoss = heading_of(embedded::takeover_md::any_loss);
constinit const std::string_view kLockedLoss = heading_of(embedded::takeover_md::new_swarm);
constinit const std::string_view kFixManager = heading_of(embedded::takeover_md::fix_manager);
constinit const std::string_view kReplaceDead = heading_of(embedded::takeover_md::replace_dead);
constinit const std::string_view kNewHosts = heading_of(embedded::takeover_md::new_hosts);
constinit const std::string_view kExpiredHost = heading_of(embedded::quorum_lost_md::expired_host);
constinit const std::string_view kUnlockedNetworks = heading_of(embedded::quorum_lost_md::no_networks);
constinit const std::string_view kBackUp = heading_of(embedded::backup_md::back_up);
constinit const std::string_view kRestore = heading_of(embedded::backup_md::restore);

std::string heading_of_loss(const std::string& domain) {
  return plain_text(embedded::takeover_md::loss_heading, "domain"_is(domain));
}

}  // namespace planner::runbook
