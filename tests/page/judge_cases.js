// What the page computes and words after each failure, for page_under_node.py. It runs after the page's script.
/* global spotsOf, judgeFailure, rowsOf, headlineOf */
/* exported judgeCases */

/** @type {(facts: Facts, failures: Target[][]) => object[]} */
function judgeCases(facts, failures) {
  const spots = spotsOf(facts);
  return failures.map((failed) => {
    const judged = judgeFailure(facts, spots, failed);
    const rows = rowsOf(facts, judged);
    return {
      rows,
      headline: headlineOf(rows, judged),
      managers: judged.managers,
      parted: judged.partition !== null,
      split: judged.split,
      outcomes: judged.outcomes.map((outcome) => ({ ...outcome, part: `${outcome.part.kind}:${outcome.part.id}` })),
      edges: judged.edges,
      users: judged.shares && [...judged.shares.users],
    };
  });
}
