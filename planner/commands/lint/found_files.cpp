#include "planner/commands/lint/found_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/nearest.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/intake/pasted_causes.hpp"
#include "planner/input/layout/decode_places.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/stack_names.hpp"

namespace planner::lint {
namespace {

constexpr std::array<std::string_view, 5> kSections{"services", "networks", "volumes", "secrets", "configs"};

std::string_view base_name(std::string_view path) { return path.substr(path.rfind('/') + 1); }

/// Calls `look` with each line, without the blanks before it, until it returns true.
template <typename Look>
bool any_line(std::string_view text, Look look) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    if (look(text.substr(0, end))) return true;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return false;
}

/// Returns whether the line gives a value to one of these keys, wherever that is on the line.
bool assigns(std::string_view line, std::initializer_list<std::string_view> keys) {
  line = line.substr(0, line.find('#'));
  for (const std::string_view key : keys)
    for (std::size_t at = line.find(key); at != line.npos; at = line.find(key, at + 1)) {
      if (at > 0 && (text::is_ascii_alnum(line[at - 1]) || line[at - 1] == '_' || line[at - 1] == '-')) continue;
      const std::size_t next = line.find_first_not_of(" \t", at + key.size());
      if (next != line.npos && line[next] == '=') return true;
    }
  return false;
}

/// Other programs have `workers = 2` too, but as one setting among many, and seldom two tables deep, where a zone is.
/// In a spec most lines outside of its sections count nodes.
bool mostly_counts_nodes(std::string_view toml) {
  const std::vector<std::string_view> sections = layout::section_names();
  std::string_view header;
  int counts = 0, others = 0;
  any_line(toml, [&](std::string_view line) {
    line = line.substr(0, line.find('#'));
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    const bool opens = line.starts_with('[');
    if (opens) header = line.substr(0, line.find(']'));
    header.remove_prefix(std::min(header.find_first_not_of("[ "), header.size()));
    const std::string_view top = header.substr(0, header.find_first_of(". "));
    if (line.find('=') == line.npos || std::ranges::find(sections, top) != sections.end()) return false;
    const bool in_zone = opens || (!top.empty() && (line.find('{') != line.npos || header.find('.') != header.npos));
    const bool of_tool = top == "tool";  // pyproject.toml
    ++(in_zone && !of_tool && assigns(line, {"manager", "worker", "workers", "service", "services"}) ? counts : others);
    return false;
  });
  return counts > others;
}

/// The header of the spec, `managers = 3`, or zones with other nodes.
bool may_be_spec(std::string_view text) {
  const auto only_in_specs = [](std::string_view line) {
    if (line.starts_with("[cluster]")) return true;
    if (assigns(line, {"role"}) && (line.find("\"manager\"") != line.npos || line.find("'manager'") != line.npos))
      return true;
    return assigns(line, {"managers", "loadbalancer", "loadbalancers"});
  };
  return any_line(text, only_in_specs) || mostly_counts_nodes(text);
}

/// `docker node inspect` has both for every node.
bool may_be_dump(std::string_view text) {
  if (text.size() > text::kLargestInput) return true;  // nothing else of this size is read
  return text.find("\"Availability\"") != std::string_view::npos && text.find("\"Hostname\"") != std::string_view::npos;
}

bool may_hold_services(std::string_view text) {
  return any_line(text, [](std::string_view line) {
    const std::size_t begin = line.find_first_not_of("{\"'");
    if (begin == std::string_view::npos) return false;
    return std::ranges::any_of(kSections, [&](std::string_view key) { return line.substr(begin).starts_with(key); });
  });
}

bool is_container(const yaml::YamlField& service) {
  constexpr std::array<std::string_view, 17> keys{
      "image",  "build",   "deploy",  "extends",    "ports",   "environment", "volumes",     "networks", "command",
      "labels", "logging", "restart", "entrypoint", "secrets", "configs",     "healthcheck", "env_file"};
  return std::ranges::any_of(keys, [&](std::string_view key) { return service.value.find(key) != nullptr; });
}

bool has_name_for_docker(std::string_view path) { return stackfile::name_has_word(path, " compose stack swarm "); }

bool resembles_services(std::string_view key) {
  constexpr std::string_view kKey = "services";
  return key.size() <= kKey.size() + 1 && text::edit_distance(text::lower_case(key), kKey) <= 1;
}

bool is_misspelled_services(const yaml::YamlField& top) {
  const auto has_image = [](const yaml::YamlField& service) { return service.value.find("image") != nullptr; };
  return resembles_services(top.key) && std::ranges::any_of(top.value.entries, has_image);
}

/// Neither services of other programs (Symfony, GitLab CI) nor other settings.
std::string why_other(const stackfile::StackFile& file) {
  const yaml::YamlField* services = file.root.find("services");
  if (services != nullptr)
    return std::ranges::any_of(services->value.entries, is_container) ? "" : "its services are no containers";
  if (has_name_for_docker(file.file) && std::ranges::any_of(file.root.entries, is_misspelled_services)) return "";
  const auto known = [](const yaml::YamlField& entry) {
    return entry.key == "version" || entry.key == "name" || entry.key.starts_with("x-") ||
           std::ranges::find(kSections, entry.key) != kSections.end();
  };
  return !file.root.entries.empty() && std::ranges::all_of(file.root.entries, known) ? "" : "has no services";
}

/// Keys of `deploy` that docker compose ignores, or has a shorter word for.
std::string swarm_key(const yaml::YamlField& service) {
  const yaml::YamlField* deploy = service.value.find("deploy");
  if (deploy == nullptr) return {};
  for (const std::string_view key : {"placement", "endpoint_mode", "update_config", "rollback_config", "labels"})
    if (deploy->value.find(key) != nullptr) return fmt::format("deploy.{}", key);
  const yaml::YamlField* mode = deploy->value.find("mode");
  return mode != nullptr && mode->value.text != "replicated" ? "deploy.mode" : "";
}

std::string why_stack(const stackfile::StackFile& file) {
  for (const yaml::YamlField& service : stackfile::written_services(file))
    if (const std::string key = swarm_key(service); !key.empty())
      return fmt::format("services.{} has {}", text::shortened(service.key), key);
  for (const stackfile::StackObject& network : file.networks)
    if (network.driver == "overlay") return fmt::format("networks.{} is an overlay", text::shortened(network.key));
  for (const auto* objects : {&file.secrets, &file.configs})
    for (const stackfile::StackObject& object : *objects)
      if (object.external) return fmt::format("{} is an object of a Swarm", text::shortened(object.key));
  const std::string name = text::lower_case(base_name(file.file));
  for (const std::string_view word : {"stack", "swarm"})
    for (std::size_t at = name.find(word); at != name.npos; at = name.find(word, at + 1))
      if (at == 0 || !text::is_ascii_alnum(name[at - 1]))
        return fmt::format("its name has {}", word);  // not localstack
  if (name.find("compose") != name.npos) return {};
  for (const yaml::YamlField& service : stackfile::written_services(file))
    if (const yaml::YamlField* deploy = service.value.find("deploy"); deploy && deploy->value.find("replicas"))
      return fmt::format("services.{} has deploy.replicas, and its name is not that of a compose file",
                         text::shortened(service.key));
  return {};
}

/// Whether another program fills the line in first: {% if x %}, {{ name }}. Docker's own templates begin with a dot or
/// a function: {{.Node.Hostname}}, {{ env "A" }}.
bool is_template(std::string_view text) {
  text = text.substr(0, text.starts_with('#') ? 0 : text.find(" #"));
  if (text.find("{%") != std::string_view::npos) return true;
  for (std::size_t at = text.find("{{"); at != std::string_view::npos; at = text.find("{{", at + 2)) {
    const std::size_t begin = std::min(text.find_first_not_of("- ", at + 2), text.size());
    std::size_t end = begin;
    while (end < text.size() && (text::is_ascii_alnum(text[end]) || text[end] == '_')) ++end;
    if (const std::string_view word = text.substr(begin, end - begin); word == "end" || word == "else") continue;
    if (begin == at + 2 && !text.substr(0, at).ends_with(": ") && text.find("image:") == std::string_view::npos)
      continue;  // "{{upstreams}}" in a label or a command is for the container
    const std::size_t next = text.find_first_not_of(' ', end);
    if (end > begin && next != std::string_view::npos && (text[next] == '}' || text[next] == '|')) return true;
  }
  return false;
}

}  // namespace

