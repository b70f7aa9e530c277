// Collects the results and texts of the page after each failure, for page_under_node.py. This file runs after the
// page's script.
/* global hostsOf, judgeFailure, rowsOf, headlineOf, warningsOf, boxOf */
/* exported judgeCases */

/** @type {(facts: Facts, failures: Target[][], boxes: number[][]) => object[]} */
function judgeCases(facts, failures, boxes) {
  const hosts = hostsOf(facts);
  return failures.map((failed) => {
    const judged = judgeFailure(facts, hosts, failed);
    const rows = rowsOf(facts, judged);
    return {
      rows,
      headline: headlineOf(facts, rows, judged),
      boxes: boxes.map((parts) => boxOf(facts, judged, parts)),
      warnings: warningsOf(judged),
      managers: judged.managers,
      parted: judged.partition !== null,
      split: judged.split,
      outcomes: judged.outcomes.map(({ part, state, left, best }, number) => ({
        part: part.kind === "swarm" ? "swarm" : `${part.kind}:${part.id}`,
        state,
        left,
        best,
        spared: state === "may_stop" && best < part.needs && part.needsAtBest < part.needs,
        data_lost: judged.dataLost[number],
        member: part.member,
        optional: part.optional !== "",
        uses: [...new Set([...part.uses, ...part.routes])].sort((a, b) => a - b).map((used) => facts.parts[used].id),
        blocked_by: judged.blockedBy[number].map((each) => each.part.id),
      })),
      edges: judged.edges,
      users: judged.shares && [...judged.shares.users],
    };
  });
}
