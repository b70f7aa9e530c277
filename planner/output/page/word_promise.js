// Words what `simulate` puts beside its headline: the goals that a failure breaks, the edges that DNS drops, and the
// conditions of the result. It follows report/simulation/simulation_verdict.cpp.
/* global listed, edgesWords, countIn */
/* exported promiseOf */

/** @type {(facts: Facts, failed: string[]) => {missed: string[], unchecked: string[]}} */
function goalsOf({ missedGoals, otherGoals }, failed) {
  if (failed.length === 1 && Object.keys(missedGoals).includes(failed[0])) {
    return { missed: missedGoals[failed[0]], unchecked: [] };
  }
  return { missed: [], unchecked: failed.length === 0 ? [] : otherGoals };
}

/** @type {(conditions: Condition[]) => string[]} Conditions with the same clause are one. */
function clausesOf(conditions) {
  /** @type {Map<string, string[]>} */
  const merged = new Map();
  for (const { clause, things } of conditions) merged.set(clause, [...(merged.get(clause) || []), ...things]);
  return [...merged].map(([clause, things]) => {
    const mark = clause.lastIndexOf("{}");
    if (things.length === 0) return clause;
    return clause.slice(0, mark) + listed([...new Set(things)].sort()) + clause.slice(mark + 2);
  });
}

/** @type {(facts: Facts, judged: Judged) => string} Without a promise, only the conditions of a restart are left. */
function conditionWords(facts, { outcomes, managers, loss }) {
  const required = outcomes.filter(({ part }) => part.required);
  const promised = required.every(({ state }) => state === "works" || state === "recovers");
  const conditions = facts.conditions.filter(({ part, always }) => {
    if (part < 0) return promised;
    const outcome = outcomes[part];
    if (!promised) return outcome.part.required && outcome.state === "recovers" && !outcome.part.failsOver;
    return always || outcome.state !== "works" || outcome.left < outcome.part.up;
  });
  const clauses = clausesOf(conditions);
  const swarm = outcomes.find(({ part }) => part.kind === "swarm");
  const hasWorker = facts.workers.length === 0 || countIn(loss, facts.workers).left > 0;
  if (promised && swarm && managers && hasWorker) clauses.push(facts.heartbeats[swarm.part.up - swarm.left]);
  const words = clauses.filter(Boolean).join("; and if ").replace(/`/g, "");
  return words && `${promised ? "This holds" : "The restart works"} only if ${words}.`;
}

/** @type {(facts: Facts, judged: Judged, failed: string[]) => {missesGoal: boolean, sentences: string[]}} */
function promiseOf(facts, judged, failed) {
  const { missed, unchecked } = goalsOf(facts, failed);
  const sentences = missed.map((goal) => `Goal missed: ${goal}.`);
  const { clients } = judged;
  if (clients.state === "recovers")
    sentences.push(`Within ${Math.ceil(clients.seconds)} s, DNS drops ${edgesWords(clients.edges)}.`);
  if (failed.length > 0) sentences.push(conditionWords(facts, judged));
  if (unchecked.length > 0) {
    sentences.push(`Not checked for this choice: ${listed(unchecked)}. Run swarmplan simulate.`);
  }
  return { missesGoal: missed.length > 0, sentences: sentences.filter(Boolean) };
}
