#include "planner/output/emit/stacks_step.hpp"

#include <set>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/scripts/deploy_script.hpp"

namespace planner::emit {

Markdown deploy_script_step(const report::Report& report, int number, const Shell& variables) {
  if (std::ranges::count(report.left_out, scripts::kDeployScript) > 0) return "";
  std::set<std::string> env_files;
  for (const model::StackSource& stack : report.facts.cluster.stacks)
    if (stack.input && (stack.as_written || stack.variables_at_deploy))
      for (const model::EnvSource& file : stack.input->env_files) env_files.insert(text::visible_text(file.path));
  const Markdown sources = env_files.empty() ? Markdown()
                                             : Markdown(" It takes variables from your shell, or else from {}.",
                                                        text::enumerate({env_files.begin(), env_files.end()}));
  return Markdown(
      "{}. Deploy the {}:\n\n{}\n   The script first checks that nothing is missing, then deploys, and waits until "
      "every "
      "service runs. If you deploy by hand, run it with `--check` before and with `--wait` after.{}\n",
      number, report.facts.cluster.stacks.size() > 1 ? "stacks" : "stack",
      markdown_commands(variables + "./deploy.sh\n", 1), sources);
}

Markdown running_swarm_section(const report::Report& report) {
  const bool has_script = std::ranges::count(report.left_out, scripts::kDeployScript) == 0;
  const Shell spec = Shell::of(deployment::spec_name(report.facts));
  return Markdown(
      "## If the Swarm already runs\n\n"
      "Point `docker` at a manager, and run `swarmplan` in the folder of the spec.\n\n"
      "- Create any new machines first. If you add or remove machines, or change their roles or availability, follow "
      "the steps that {} prints. "
      "Destroy a machine only "
      "after it has left the Swarm. Terraform destroys it as soon as you apply the new variables.\n"
      "- Run `./labels.sh`, also after a node has joined. It refuses to move a service away from its data.\n"
      "- {}\n"
      "- {} lists what still differs, such as old labels.\n\n",
      markdown_code(Shell("swarmplan migrate --live {}", spec).text()),
      has_script ? Markdown("Run `./deploy.sh`. It refuses a deploy that loses the data of a pinned service. To remove "
                            "old services, add `--prune`.")
                 : Markdown("Deploy as above."),
      markdown_code(Shell("swarmplan drift {} --live", spec).text()));
}

Markdown stacks_step(const report::Report& report, int number) {
  if (Markdown step = deploy_script_step(report, number, ""); !step.empty()) return step;
  const rules::Facts& facts = report.facts;
  const Shell login = deployment::login_option(facts.stack).empty() ? Shell() : Shell(" --with-registry-auth");
  Shell commands;
  Markdown notes;
  for (const model::StackSource& stack : deployment::stacks_in_order(facts.cluster)) {
    Shell files = stack.as_written ? Shell() : Shell(" -c -");
    for (const std::size_t file : stack.files)
      if (stack.as_written) files += Shell(" -c {}", facts.cluster.compose[file].name);
    commands += Shell("(cd {} && docker stack deploy{}{} {})", facts.spec_from_plan, login, files, stack.name);
    commands += stack.as_written ? Shell("\n") : Shell(" < {}\n", deployment::planned_file_of(stack));
    if (stack.variables_at_deploy && !stack.as_written)
      notes += Markdown(
          "   **{} may get empty values this way,** because only the plan's `deploy.sh` computes all of its variables. "
          "Move your own `deploy.sh` away, and plan again.\n\n",
          stack.name);
    for (const model::ComposeFile& file : stack.env_files)
      notes += Markdown("   For {} alone, export the variables of {}, whose path begins at the spec.\n\n", stack.name,
                        file.name);
  }
  return Markdown("{}. Deploy the stacks, in this order:\n\n{}{}", number, notes, markdown_commands(commands, 1));
}

}  // namespace planner::emit
