// Follows the services after they were sent, until all run what was requested or one has failed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "planner/operations/deploy/changes.hpp"
#include "planner/operations/deploy/task_tally.hpp"

namespace planner::deploy {

/// A new task counts once it has run for the `monitor` time of its service, within these bounds in seconds. The next
/// stack is deployed after the shorter time.
inline constexpr int kShortWatch = 10, kLongWatch = 30;

/// From best to worst. A task of a `watched` service runs, but not yet for long enough.
enum class Health : std::uint8_t { ready, watched, waiting, failed };

struct Progress {
  Health health = Health::ready;  // the worst of all services
  int open = 0;                   // So many services are not ready, and Swarm is still at work on them.
  bool has_timed_out = false;
  /// These lines were not in an earlier Progress, such as "shop_web: 1 of 2 tasks are ready".
  std::vector<std::string> news = {};
  /// These say why services are not ready.
  std::vector<Problem> problems = {};
  /// These new and changed services run their new version.
  std::vector<std::string> working = {};
  /// Maps each job that has failed, and that Swarm would try again, to its ID.
  std::map<std::string, std::string> retried_jobs = {};
};

/// All times are seconds of one monotonic clock.
class Watch {
 public:
  /// `before` is the Swarm before the deploy. The wait ends after `patience` seconds without progress.
  /// `stores_logins` says that --with-registry-auth is given, so that no advice names it.
  Watch(const Swarm& before, double now, int patience, bool stores_logins = false);

  /// Begins to wait for other services.
  void begin(double now);

  Progress judge(std::span<const ServiceChange* const> services, const Swarm& swarm, double now, int longest_watch);

 private:
  struct Verdict {
    Health health = Health::ready;
    std::string why = {}, advice = {};
    std::string detail = {};  // It follows `why` in a problem, and changes too often to be news.
  };

  /// What the earlier looks at a service have shown.
  struct History {
    bool has_started = false;
    int failures = 0;       // since another service last started
    int late_failures = 0;  // those of them that came after the task had passed its watch
    double longest_life = 0;
    std::optional<double> stuck_since = {};
    double held_up_since = 0;
    std::size_t held_up_tasks = 0;
    std::string told = {};
  };

  struct Look {
    const ServiceChange& change;
    const RunningService& service;
    const Swarm& swarm;
    Tally tally;
    History& history;
    double now;
    int longest_watch;
  };

  void note_earlier_crashes(const RunningService& service);
  void note_tasks(const Look& look);
  double watch_time(const Look& look) const;
  double youngest_age(const Look& look) const;
  bool is_stuck(const Look& look) const;
  Verdict judge_service(const Look& look) const;
  std::optional<Verdict> judge_spec(const Look& look) const;
  Verdict judge_left_down(const Look& look) const;
  Verdict judge_missing_tasks(const Look& look) const;
  Verdict judge_running_tasks(const Look& look) const;
  void add_verdict(const Look& look, const Verdict& verdict, Progress& progress) const;

  int patience_;
  bool stores_logins_;
  double deadline_ = 0;
  int most_progress_ = 0, replaced_tasks_ = 0;
  bool is_any_starting_ = false;  // Others may fail until that service has its image and has passed its check.
  std::map<std::string, History> history_;
  std::map<std::string, double> running_since_;  // by the ID of the task
  std::set<std::string> old_tasks_, old_failures_, seen_failures_;
};

}  // namespace planner::deploy
