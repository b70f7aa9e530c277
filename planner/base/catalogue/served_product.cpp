// An image of a database starts the server, unless the command starts only other programs.
#include "planner/base/catalogue/served_product.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/pieces.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::catalogue {
namespace {

/// Returns the first word of each shell command in the entrypoint and the command, without its directory.
std::vector<std::string> read_programs(const model::Service& service) {
  constexpr std::string_view kBefore = " sh bash ash -c -ec -xc -exc -lc exec do then else if until while ! env gosu ";
  static constexpr text::Separators kAfterCommand("\n;&|("), kAfterWord(" \t\"'");
  std::string line;
  for (const auto* words : {&service.entrypoint, &service.command})
    for (const model::Text& word : *words) line.append(*word).append(" ");
  std::vector<std::string> programs;
  kAfterCommand.for_each_piece(line, [&](std::string_view command) {
    for (std::size_t begin = 0, end = 0; begin < command.size(); begin = end + 1) {
      end = kAfterWord.next_in(command, begin);
      const std::string_view word = command.substr(begin, end - begin);
      if (word.empty() || (word.find('=') != std::string::npos && !word.starts_with('-'))) continue;
      std::string program = text::lower_case(word.substr(word.rfind('/') + 1));
      if (program.empty() || text::is_listed(program, kBefore)) continue;
      programs.push_back(std::move(program));
      return;
    }
  });
  return programs;
}

const std::vector<std::string>& programs_of(const model::Service& service) { return service.fact<read_programs>(); }

/// Returns true for the name of a maintenance script, such as "restore.sh".
bool names_a_chore(std::string_view name) {
  return std::ranges::any_of(std::array{"init", "setup", "seed", "backup", "restore", "dump", "migrat", "client"},
                             [&](const char* word) { return name.find(word) != std::string_view::npos; });
}

bool starts_server(const Product& product, const std::vector<std::string>& programs) {
  return std::ranges::any_of(programs, [&](const std::string& each) {
    return has_name(product.servers, each) || text::is_listed(each, " docker-entrypoint.sh entrypoint.sh run.sh ");
  });
}

bool is_client(const Product& database, const model::Service& service) {
  constexpr std::string_view kWaits = " sleep tail cron crond ";
  const std::vector<std::string>& programs = programs_of(service);
  if (programs.empty() || programs.front().starts_with('-')) return false;  // Leading options go to the server.
  const auto runs = [&](auto is) { return std::ranges::any_of(programs, is); };
  if (starts_server(database, programs)) return false;
  if (runs([](const std::string& each) { return each.starts_with("cockroach"); }) ||
      text::is_listed(programs[0], " sql "))
    return std::ranges::none_of(service.command,
                                [](const model::Text& word) { return word->find("start") != word->npos; });
  const bool scripted = runs([](const std::string& each) { return each.ends_with(".sh") && !names_a_chore(each); });
  const auto is_chore = [&](const std::string& each) {
    return has_name(database.clients, each) || text::is_listed(each, kWaits) ||
           (each.ends_with(".sh") && names_a_chore(each));
  };
  return programs.front() == "init" || (!scripted && runs(is_chore));
}

bool has_only_file_tools(const model::Service& service) {
  constexpr std::string_view kFileTools = " chown chgrp chmod mkdir ",
                             kBeside = " cp mv rm ln touch echo ls set true exit ";
  const auto is_file_tool = [&](const std::string& each) { return text::is_listed(each, kFileTools); };
  const std::vector<std::string>& programs = programs_of(service);
  if (std::ranges::none_of(programs, is_file_tool)) return false;
  const auto is_plain = [&](const std::string& each) { return is_file_tool(each) || text::is_listed(each, kBeside); };
  if (std::ranges::all_of(programs, is_plain)) return true;

  // A longer script counts if it may end, and if none of its words can start a program of the product, or a loop.
  const Product* product = product_of(service);
  const bool may_end = service.restart_condition() == "none" || service.restart_condition() == "on-failure";
  if (product == nullptr || product->servers.empty() || !may_end || !service.ports.empty() || service.healthcheck)
    return false;
  return std::ranges::none_of(start_words_of(service), [&](const std::string& word) {
    const std::string name = word.substr(word.rfind('/') + 1);
    return has_name(product->servers, name) || has_name(product->clients, name) || name.ends_with(".sh") ||
           text::is_listed(name, " exec entrypoint while sleep tail cron crond ");
  });
}

const Product* find_served_product(const model::Service& service) {
  const Product* product = product_of(service);
  if (product == nullptr || only_prepares_files(service)) return nullptr;
  if (product->role == Role::database) return is_client(*product, service) ? nullptr : product;
  const auto is_its_client = [&](const std::string& word) {
    return has_name(product->clients, word.substr(word.rfind('/') + 1));
  };
  if (product->clients.empty() || std::ranges::none_of(start_words_of(service), is_its_client)) return product;
  // A shell line may prepare something with a client, and then start the server.
  const std::vector<std::string>& programs = programs_of(service);
  return programs.size() > 1 && starts_server(*product, programs) ? product : nullptr;
}

}  // namespace

std::vector<std::string> start_words_of(const model::Service& service) {
  static constexpr text::Separators kBetweenWords(" \t\n\"'=;");
  std::vector<std::string> words;
  for (const auto* texts : {&service.entrypoint, &service.command})
    for (const model::Text& text : *texts)
      kBetweenWords.for_each_piece(*text, [&](std::string_view word) { words.emplace_back(word); });
  return words;
}

bool only_prepares_files(const model::Service& service) { return service.fact<has_only_file_tools>(); }

const Product* product_served(const model::Service& service) { return service.fact<find_served_product>(); }

std::string_view database_served(const model::Service& service) {
  const Product* product = product_served(service);
  return product != nullptr && product->role == Role::database ? product->name : std::string_view();
}

}  // namespace planner::catalogue
