#include "cli/arguments/complete.hpp"

#include <algorithm>
#include <string_view>

#include "planner/commands/lint/explain.hpp"
#include "planner/commands/lint/lint_settings.hpp"
#include "planner/commands/pipeline/layout_names.hpp"

namespace cli {
namespace {

/// The words before the last one, by what they are.
struct Typed {
  const CommandDescription* command = nullptr;  // null: not typed yet
  const OptionDescription* option = nullptr;    // whose value comes next; null: none
  std::vector<std::string> positionals;
  bool understood = true;
};

const OptionDescription* option_named(const std::vector<OptionDescription>& options, std::string_view name) {
  const auto found = std::ranges::find_if(options, [&](const OptionDescription& option) {
    return !option.positional && std::ranges::find(option.names, name) != option.names.end();
  });
  return found == options.end() ? nullptr : &*found;
}

const OptionDescription* option_named(const ProgramDescription& program, const CommandDescription* command,
                                      std::string_view name) {
  if (command != nullptr)
    if (const OptionDescription* own = option_named(command->options, name)) return own;
  return option_named(program.options, name);
}

Typed sort_words(const ProgramDescription& program, std::span<const std::string> words) {
  Typed typed;
  for (const std::string& word : words) {
    if (typed.option != nullptr) {
      typed.option = nullptr;
    } else if (word.size() > 1 && word.front() == '-') {
      const OptionDescription* option = option_named(program, typed.command, word);
      if (option != nullptr && !option->value.empty()) typed.option = option;
    } else if (typed.command != nullptr) {
      typed.positionals.push_back(word);
    } else {
      const auto command = std::ranges::find(program.commands, word, &CommandDescription::name);
      typed.understood = command != program.commands.end();
      if (!typed.understood) return typed;
      typed.command = &*command;
    }
  }
  return typed;
}

/// Collects candidates that begin with what is typed.
struct Collector {
  std::string_view typed;
  Continuation found{};

