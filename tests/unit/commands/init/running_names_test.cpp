#include "planner/commands/init/running_names.hpp"

#include <doctest/doctest.h>

namespace planner::init::running_names_test {

TEST_CASE("a stack takes the name of a running one only if their images fit too") {
  const model::FileLookup read = [](const std::string&) {
    return model::FileReading{"services: {web: {image: 'acme/web:${TAG}'}, db: {image: 'mysql:8'}}", ""};
  };
  const auto name_beside = [&](const char* web) {
    live::Swarm dump;
    for (const auto& [name, image] : {std::pair("blog_web", web), {"blog_db", "mysql:8"}}) {
      live::RunningService& service = dump.services.emplace_back();
      service.name = name;
      service.stack = "blog";
      service.image = model::Text(image);
    }
    lint::FoundStacks found;
    found.stacks = {{"shop", {"stack.yml"}}};
    found.services["shop"] = {"web", "db"};
    take_running_names(dump, read, found);
    return found.stacks.front().stack;
  };
  CHECK(name_beside("registry.example/acme/web:2") == "blog");
  CHECK(name_beside("ghost:5") == "shop");
}

}  // namespace planner::init::running_names_test
