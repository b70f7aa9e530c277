// Writes the captions of the dependency graph, and the sentence on the application as a whole.
/* global stops, gravityOf, usedBy, usersOf, listed */
/* exported fateOf, fateWords, boxOf, partName, applicationWords, unneededWords */

/** @type {Record<string, string[]>} Lists singular and plural from best to worst, as in diagram/part_graph.cpp. */
const FATE_WORDS = {
  works: ["works", "work"],
  recovers: ["recovers", "recover"],
  unknown: ["not known", "not known"],
  "may-be-blocked": ["runs, but may not work", "run, but may not work"],
  "may-stop": ["may stop", "may stop"],
  blocked: ["runs, but cannot work", "run, but cannot work"],
  stops: ["stops", "stop"],
};

/** @type {(fate: string, count: number) => string} */
const fateWords = (fate, count) => FATE_WORDS[fate][count === 1 ? 0 : 1];

/** @type {(part: Part) => string} */
const partName = (part) => (part.kind === "service" || part.kind === "quorum" ? part.id : `the ${part.id}`);

/** @type {(outcome: Outcome) => number} A part that stops for all comes before one that is only cut off. */
const weightOf = (outcome) => gravityOf(outcome) + (stops(outcome) && !outcome.cutOff ? 2 : 0);

/** @type {(judged: Judged, part: number) => string} */
function fateOf({ outcomes, blockedBy }, part) {
  if (stops(outcomes[part]) || blockedBy[part].length === 0) return outcomes[part].state.replace("_", "-");
  return blockedBy[part].some((outcome) => outcome.state === "stops") ? "blocked" : "may-be-blocked";
}

/** @type {(judged: Judged, parts: number[]) => {fate: string, words: string}} A box shows the worst of its parts. */
function boxOf(judged, parts) {
  const fates = parts.map((part) => fateOf(judged, part));
  const [fate] = Object.keys(FATE_WORDS)
    .filter((each) => fates.includes(each))
    .reverse();
  const count = fates.filter((each) => each === fate).length;
  return { fate, words: (parts.length === 1 ? "" : `${count} `) + fateWords(fate, count) };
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
  const clauses = [];
  if (restarted.length < recovering.length) clauses.push("while the database fails over, for a time that is not known");
  if (restarted.length > 0) {
    const seconds = Math.ceil(Math.max(...restarted.map((outcome) => outcome.seconds)));
    const names = listed(restarted.map((outcome) => partName(outcome.part)));
    clauses.push(`for up to ${seconds} s while Swarm restarts ${names}`);
  }
  return clauses.join(", and ");
}

/** @type {(facts: Facts, judged: Judged) => string} Names the part that fares worst and matters most. */
function applicationWords({ parts }, { outcomes, managers }) {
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
  if (state === "stops" || state === "may_stop") {
    if (outcomes[hit[0]].cutOff) {
      const [is, fails] = state === "stops" ? ["is", "fails"] : ["may be", "may fail"];
      return `The application ${is} split: it ${fails} for those who cannot reach ${listed(names)}.`;
    }
    const verb = state === "stops" ? "stops" : "may stop";
    const sentences = [`The application ${verb}: ${names[0]} ${verb}${chainWords(parts, hit[0])}.`];
    if (names.length > 1)
      sentences.push(`${listed(names.slice(1))} ${state === "stops" && names.length > 2 ? "stop" : verb} too.`);
    if (managers && !managers.kept) sentences.push("The managers have lost their quorum.");
    return sentences.join(" ");
  }
  if (managers && !managers.kept) return "The Swarm stops: what runs keeps serving, but nothing is restarted or moved.";
  if (managers && managers.doubt && state !== "unknown") return "It is not known whether the Swarm keeps its quorum.";
  if (state === "works") return "The application keeps working.";
  const chain = same.length === 1 ? chainWords(parts, hit[0]) : "";
  if (state === "unknown") return `The application may or may not work: this is not known of ${listed(names)}${chain}.`;
  return `The application may be down ${downWords(same.map((part) => outcomes[part]))}${chain}.`;
}

/** @type {(judged: Judged) => string} Returns "" if no optional part stops. */
function unneededWords({ outcomes }) {
  const reasons = ["tool", "declared", "stack"];
  const stopped = outcomes.filter(
    (outcome) => stops(outcome) && !outcome.part.member && reasons.includes(outcome.part.optional),
  );
  if (stopped.length === 0) return "";
  const verb = fateWords(stopped.every((outcome) => outcome.state === "stops") ? "stops" : "may-stop", stopped.length);
  const names = listed(stopped.map((outcome) => outcome.part.id));
  return `${names} ${verb}, but the application does not need ${stopped.length === 1 ? "it" : "them"}.`;
}