  void add(std::string word, std::string_view help = "") {
    if (word.starts_with(typed)) found.words.push_back({std::move(word), std::string(help)});
  }
};

struct Value {
  std::string before;  // what of the last word stays: "--fail=us,"
  std::string typed;   // the rest of it, which is completed
};

/// A value that joins several by one of `marks`: only the last is completed.
Value last_part(Value value, std::string_view marks) {
  const std::size_t mark = value.typed.find_last_of(marks);
  if (mark == std::string::npos) return value;
  return {value.before + value.typed.substr(0, mark + 1), value.typed.substr(mark + 1)};
}

/// Of the spec or dump on the command line.
planner::pipeline::LayoutNames names_on(const Typed& typed, const ReadFile& read) {
  const auto read_base = [&](const std::string& path) {
    return planner::model::FileReading{path.ends_with(".toml") ? read(path) : std::nullopt, ""};
  };
  for (const std::string& file : typed.positionals)
    if (const std::optional<std::string> text = read(file))
      if (auto names = planner::pipeline::layout_names(*text, file, read_base); !names.levels.empty())
        return names;
  return {};
}

/// Places and domains; hosts too once a name is begun, for there may be thousands. After "PLACE:" its roles.
void add_references(const planner::pipeline::LayoutNames& names, const Value& value, Collector& collector) {
  for (const planner::pipeline::NamedDomain& domain : names.domains) {
    collector.add(value.before + domain.id, domain.level);
    if (value.typed.starts_with(domain.id + ":"))
      for (const char* role : {"manager", "loadbalancer", "worker", "service"})
        collector.add(value.before + domain.id + ":" + role, "all nodes of this role in " + domain.id);
  }
  if (value.typed.empty()) return;
  for (const std::string& host : names.hosts) collector.add(value.before + host, "node");
}

/// The options of lint also take groups of rules; the argument of explain does not.
void add_rules(const OptionDescription& option, const Value& value, const char* after, Collector& collector) {
  if (!option.positional)
    for (const std::string_view group : planner::lint::names_of_groups())
      collector.add(value.before + std::string(group) + after, "a group of rules");
  for (const planner::lint::NamedRule& rule : planner::lint::named_rules())
    collector.add(value.before + std::string(rule.name) + after, rule.summary);
}

void add_value(const OptionDescription& option, const Value& value, const Typed& typed, const ReadFile& read,
               Collector& collector) {
  const std::string& takes = option.value;
  const bool names_file =
      (takes.ends_with("[=FILE]") || takes == "NAME=FILE") && value.typed.find('=') != std::string::npos;
  if (!option.choices.empty() && !names_file) {
    for (const std::string& choice : option.choices) collector.add(value.before + choice);
  } else if (takes == "RULE") {
    add_rules(option, value, "", collector);
  } else if (takes == "RULE=SEVERITY" && value.typed.find('=') != std::string::npos) {
    for (const char* level : {"error", "warning", "info"}) collector.add(last_part(value, "=").before + level);
  } else if (takes == "RULE=SEVERITY") {
    add_rules(option, value, "=", collector);
  } else if (takes.starts_with("REF")) {
    add_references(names_on(typed, read), last_part(value, ","), collector);
  } else if (takes.starts_with("A:B")) {
    const Value part = last_part(value, ":,");
    const planner::pipeline::LayoutNames names = names_on(typed, read);
    for (const planner::pipeline::NamedDomain& domain : names.domains)
      collector.add(part.before + domain.id, domain.level);
  } else if (takes == "KIND") {
    const planner::pipeline::LayoutNames names = names_on(typed, read);
    for (const std::string& level : names.levels) collector.add(value.before + level);
  } else if (takes == "KIND=LABEL") {
    for (const char* level : {"group=", "region=", "zone=", "rack="}) collector.add(value.before + level);
  } else if (takes == "ROLE=N") {
    for (const char* role : {"worker=", "loadbalancer="}) collector.add(value.before + role);
  } else {
    constexpr std::string_view kFiles[] = {"FILE", "DIR", "SPEC", "PATH", "SNAPSHOT", "FROM", "TO"};
    collector.found.files = names_file || std::ranges::find(kFiles, takes) != std::end(kFiles);
  }
}

void add_options(const std::vector<OptionDescription>& options, Collector& collector) {
  for (const OptionDescription& option : options)
    if (!option.positional) collector.add(option.names.front(), option.help);
}

}  // namespace

Continuation complete(const ProgramDescription& program, std::span<const std::string> words, const ReadFile& read) {
  if (words.empty()) return {};
  const std::string& last = words.back();
  const Typed typed = sort_words(program, words.first(words.size() - 1));
  Collector collector{last};
  const std::size_t equals = last.find('=');
  if (!typed.understood) return {};
  if (typed.option != nullptr) {
    add_value(*typed.option, {"", last}, typed, read, collector);
  } else if (last.starts_with("--") && equals != std::string::npos) {
    const OptionDescription* option = option_named(program, typed.command, last.substr(0, equals));
    if (option != nullptr)
      add_value(*option, {last.substr(0, equals + 1), last.substr(equals + 1)}, typed, read, collector);
  } else if (last.starts_with('-')) {
    if (typed.command != nullptr) add_options(typed.command->options, collector);
    for (const OptionDescription& option : program.options)
      if (typed.command == nullptr || option.names.front() == "--color")
        collector.add(option.names.front(), option.help);
  } else if (typed.command == nullptr) {
    for (const CommandDescription& command : program.commands) collector.add(command.name, command.summary);
  } else {
    std::vector<const OptionDescription*> positionals;
    for (const OptionDescription& option : typed.command->options)
      if (option.positional) positionals.push_back(&option);
    if (!positionals.empty())  // the last one may take several
      add_value(*positionals[std::min(typed.positionals.size(), positionals.size() - 1)], {"", last}, typed, read,
                collector);
  }
  return collector.found;
}

}  // namespace cli
