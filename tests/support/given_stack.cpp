#include "tests/support/given_stack.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <sstream>

namespace cli::test {

GivenStack::GivenStack(const std::string& services, const std::string& more_spec) {
  std::set<std::string> names{"data"};
  for (std::size_t at = services.find("'data"); at != std::string::npos; at = services.find("'data", at + 1))
    names.insert(services.substr(at + 1, services.find(':', at) - at - 1));
  folder.write("stack.yml",
               fmt::format("version: '3.8'\nservices:\n{}volumes:\n  {}:\n", services, fmt::join(names, ":\n  ")));
  std::string nodes =
      "ID                          HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION\n";
  for (const std::string name : {"m1", "m2", "m3", "w1", "w2"}) {
    const char* const status = name == "m1" ? "Leader" : name[0] == 'm' ? "Reachable" : "";
    nodes += fmt::format("{:x<25}   {:<8}   Ready     Active         {:<14}   28.5.1\n", name, name, status);
  }
  folder.write("nodes.txt", nodes);
  std::string spec = "[stack]\ncompose = \"stack.yml\"\n" + more_spec;
  for (const char zone : {'a', 'b', 'c'})
    spec += fmt::format(
        "[fra.{0}]\nmanagers = 1\nnodes = [{{ hostname = \"{0}1\", role = \"worker\" }}, "
        "{{ hostname = \"{0}2\", role = \"worker\" }}]\n",
        zone);
  folder.write("cluster.toml", spec);
}

nlohmann::json GivenStack::json_of(Names arguments) {
  arguments.insert(arguments.end(), {"--format", "json"});
  const Outcome outcome = run(arguments);
  const bool lacks_services = arguments.front() == "report" && outcome.code == 2 && !outcome.out.empty();
  REQUIRE_MESSAGE((outcome.code < 2 || lacks_services), outcome.err);
  return nlohmann::json::parse(outcome.out);
}

nlohmann::json GivenStack::application(const Names& files) {
  Names arguments{"report"};
  arguments.insert(arguments.end(), files.begin(), files.end());
  return json_of(arguments)["application"];
}

std::string GivenStack::words(const Names& arguments) {
  const Outcome outcome = run(arguments);
  std::istringstream all(outcome.out + outcome.err);
  std::string text;
  for (std::string word; all >> word;) text += word + " ";
  return text;
}

nlohmann::json GivenStack::part(const nlohmann::json& parent, const std::string& id) {
  for (const nlohmann::json& each : parent["parts"])
    if (each["id"] == id) return each;
  FAIL("there is no part ", id, " in ", parent.dump());
  return {};
}

}  // namespace cli::test