bool has_template_syntax(std::string_view text) {
  return any_line(text, is_template) || text.find("{{ .Values.") != std::string_view::npos;
}

bool is_meant_for_docker(std::string_view name, std::string_view text) {
  bool in_services = false;
  const auto describes_container = [&](std::string_view line) {
    if (!line.empty() && (text::is_ascii_alnum(line.front()) || line.front() == '.'))
      in_services = line.starts_with("services");
    return in_services && (line.find("image:") != line.npos || line.find("deploy:") != line.npos ||
                           line.find("build:") != line.npos);
  };
  // With a mistake in the indentation, a service seems to end the list.
  const auto has_line = [&](std::string_view start) {
    return any_line(text, [&](std::string_view line) { return line.starts_with(start); });
  };
  if (has_line("services:") && has_line("    image:") && text.find("script:") == text.npos) return true;
  return has_name_for_docker(name) || any_line(text, describes_container);
}

bool has_table_of_spec(std::string_view text) {
  return may_be_spec(text) || any_line(text, [](std::string_view line) {
           return line.starts_with("[stack") || line.starts_with("[goals]");
         });
}

Recognized recognize_text(std::string_view name, std::string_view text) {
  if (name.ends_with(".toml"))
    return base_name(name) == "cluster.toml" || may_be_spec(text) ? Recognized{FoundKind::spec}
                                                                  : Recognized{FoundKind::other, "has no managers"};
  if (name.ends_with(".json"))
    return may_be_dump(text) || intake::is_docker_text(text) ? Recognized{FoundKind::dump}
                                                             : Recognized{FoundKind::other, "has no nodes of a Swarm"};
  if (name.ends_with(".txt"))
    return live::is_part_without_nodes(text) ? Recognized{FoundKind::other, "has no nodes of a Swarm"}
                                             : Recognized{FoundKind::dump};
  const auto has_typo = [](std::string_view line) { return resembles_services(line.substr(0, line.find(':'))); };
  const bool names_image = text.find("image:") != std::string_view::npos;
  if (!may_hold_services(text) && !(has_name_for_docker(name) && names_image && any_line(text, has_typo)))
    return {FoundKind::other, "has no services"};
  if (has_template_syntax(text)) return {FoundKind::other, "is a template of another program"};
  return {FoundKind::stack};
}

