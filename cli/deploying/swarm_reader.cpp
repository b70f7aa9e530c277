#include "cli/deploying/swarm_reader.hpp"

#include <fmt/format.h>

namespace cli {
inline namespace deploying {

using planner::live::SwarmAnswers;

std::optional<planner::live::Swarm> SwarmReader::read(const std::vector<Question>& questions) {
  std::vector<HttpRequest> requests;
  for (const Question& question : questions) requests.push_back({question.first});
  std::vector<HttpReply> replies = engine_.ask(requests);
  SwarmAnswers answers;
  answers.single_networks = single_networks_;
  for (std::size_t i = 0; i < replies.size(); ++i) {
    failed_ = replies[i].ok() ? HttpReply{.failure = "its answer is not that of a Docker Engine"} : replies[i];
    if (!replies[i].ok() || replies[i].body.empty()) return std::nullopt;
    answers.*questions[i].second = std::move(replies[i].body);
  }
  answers.api_version = engine_.api_version();
  std::optional<planner::live::Swarm> swarm = planner::live::read_swarm(answers);
  if (!swarm || unlisted_networks(*swarm).empty()) return swarm;

  requests.clear();
  for (const std::string& id : unlisted_networks(*swarm))
    requests.push_back({"/networks/" + url_encoded(id) + "?scope=swarm"});
  for (HttpReply& reply : engine_.ask(requests)) {
    if (reply.status == 404) continue;  // Its service has been removed meanwhile.
    if (!reply.ok()) {
      failed_ = std::move(reply);
      return std::nullopt;
    }
    single_networks_.push_back(std::move(reply.body));
  }
  answers.single_networks = single_networks_;
  return planner::live::read_swarm(answers);
}

planner::live::Swarm SwarmReader::read_all() {
  std::optional<planner::live::Swarm> swarm = read({{"/nodes", &SwarmAnswers::nodes},
                                                    {"/info", &SwarmAnswers::info},
                                                    {"/services", &SwarmAnswers::services},
                                                    {"/tasks", &SwarmAnswers::tasks},
                                                    {"/networks", &SwarmAnswers::networks},
                                                    {"/secrets", &SwarmAnswers::secrets},
                                                    {"/configs", &SwarmAnswers::configs}});
  if (!swarm) engine_.refuse(failed_);
  return std::move(*swarm);
}

std::optional<planner::live::Swarm> SwarmReader::read_progress(const std::string& stack) {
  const std::string label = fmt::format("{}{}{}", planner::model::kStackLabel, stack.empty() ? "" : "=", stack);
  const std::string filter = "?filters=" + url_encoded(R"({"label":{")" + label + R"(":true}})");
  return read({{"/nodes", &SwarmAnswers::nodes},
               {"/services" + filter, &SwarmAnswers::services},
               {"/tasks" + filter, &SwarmAnswers::tasks},
               {"/networks", &SwarmAnswers::networks}});
}

std::string SwarmReader::read_log(const std::string& task) {
  constexpr double kSilentNode = 10;  // seconds
  HttpReply reply =
      engine_.ask({.path = "/tasks/" + url_encoded(task) + "/logs?stdout=1&stderr=1&tail=10", .limit = kSilentNode});
  return reply.ok() ? std::move(reply.body) : "";
}

void SwarmReader::look_up(planner::deploy::Lookups& lookups) {
  constexpr double kSlowRegistry = 120;  // The engine tries several addresses and protocols.
  std::vector<HttpRequest> requests;
  for (const auto& [lookup, answer] : lookups) {
    requests.push_back({.path = lookup.first, .limit = kSlowRegistry});
    if (!lookup.second.empty()) requests.back().headers = {{"X-Registry-Auth", lookup.second}};
  }
  std::vector<HttpReply> replies = engine_.ask(requests);
  auto reply = replies.begin();
  for (auto& [lookup, answer] : lookups) {
    answer = {reply->ok(), reply->ok() ? reply->body : message_of(*reply)};
    ++reply;
  }
}

planner::live::Swarm read_running_swarm(const std::string& context) {
  Engine engine(context);
  return SwarmReader(engine).read_all();
}

}  // namespace deploying
}  // namespace cli
