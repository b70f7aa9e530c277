// The keys of a service that are the spec's own. Those of Compose are in short_names.hpp.
#include "planner/input/layout/field.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/records.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {
namespace {

const Field kServiceFields[] = {
    field<&ServiceSpec::on>("on", Shape::text_or_texts, "Role, or roles, of the nodes that may run it.",
                            {.fallback = "`on` under [stack]", .choices = kRoles}),
    field<&ServiceSpec::regions>("regions", Shape::text_or_texts, "Regions, or groups of regions, in which it may run.",
                                 {.fallback = "all", .also = "region"}),
    field<&ServiceSpec::zones>("zones", Shape::text_or_texts, "Zones in which it may run.",
                               {.fallback = "all", .also = "zone"}),
    field<&ServiceSpec::per_zone>("per_zone", Shape::integer, "Number of tasks in each zone.", {.min = 1, .max = 1e6}),
    field<&ServiceSpec::global>("global", Shape::boolean, "One task on every node that has a role of `on`."),
    field<&ServiceSpec::spread>("spread", Shape::text_or_texts,
                                "Node label keys; tasks are spread evenly over the values. Outermost key first.",
                                {.fallback = "[\"zone\"]", .grammar = &kNotEmpty}),
    field<&ServiceSpec::strict_zone>("strict_zone", Shape::boolean,
                                     "Ties replicas to zones: creates one Swarm service for each zone.",
                                     {.fallback = "false"}),
    field<&ServiceSpec::edge>("edge", Shape::boolean, "Also runs at every edge. It must hold no data.",
                              {.fallback = "false"}),
    field<&ServiceSpec::arch>("arch", Shape::text_or_texts, "Architectures that the image supports.",
                              {.fallback = "any", .grammar = &kArchitecture}),
    field<&ServiceSpec::data>("data", Shape::text,
                              "Which nodes reach the data that a task writes; disposable: it may be lost. It becomes "
                              "the label swarmplan.data.",
                              {.fallback = "what the mounts show", .choices = model::kDataValues}),
    field<&ServiceSpec::uses>("uses", Shape::text_or_texts,
                              "The services and quorums without which it cannot work, and \"database\" or "
                              "\"storage\". It becomes the label swarmplan.uses.",
                              {.fallback = "what its settings name", .grammar = &kNotEmpty}),
    field<&ServiceSpec::optional>("optional", Shape::boolean,
                                  "The application works without it. It becomes the label swarmplan.optional.",
                                  {.fallback = "true for unused monitoring and admin services"}),
};

}  // namespace

const Record kServiceRecord{
    "service",
    "A service of Compose, written in TOML. It takes every key of Compose, such as `image`, `ports` or `environment`, "
    "and merges over the Compose files like an override file. The keys of `deploy`, and of its `placement` and "
    "`resources`, may stand directly in the service. Two keys for one setting are an error, such as two of `replicas`, "
    "`per_zone` and `global`. These keys are the spec's own:",
    R"([services.web]
image = "nginx:1.27"
replicas = 3
ports = ["80:80"]
environment = { TZ = "UTC" })",
    kServiceFields};

}  // namespace planner::layout
