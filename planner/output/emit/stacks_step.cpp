#include "planner/output/emit/stacks_step.hpp"

#include <set>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/languages/markdown_text.hpp"

namespace planner::emit {

Markdown stacks_step(const report::Report& report, int number, const Shell& variables) {
  std::set<std::string> env_files;
  for (const model::StackSource& stack : report.facts.cluster.stacks)
    if (stack.input)
      for (const model::EnvSource& file : stack.input->env_files) env_files.insert(text::visible_text(file.path));
  const Markdown sources = env_files.empty() ? Markdown()
                                             : Markdown(" It takes variables from your shell, or else from {}.",
                                                        text::enumerate({env_files.begin(), env_files.end()}));
  return Markdown(
      "{}. Deploy the {}:\n\n{}\n   This runs `swarmplan deploy`, which reads the spec, checks that nothing is "
      "missing, "
      "deploys, and waits until every service runs.{}{}\n",
      number, report.facts.cluster.stacks.size() > 1 ? "stacks" : "stack",
      markdown_commands(variables + "./deploy.sh\n", 1), sources,
      report.facts.cluster.swarm_id.empty()
          ? Markdown(
                " The first deploy prints a line with `swarm_id`. Add it to the spec, because later changes need it.")
          : Markdown());
}

Markdown running_swarm_section(const report::Report& report) {
  const Shell spec = Shell::of(deployment::spec_name(report.facts));
  return Markdown(
      "## If the Swarm already runs\n\n"
      "Point `docker` at a manager, and run `swarmplan` in the folder of the spec.\n\n"
      "- Create any new machines first. If you add or remove machines, or change their roles or availability, run {}. "
      "Destroy a machine only "
      "after it has left the Swarm. Terraform destroys it as soon as you apply the new variables.\n"
      "- Run `./labels.sh`, also after a node has joined. It refuses to move a service away from its data.\n"
      "- Run {}. It refuses a deploy that leaves the data of a service behind, and it changes a running service only "
      "if "
      "the spec has the `swarm_id` of this Swarm. To remove old services, add `--prune`.\n"
      "- {} lists what still differs.\n\n",
      markdown_code(Shell("swarmplan migrate {} --apply", spec).text()),
      markdown_code(Shell("swarmplan deploy {}", spec).text()),
      markdown_code(Shell("swarmplan drift {} --live", spec).text()));
}

}  // namespace planner::emit
