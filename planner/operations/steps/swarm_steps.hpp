#pragma once
// Plans the steps, such as draining or promoting a node, that change a running Swarm safely, for the commands `migrate`
// and `maintain`. Their inputs are layouts. A layout is a spec (a TOML file that describes a Swarm) or a dump (saved
// output of Docker about a running Swarm). A NamedText has the name and the content of such a file. `inputs` supplies
// the user's stack files and variables, and reads the files that a layout refers to.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/compare_swarm.hpp"
#include "planner/operations/changes/maintenance_formats.hpp"

namespace planner::pipeline {

/// StepsWanted says how to print the steps.
struct StepsWanted {
  /// The format is "text" or "json".
  std::string format = "text";
  /// The text offers this command line, which carries out the steps.
  std::string command = {};
  /// Text is wrapped to this width.
  int columns = text::kPageWidth;
};

struct StepsAnswer {
  /// `findings` lists the errors that prevented planning. If there are any, `content` is empty.
  std::vector<text::Finding> findings;
  /// `content` holds the steps in the requested format.
  std::string content = {};
  /// If false, planning failed, or the steps of `migrate` stop short of the target layout.
  bool complete = false;
};

/// Plans the steps that turn the layout `from` into the layout `to`.
StepsAnswer migrate(const NamedText& from, const NamedText& to, const StepsWanted& wanted,
                    const model::InputFiles& inputs = {});

/// Plans an upgrade of all nodes to the Docker Engine version `engine`, or a reboot of all nodes if `engine` is empty.
/// With `spec`, the layout must be a dump, which gets the declarations of that spec.
StepsAnswer maintain(const NamedText& layout, const std::optional<NamedText>& spec, const std::string& engine,
                     const StepsWanted& wanted, const model::InputFiles& inputs = {});

/// Plans the same for a layout that is open already. The result refers to `layout`, which refers to `opened`. `spec` is
/// that of a running Swarm, or null.
changes::PlannedMaintenance plan_maintenance(const Opened& opened, const migration::Side& layout,
                                             const migration::Side* spec, const std::string& engine,
                                             const model::InputFiles& inputs);

/// Returns an error if the layouts give one name to different machines, or two names to one machine.
std::vector<text::Finding> refuse_other_machines(const migration::Side& from, const migration::Side& to);

/// An env file of the stacks may make a service a member of a quorum, but the labels of the nodes can do without it.
enum class EnvFiles : bool { required, optional };

/// Returns the errors that rule out any steps for a layout, such as a lost quorum, or an empty list. `opened` is the
/// result of parsing the layout `file`: a model of the Swarm, or errors. `start` is true if the layout is the current
/// Swarm, and false if it is the target.
std::vector<text::Finding> refuse_steps(const Opened& opened, std::string_view file, bool start,
                                        EnvFiles env_files = EnvFiles::required);

}  // namespace planner::pipeline
