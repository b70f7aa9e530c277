// Source: github.com/docker/cli cli/compose/convert.
#include "planner/input/live/known_settings.hpp"

#include "planner/input/live/spec_json.hpp"

namespace planner::live {
namespace {

constexpr SettingPart kSecretParts[] = {{"source", "SecretName"},
                                        {"target", "File/Name"},
                                        {"uid", "File/UID"},
                                        {"gid", "File/GID"},
                                        {"mode", "File/Mode", Form::number},
                                        {"", "SecretID", Form::elsewhere}};

constexpr SettingPart kConfigParts[] = {{"source", "ConfigName"},
                                        {"target", "File/Name"},
                                        {"uid", "File/UID"},
                                        {"gid", "File/GID"},
                                        {"mode", "File/Mode", Form::number},
                                        {"", "ConfigID", Form::elsewhere}};

constexpr SettingPart kMountParts[] = {{"type", "Type"},
                                       {"source", "Source"},
                                       {"target", "Target"},
                                       {"read_only", "ReadOnly", Form::flag},
                                       {"bind.propagation", "BindOptions/Propagation"},
                                       {"volume.nocopy", "VolumeOptions/NoCopy", Form::flag},
                                       {"volume.subpath", "VolumeOptions/Subpath"},
                                       {"tmpfs.size", "TmpfsOptions/SizeBytes", Form::count},
                                       {"", "VolumeOptions/Labels", Form::elsewhere},
                                       {"", "VolumeOptions/DriverConfig", Form::elsewhere}};

constexpr SettingPart kCheckParts[] = {{"test", "Test", Form::texts},
                                       {"interval", "Interval", Form::duration},
                                       {"timeout", "Timeout", Form::duration},
                                       {"start_period", "StartPeriod", Form::duration},
                                       {"start_interval", "StartInterval", Form::duration},
                                       {"retries", "Retries", Form::count}};

constexpr SettingPart kAccountParts[] = {{"file", "File"}, {"registry", "Registry"}};

constexpr SettingPart kLoggingParts[] = {{"driver", "Name"}, {"options", "Options", Form::options}};

// A stack file has the name of the network as a key, in place of `id`.
constexpr SettingPart kNetworkParts[] = {
    {"id", "Target"}, {"aliases", "Aliases", Form::texts}, {"driver_opts", "DriverOpts", Form::options}};

constexpr SettingPart kPortParts[] = {{"target", "TargetPort", Form::count},
                                      {"published", "PublishedPort", Form::count},
                                      {"protocol", "Protocol"},
                                      {"mode", "PublishMode"}};

constexpr SettingPart kResourceParts[] = {{"cpus", "NanoCPUs", Form::cpus},
                                          {"memory", "MemoryBytes", Form::size},
                                          {"pids", "Pids", Form::count},
                                          {"generic_resources", "GenericResources", Form::generic_resources}};

constexpr SettingPart kRestartParts[] = {{"condition", "Condition"},
                                         {"delay", "Delay", Form::duration},
                                         {"max_attempts", "MaxAttempts", Form::count},
                                         {"window", "Window", Form::duration}};

constexpr SettingPart kPreferenceParts[] = {{"spread", "Spread/SpreadDescriptor"}};

constexpr SettingPart kUpdateParts[] = {{"parallelism", "Parallelism", Form::number},
                                        {"delay", "Delay", Form::duration},
                                        {"failure_action", "FailureAction"},
                                        {"monitor", "Monitor", Form::duration},
                                        {"max_failure_ratio", "MaxFailureRatio", Form::count},
                                        {"order", "Order"}};

constexpr KnownSetting kKnownSettings[] = {
    {"image", kImagePath},
    {"image", kPlatformsPath, Form::elsewhere},
    {"deploy.mode", "Kind", Form::elsewhere},
    {"deploy.replicas", "Mode", Form::mode},
    {"environment", "TaskTemplate/ContainerSpec/Env", Form::texts, {}, true},
    {"secrets", "TaskTemplate/ContainerSpec/Secrets", Form::parts, kSecretParts, true},
    {"configs", "TaskTemplate/ContainerSpec/Configs", Form::parts, kConfigParts, true},
    {"volumes", kMountsPath, Form::parts, kMountParts},
    {"entrypoint", "TaskTemplate/ContainerSpec/Command", Form::texts},
    {"command", "TaskTemplate/ContainerSpec/Args", Form::texts},
    {"hostname", "TaskTemplate/ContainerSpec/Hostname"},
    {"extra_hosts", "TaskTemplate/ContainerSpec/Hosts", Form::hosts},
    {"dns", "TaskTemplate/ContainerSpec/DNSConfig/Nameservers", Form::texts},
    {"dns_search", "TaskTemplate/ContainerSpec/DNSConfig/Search", Form::texts},
    {"healthcheck", "TaskTemplate/ContainerSpec/Healthcheck", Form::parts, kCheckParts},
    {"labels", "TaskTemplate/ContainerSpec/Labels", Form::pairs},
    {"working_dir", "TaskTemplate/ContainerSpec/Dir"},
    {"user", "TaskTemplate/ContainerSpec/User"},
    {"stop_grace_period", "TaskTemplate/ContainerSpec/StopGracePeriod", Form::duration},
    {"stop_signal", "TaskTemplate/ContainerSpec/StopSignal"},
    {"tty", "TaskTemplate/ContainerSpec/TTY", Form::flag},
    {"stdin_open", "TaskTemplate/ContainerSpec/OpenStdin", Form::flag},
    {"read_only", "TaskTemplate/ContainerSpec/ReadOnly", Form::flag},
    {"credential_spec", "TaskTemplate/ContainerSpec/Privileges/CredentialSpec", Form::parts, kAccountParts},
    {"isolation", "TaskTemplate/ContainerSpec/Isolation"},
    {"init", "TaskTemplate/ContainerSpec/Init", Form::flag},
    {"sysctls", "TaskTemplate/ContainerSpec/Sysctls", Form::pairs},
    {"cap_add", "TaskTemplate/ContainerSpec/CapabilityAdd", Form::texts},
    {"cap_drop", "TaskTemplate/ContainerSpec/CapabilityDrop", Form::texts},
    {"ulimits", "TaskTemplate/ContainerSpec/Ulimits", Form::ulimits},
    {"oom_score_adj", "TaskTemplate/ContainerSpec/OomScoreAdj", Form::count},
    {"logging", "TaskTemplate/LogDriver", Form::parts, kLoggingParts},
    {"networks", "TaskTemplate/Networks", Form::parts, kNetworkParts},
    {"ports", "EndpointSpec/Ports", Form::parts, kPortParts},
    {"deploy.endpoint_mode", "EndpointSpec/Mode"},
    {"deploy.resources.limits", "TaskTemplate/Resources/Limits", Form::parts, kResourceParts},
    {"deploy.resources.reservations", "TaskTemplate/Resources/Reservations", Form::parts, kResourceParts},
    {"deploy.restart_policy", "TaskTemplate/RestartPolicy", Form::parts, kRestartParts},
    {"deploy.placement.constraints", "TaskTemplate/Placement/Constraints", Form::texts},
    {"deploy.placement.preferences", "TaskTemplate/Placement/Preferences", Form::parts, kPreferenceParts},
    {"deploy.placement.max_replicas_per_node", "TaskTemplate/Placement/MaxReplicas", Form::count},
    {"deploy.update_config", "UpdateConfig", Form::parts, kUpdateParts},
    {"deploy.rollback_config", "RollbackConfig", Form::parts, kUpdateParts},
    {"deploy.labels", "Labels", Form::pairs}};

}  // namespace

std::span<const KnownSetting> known_settings() { return kKnownSettings; }

}  // namespace planner::live
