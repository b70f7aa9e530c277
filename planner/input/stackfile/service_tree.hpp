#pragma once
// Parts of a service that are the same in stack and compose files.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::stackfile {

/// Returns true for the value of an entry of `environment` that was written as a name alone.
bool is_bare(const model::Text& value);

/// A text as a stack file has to say it. Like all values in this file, it keeps its open text.
yaml::YamlValue text_value(const model::Text& text);

/// A list of texts, as a stack file has to say them.
yaml::YamlValue texts(const std::vector<model::Text>& texts);

/// Each appends the value unless it is missing or empty. A value with a variable is written as it was read.
void add_value(yaml::YamlValue& map, std::string_view key, const model::Text& text);
void add_value(yaml::YamlValue& map, std::string_view key, const model::Value<int>& number);
void add_value(yaml::YamlValue& map, std::string_view key, const model::Count& number);
void add_size(yaml::YamlValue& map, std::string_view key, const model::Count& bytes);
void add_cpus(yaml::YamlValue& map, std::string_view key, const model::Value<double>& cpus);

/// Adds the keys for which Service has no field, and then the entries of lists that only the deploy completes: names
/// in `environment` without a value, and ports, mounts, secrets and configs with a variable in place of a number.
void finish_service(yaml::YamlValue& map, const model::Service& service);

/// Writes numbers as docker reads them, because other readers disagree on 012 and 1_000.
yaml::YamlValue as_docker_reads(yaml::YamlValue value);

/// Merges `over` into `base`: merges maps, appends lists, and replaces scalars.
void join(yaml::YamlValue& base, yaml::YamlValue over);

yaml::YamlValue label_map(const std::vector<model::Pair>& labels);

/// Writes labels and sysctls as a list if one of their names has a dollar: docker replaces variables there and not in
/// the keys of a map.
void list_variable_names(yaml::YamlValue& map);

/// Adds image, entrypoint, command, environment, healthcheck and stop_grace_period.
void add_process(yaml::YamlValue& map, const model::Service& service);

/// Each leaves out the entries that finish_service adds.
void add_ports(yaml::YamlValue& map, const model::Service& service);
void add_mounts(yaml::YamlValue& map, const model::Service& service);
void add_grants(yaml::YamlValue& map, std::string_view key, const std::vector<model::FileGrant>& grants);

void add_networks(yaml::YamlValue& map, const model::Service& service);

/// Returns the value of Compose's `restart` that is closest to a policy of Swarm.
std::string compose_restart_of(const std::optional<model::RestartPolicy>& given);

/// The whole service as Docker Compose reads it on one host.
yaml::YamlValue container_tree(const model::Service& service);

/// "512M", "3K" or "1000B"; docker's units are powers of 1024.
std::string size_text(std::int64_t bytes);

/// Prints at most nine decimal places, the most that docker accepts.
std::string cpus_text(double cpus);

/// Returns the comment above a placeholder service.
std::vector<std::string> placeholder_lines(const model::Service& service);

}  // namespace planner::stackfile