bool may_be_part_of_dump(std::string_view name, std::string_view text) {
  const auto has = [&](std::string_view key) { return text.find(key) != std::string_view::npos; };
  if (!name.ends_with(".json")) return name.ends_with(".txt");
  if (recognize_text(name, text).kind == FoundKind::dump) return true;
  const bool has_ids = has("\"ID\"") || has("\"Id\"");  // which a request to the API lacks
  return has_ids && (has("\"TaskTemplate\"") || has("\"ServiceID\"") || has("\"IPAM\"")) &&
         live::is_part_without_nodes(text);
}

bool begins_like_input(std::string_view name, std::string_view start) {
  if (recognize_text(name, start).kind != FoundKind::other) return true;
  // A dump may begin with its services or tasks.
  return name.ends_with(".json") && start.find("\"ID\"") != start.npos && start.find("\"Spec\"") != start.npos;
}

std::string_view spec_of(std::string_view path, std::span<const std::string> specs) {
  if (specs.size() == 1) return specs.front();
  std::string_view nearest;
  std::size_t deepest = 0;
  for (const std::string_view spec : specs) {
    if (spec == path) return spec;
    const std::string_view folder = spec.substr(0, spec.rfind('/') + 1);
    const std::size_t depth = folder.size() + 1;
    if (!path.starts_with(folder) || depth < deepest) continue;
    nearest = depth > deepest ? spec : "";
    deepest = depth;
  }
  return nearest;
}

Recognized recognize_services(const stackfile::StackFile& file) {
  if (std::ranges::any_of(file.root.entries, [](const auto& top) { return intake::has_pasted_indentation(top.key); }))
    return {FoundKind::stack, "its keys are indented with characters that only look like spaces"};
  if (std::string why = why_other(file); !why.empty()) return {FoundKind::other, std::move(why)};
  if (std::string why = why_stack(file); !why.empty()) return {FoundKind::stack, std::move(why)};
  return {FoundKind::compose, "nothing in it is for a Swarm alone"};
}

std::string override_of(std::string_view name, std::span<const std::string> files) {
  for (const std::string_view own : {"compose", "docker-compose"})
    for (const std::string_view ending : {".yml", ".yaml"}) {
      if (base_name(name) != fmt::format("{}{}", own, ending)) continue;
      const std::string folder(name.substr(0, name.size() - base_name(name).size()));
      for (const std::string_view other : {".yml", ".yaml"})
        if (std::string more = fmt::format("{}{}.override{}", folder, own, other);
            std::ranges::find(files, more) != files.end())
          return more;
    }
  return {};
}

bool adds_to(const stackfile::StackFile& more, const stackfile::StackFile& base) {
  const auto has_image = [](const model::Service& service) { return service.image.is_given(); };
  if (!std::ranges::all_of(base.services, has_image) || std::ranges::all_of(more.services, has_image)) return false;
  return std::ranges::all_of(more.services, [&](const model::Service& service) {
    return service.image.is_given() || std::ranges::count(base.services, service.name, &model::Service::name) > 0;
  });
}

}  // namespace planner::lint
