#pragma once
// The steps that convert the tree of a compose file to services, in order, and the parts that they share.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/template.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/yaml/yaml_value.hpp"
#include "planner/input/compose/conversion.hpp"

namespace planner::compose {

/// Reads a file of Conversion::source, and returns its documents as they are written. `named_at` is the position that
/// names the file. A file that is deployed as written has one document. Returns nullopt after reporting an error.
std::optional<std::vector<yaml::YamlValue>> read_documents(Conversion& conversion, int file,
                                                           const text::SourceRange& named_at);

/// Runs the steps for each document. Returns false if it is too large.
bool convert_to_long_form(Conversion& conversion, yaml::YamlValue& root);

/// Reads the files of a stack into one tree, as `docker compose config` prints it. Returns nullopt after reporting an
/// error.
std::optional<yaml::YamlValue> read_project(Conversion& conversion, const model::Cluster& cluster,
                                            const model::StackSource& stack);

/// Merges the tables of the spec into `root` like an override file. Returns false after an error.
bool merge_spec(Conversion& conversion, yaml::YamlValue& root, const model::Cluster& cluster,
                const model::StackSource& stack);

/// For each document: remove x-… keys, convert short forms to long ones, give variables their values, and convert
/// values to the types that deploy accepts. `interpolate_as_deploy` is for a file that is deployed as written.
void drop_extensions(Conversion& conversion, yaml::YamlValue& root);
void leave_out_extension(Conversion& conversion, const yaml::YamlField& entry, const std::string& path);
void lengthen_pairs(Conversion& conversion, yaml::YamlValue& root);
void interpolate(Conversion& conversion, yaml::YamlValue& root);
void interpolate_as_deploy(Conversion& conversion, yaml::YamlValue& root);
void lengthen(Conversion& conversion, yaml::YamlValue& root);
void settle_types(Conversion& conversion, yaml::YamlValue& root);

/// Merges `over` into `base` as docker compose does; values of `over` win. `conversion` learns of the variables whose
/// values decide the merge, and may be null.
void merge_compose(yaml::YamlValue& base, yaml::YamlValue over, Conversion* conversion = nullptr);
/// Does the same for two definitions of the service `name`.
void merge_service(Conversion& conversion, const std::string& name, yaml::YamlValue& base, yaml::YamlValue over);
/// Removes the keys that `over` resets or overrides, and merges nothing.
void remove_replaced(yaml::YamlValue& base, const yaml::YamlValue& over);
/// Returns true if a later value of the key takes the place of an earlier one, even if it is a list or null.
bool is_replaced_whole(const docker::ComposeKey& key);

/// Reads the files of a stack into one tree, as `docker stack config` prints it. Returns nullopt after reporting an
/// error.
std::optional<yaml::YamlValue> read_as_written(Conversion& conversion, const model::Cluster& cluster,
                                               const model::StackSource& stack);

/// Runs all steps for one stack, whose tables in the spec are `cluster.services`. The result means nothing if the
/// conversion has errors afterwards.
model::StackContent convert_stack(Conversion& conversion, const model::Cluster& cluster,
                                  const model::StackSource& stack);

/// Makes one stack of several, in which services and objects have the names that they get in the Swarm. `contents` has
/// an entry for each of `stacks`, which get StackSource::networks_from.
model::StackContent join_stacks(std::span<model::StackSource> stacks, std::vector<model::StackContent> contents);

/// Reports names that services use but no file defines, because deploy refuses them.
void check_defined(Conversion& conversion, const yaml::YamlValue& root);

/// For the merged files: convert env_file to environment, and convert or remove the keys that deploy ignores.
void read_env_files(Conversion& conversion, yaml::YamlValue& root);
void read_label_files(Conversion& conversion, yaml::YamlValue& root);
model::DotEnv find_dot_env(Conversion& conversion, const yaml::YamlValue& root);
void rewrite_services(Conversion& conversion, yaml::YamlValue& root);
void take_inline_objects(Conversion& conversion, yaml::YamlValue& root);

/// Returns true for a network, volume, secret or config that must exist already, in the old form or in the new one.
bool is_external(const yaml::YamlValue& object);
void drop_ignored_keys(Conversion& conversion, yaml::YamlValue& root);
void rewrite_objects(Conversion& conversion, yaml::YamlValue& root, model::ComposeObjects& objects);

/// Ends the name of a secret or config with the digest of its content, and returns the name. The open text of a
/// secret's name stays as the user wrote it, because a digest lets a reader test guesses of a password.
yaml::YamlValue& add_digest_to_name(Conversion& conversion, yaml::YamlField& object, std::string_view kind,
                                    const std::string& digest, const yaml::YamlValue& at);

/// Replaces the bind mounts of `paths` with configs. It runs before rewrite_objects, which names them.
void mount_as_configs(Conversion& conversion, yaml::YamlValue& root, std::span<const model::ComposeFile> paths);

/// Turns each config whose file has a password into a secret at the same path.
void protect_configs_with_passwords(Conversion& conversion, yaml::YamlValue& root);

/// For each service, before stackfile::read_service reads it.
void check_service(Conversion& conversion, yaml::YamlField& service);

/// Has Service::local_ports by the name of the service.
using LocalPorts = std::map<std::string, std::vector<model::Text>>;

struct AnalysedProject {
  yaml::YamlValue root;
  LocalPorts local_ports;
};

/// In a decentralized plan these take the place of the steps that convert keys for Swarm. `as_analysed` returns the
/// services that run, in the form that stackfile::read_service needs. `finish_for_hosts` runs after the analysis.
void settle_for_hosts(Conversion& conversion, yaml::YamlValue& root, const model::Cluster& cluster);
void check_clashes_on_host(Conversion& conversion, const yaml::YamlValue& services);
void move_host_files(Conversion& conversion, yaml::YamlValue& root);
AnalysedProject as_analysed(Conversion& conversion, yaml::YamlValue root);
void finish_for_hosts(yaml::YamlValue& root, const model::Cluster& cluster, std::span<const model::Service> services);

// Variables.

/// Compose sets this variable to the name of the project.
inline constexpr std::string_view kProjectVariable = "COMPOSE_PROJECT_NAME";

/// Sets the variables of the conversion: those of the stack's env files, and of the command line, which win. The shell
/// that deploys may set further ones, unless the command line gives both the stack and all of its values. Returns the
/// env files.
std::vector<model::EnvSource> resolve_variables(Conversion& conversion, const model::StackSource& stack);

/// Returns the variables of an included project: those of `outer`, and the others of its env files.
Scope scope_of_included(Conversion& conversion, const Scope& outer, std::span<const model::ComposeFile> env_files);

/// Runs the step `interpolate` on one text.
void interpolate_text(Conversion& conversion, yaml::YamlValue& value, const std::string& path);

/// Sets the text of `value` to what the verdict takes for these parts. Their variables have no values.
void set_unknown(Conversion& conversion, yaml::YamlValue& value, const docker::Template& parts,
                 const std::string& path);

/// These set `value` to a text without variables, or to one in the grammar of deploy, and report what that loses.
void set_evaluated(Conversion& conversion, yaml::YamlValue& value, const docker::Evaluated& evaluated,
                   const std::string& path);
void set_for_deploy(Conversion& conversion, yaml::YamlValue& value, const docker::Template& parts,
                    const std::string& path);
inline constexpr const char* kFormsOfDeploy =
    "write ${NAME}, ${NAME:-default} or ${NAME:?message}, and $$ for a dollar";

/// Returns the text of a scalar with all its variables, also those that have values.
docker::Template open_parts(const yaml::YamlValue& value);

/// Gives `value` an open text with these parts. What its present one says of its entry stays.
void set_open_parts(const Conversion& conversion, yaml::YamlValue& value, docker::Template parts);

/// Gives each name under `environment` that has no value the value of that variable, if it is known.
void fill_bare_names(Conversion& conversion, yaml::YamlValue& root);

/// Returns true if the stack takes another form for another value of the setting, such as "services.db.volumes".
bool decides_conversion(const Conversion& conversion, std::string_view path);

/// Notes that the written stack depends on the present values of these variables, which are part of `setting`.
void fix_variables(Conversion& conversion, const yaml::YamlValue& setting, const model::VariableNames& names,
                   const std::string& path);

/// Does that for all variables of `value`, whose present text then enters the written stack.
void fix_value(Conversion& conversion, yaml::YamlValue& value, const std::string& path);

/// Keeps those of the fixed variables whose settings no later file, step or table of the spec has replaced.
void keep_fixed_variables(Conversion& conversion, const model::ComposeTree& tree);

/// Adds what only the spec can say of a service, such as its roles. `spec` is its table, or has the defaults.
model::Service with_own_keys(model::Service service, const model::Service& spec);

// Converts short forms to mappings.

/// "8080:80/udp", ranges, numbers → target, published, protocol, mode. Reports ports that Swarm cannot publish.
void lengthen_ports(Conversion& conversion, yaml::YamlValue& service, const std::string& path);

/// Records each port of the merged files that Compose opens to fewer clients than Swarm does. It needs the networks as
/// they are written.
void note_opened_ports(Conversion& conversion, const yaml::YamlValue& root);

/// "data:/var/lib/data:ro" → type, source, target … Keeps an entry whose type depends on a variable.
void lengthen_volumes(Conversion& conversion, yaml::YamlValue& service, const std::string& path);

/// Makes the networks attachable on which Appwrite's orchestrator starts its containers.
void open_networks_of_orchestrator(Conversion& conversion, yaml::YamlValue& root);

/// Converts container_name, links and network_mode.
void rewrite_connections(Conversion& conversion, yaml::YamlValue& root);

/// Appends to a list of the service and creates it if necessary.
void add_to_list(yaml::YamlValue& service, std::string_view key, yaml::YamlValue item);

// The profiles that COMPOSE_PROFILES switches on, as docker compose reads it.

struct Profiles {
  std::vector<std::string> names{};  // * for all
  bool given = false;                // by --env-file or --interpolate; otherwise only `file` has them
  std::string file{};                // the .env file next to the compose files
};

Profiles find_profiles(Conversion& conversion);

bool is_chosen(const Profiles& profiles, std::string_view profile);

/// True for a global service, and for one with a constraint on managers, a node or a label. Such services do not get
/// the constraint on workers that others get. `service` is in the long form. The `where` of `spec` does not count.
bool places_itself(const yaml::YamlValue& service, const model::Service& spec);

}  // namespace planner::compose
