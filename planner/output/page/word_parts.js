// Writes the captions of the dependency graph, and the sentence on the application as a whole.
/* global stops, gravityOf, usedBy, usersOf, listed */
/* exported fateOf, fateWords, fateVerb, boxOf, partName, edgesWords, applicationWords, unneededWords */

/** @type {(facts: Facts, fate: string, count?: number) => string} */
function fateWords({ states }, fate, count = 1) {
  const [words] = states.filter(({ id }) => id === fate.replace("_", "-"));
  return count === 1 ? words.one : words.many;
}

/** @type {(facts: Facts, fate: string, count?: number) => string} Returns the words that a sentence uses. */
function fateVerb({ states }, fate, count = 1) {
  const [words] = states.filter(({ id }) => id === fate);
  return count === 1 ? words.verb : words.verbs || words.many;
}

/** @type {(part: Part) => string} */
function partName({ kind, id }) {
  return kind === "service" || kind === "quorum" ? id : `the ${kind === "entry" ? "ingress" : id}`;
}

/** @type {(edges: string[]) => string} */
function edgesWords(edges) {
  return edges.length === 1 ? `the edge ${edges[0]}, which reaches no home` : `${listed(edges)}, which reach no home`;
}

/** @type {(outcome: Outcome) => number} A part that stops for all comes before one that is only cut off. */
const weightOf = (outcome) => gravityOf(outcome) + (stops(outcome) && !outcome.cutOff ? 2 : 0);

/** @type {(judged: Judged, part: number) => string} */
function fateOf({ outcomes, blockedBy }, part) {
  if (stops(outcomes[part]) || blockedBy[part].length === 0) return outcomes[part].state.replace("_", "-");
  return blockedBy[part].some((outcome) => outcome.state === "stops") ? "blocked" : "may-be-blocked";
}

/**
 * A box shows the worst of its parts.
 * @type {(facts: Facts, judged: Judged, parts: number[]) => {fate: string, words: string}}
 */
function boxOf(facts, judged, parts) {
  const fates = parts.map((part) => fateOf(judged, part));
  const [{ id: fate }] = facts.states.filter(({ id }) => fates.includes(id)).reverse();
  const count = fates.filter((each) => each === fate).length;
  return { fate, words: (parts.length === 1 ? "" : `${count} `) + fateWords(facts, fate, count) };
}

/** @type {(parts: Part[], numbers: number[]) => string[]} */
function requiredNames(parts, numbers) {
  const required = [...numbers].sort((a, b) => a - b).map((number) => parts[number]);
  return required.filter((part) => part.required && part.kind !== "entry").map(partName);
}

/** @type {(parts: Part[], part: number) => string} Says why the part is needed; see report/application_words.cpp. */
function chainWords(parts, part) {
  if (parts.some((each) => each.includes.includes(part))) {
    const routed = requiredNames(parts, parts[part].routes);
    return `; requests${routed.length > 0 ? ` for ${listed(routed)}` : ""} come in through it`;
  }
  const users = usedBy(parts);
  const direct = requiredNames(parts, users[part]);
  const further = requiredNames(parts, usersOf(users, part).slice(users[part].length));
  if (direct.length === 0) return "";
  const words = `; ${listed(direct)} ${direct.length === 1 ? "uses" : "use"} it`;
  if (further.length === 0) return words;
  const through = direct.length === 1 ? direct[0] : "them";
  return `${words}, and ${listed(further)} ${further.length === 1 ? "needs" : "need"} it through ${through}`;
}

/** @type {(recovering: Outcome[]) => string} The wording follows report/verdict.cpp. */
function downWords(recovering) {
  const restarted = recovering.filter((outcome) => !outcome.part.failsOver);
  if (restarted.length === 0) return "after an unknown time, because the database fails over";
  const seconds = Math.ceil(Math.max(...restarted.map((outcome) => outcome.seconds)));
  const names = restarted.filter(({ part }) => part.kind !== "entry").map(({ part }) => partName(part));
  const causes = restarted.flatMap(({ edges }) => (edges ? `DNS drops ${edgesWords(edges)}` : []));
  const restarts = [...(names.length > 0 ? [`Swarm restarts ${listed(names)}`] : []), ...causes].join(", and ");
  if (restarted.length === recovering.length) return `within ${seconds} s, because ${restarts}`;
  return `after an unknown time if the database fails over, and within ${seconds} s if ${restarts}`;
}

/** @type {(facts: Facts, judged: Judged) => string} Names the part that fares worst and matters most. */
function applicationWords(facts, { outcomes, managers }) {
  const { parts } = facts;
  const users = usedBy(parts).map((each) => requiredNames(parts, each).length);
  const hit = [...parts.keys()]
                  .filter((part) => parts[part].required && parts[part].kind !== 'swarm' && !outcomes[part].through)
                  .sort(
                      (a, b) => weightOf(outcomes[b]) - weightOf(outcomes[a]) ||
                          parts[a].importance - parts[b].importance || users[b] - users[a],
                  );
  const state = hit.length > 0 ? outcomes[hit[0]].state : "works";
  const same = hit.filter((part) => weightOf(outcomes[part]) === weightOf(outcomes[hit[0]]));
  const names = same.map((part) => partName(parts[part]));
  const verb = fateWords(facts, state);
  const quorum = managers && !managers.kept ? "The managers have lost their quorum. " : "";
  if (state === "stops" || state === "may_stop") {
    if (outcomes[hit[0]].cutOff) {
      const [is, fails] = state === "stops" ? ["is", "fails"] : ["may be", "may fail"];
      return `The application ${is} split: it ${fails} for those who cannot reach ${listed(names)}.`;
    }
    const others = names.slice(1);
    const too = others.length > 0 ? ` ${listed(others)} ${fateWords(facts, state, others.length)} too.` : "";
    return `The application ${verb}: ${names[0]} ${verb}${chainWords(parts, hit[0])}.${too} ${quorum}`.trim();
  }
  if (quorum && state === "works") {
    const runs = fateVerb(facts, "runs-without-quorum");
    return `The application ${runs}: its containers keep serving, but Swarm restarts, moves and deploys nothing.`;
  }
  if (managers && managers.doubt && state !== "unknown") return "It is unknown whether the Swarm keeps its quorum.";
  if (state === "works") return `The application ${verb}.`;
  const chain = same.length === 1 ? chainWords(parts, hit[0]) : "";
  if (state === "unknown") {
    return `${quorum}It is ${verb} whether ${listed(names)} ${fateWords(facts, "works", names.length)}${chain}.`;
  }
  const down = downWords(same.map((part) => outcomes[part]));
  return `${quorum}The application ${fateVerb(facts, state)} ${down}${chain}.`;
}

/** @type {(facts: Facts, judged: Judged) => string} Returns "" if no optional part stops. */
function unneededWords(facts, { outcomes }) {
  const reasons = ["tool", "declared", "stack"];
  const stopped = outcomes.filter(
    (outcome) => stops(outcome) && !outcome.part.member && reasons.includes(outcome.part.optional),
  );
  if (stopped.length === 0) return "";
  const fate = stopped.every((outcome) => outcome.state === "stops") ? "stops" : "may-stop";
  const verb = fateWords(facts, fate, stopped.length);
  const names = listed(stopped.map((outcome) => outcome.part.id));
  return `${names} ${verb}, but the application does not need ${stopped.length === 1 ? "it" : "them"}.`;
}
