// Describes the result of a failure with a row for each part of the application and one headline.
/* global fateOf, fateWords, fateVerb, partName, applicationWords, edgesWords, countIn, withUnplaced */
/* exported managersRow, rowsOf, headlineOf, warningsOf, shareWords, listed, countWords, simulateCommand */

/** The states go from worst to best. */
const FATES = ["stops", "may-stop", "unknown", "recovers", "works"];

/** @type {(count: number) => string} */
const isOrAre = (count) => (count === 1 ? "is" : "are");

/** @type {(text: string) => string} */
const sentence = (text) => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

/** @type {(share: number) => string} */
const shareWords = (share) => (share > 0 && share < 0.01 ? "<1%" : `${Math.round(100 * share)}%`);

/** @type {(names: string[]) => string} */
function listed(names) {
  const shown = names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} others`] : names;
  return shown.length === 1 ? shown[0] : `${shown.slice(0, -1).join(", ")} and ${shown[shown.length - 1]}`;
}

/** @type {(up: number[], all: number[]) => string} Both arrays are indexed by role. */
function countWords(up, all) {
  const words = ["manager", "load balancer", "worker", "service host"].flatMap((noun, role) => {
    const counted = `${all[role]} ${noun}${all[role] === 1 ? "" : "s"}`;
    if (all[role] === 0) return [];
    return up[role] === all[role] ? counted : `${up[role]} of ${counted} up`;
  });
  return words.join(", ") || "no node";
}

/** @type {(facts: Facts, names: string[]) => string} */
function simulateCommand(facts, names) {
  const words = names.map((name) => (/^[\w.:@/+-]+$/.test(name) ? name : `'${name.replace(/'/g, "'\\''")}'`));
  return [`swarmplan simulate ${facts.input}`, ...words].join(" --fail ");
}

/** @type {(left: number, members: number, noun: string) => string} */
function leftWords(left, members, noun) {
  return `${left} of ${members} ${noun}${members === 1 ? "" : "s"} ${isOrAre(left)} up`;
}

/** @type {(facts: Facts, managers: Managers, doubtWords: string) => Row} */
function managersRow(facts, { kept, left, up, members, needs, doubt }, doubtWords) {
  const count = left < up ? `The largest side has ${left} of ${members} managers` : leftWords(left, members, "manager");
  const row = { id: "swarm", name: "Managers", detail: `${count}, and ${needs} ${isOrAre(needs)} needed.` };
  const words = `${fateWords(facts, kept ? "quorum-kept" : "quorum-lost")}, ${left} of ${members}`;
  if (!kept) return { ...row, fate: "stops", words };
  if (doubt) {
    return { ...row, fate: "unknown", words: fateWords(facts, "unknown"), detail: `${row.detail} ${doubtWords}` };
  }
  const spare = left === needs ? "No further one" : `${left - needs} more`;
  return { ...row, fate: "works", words, detail: `${row.detail} ${spare} may fail.` };
}

/** @type {Record<string, string>} The texts match application/part_words.cpp. */
const CAUSES = {
  "no managers": "without a quorum of managers Swarm restarts no task",
  server: "the server of the network storage is lost",
  capacity: "the nodes that are left may have no room for a new task",
  attempts: "max_attempts may be used up while the lost nodes still seem alive",
  volume: "Swarm keeps a cluster volume for the task on the lost node for 24 hours",
  partition:
    "the network is partitioned, and the managers may not reach what is left. Tasks that are cut off keep serving " +
    "those who reach them, and Swarm replaces them when the link returns",
  "no answer": "no load balancer is left in the regions that DNS may give to some clients",
  "no failover": "no service answers the health check, so DNS keeps the regions that are down",
  "name servers": "no DNS server is left, so clients do not find the load balancers",
  unplaced: "no label says where some of its nodes are",
};

/** @type {(facts: Facts, outcome: Outcome) => string} */
function detailOf(facts, { part, state, cause, left, best, seconds, through, edges = [] }) {
  if (part.unchecked) return sentence(cause);
  if (part.kind === "entry" && (through || part.members === 0)) {
    const included = through ? [through] : part.includes.map((number) => facts.parts[number]);
    if (included.length > 0) return `Requests come in through ${listed(included.map(partName))}.`;
  }
  if (cause === "no home") return `DNS keeps sending clients to ${edgesWords(edges)}.`;
  if (edges.length > 0) return `Within ${Math.ceil(seconds)} s, DNS drops ${edgesWords(edges)}.`;
  if (state === "recovers" && part.failsOver) {
    return "If its primary is lost, a standby takes over by itself. It is unknown how long that takes.";
  }
  if (state === "recovers") {
    return `Swarm restarts the tasks on other nodes within ${Math.ceil(seconds)} s. ${facts.heartbeatNote}`.trim();
  }
  if (state === "unknown" && cause === "capacity") return "Other tasks may have taken the room that its tasks need.";
  const counts = cause === "partition" && part.kind === "quorum" && part.needs > 1;
  if (state === "unknown" || (CAUSES[cause] && !counts)) return sentence(CAUSES[cause] || cause);
  const task = facts.decentralized ? "service host" : "task";
  const noun = { entry: "load balancer", quorum: "member", service: task }[part.kind] || "location";
  const count = (left < best ? "At worst " : "") + leftWords(left, part.members, noun);
  if (part.kind === "service" && cause === "already") return "No task is running.";
  if (part.why && state !== "works") return sentence(part.why);
  if (part.kind === "entry" && state === "works" && seconds > 0) {
    return `${count}. DNS leaves out the others within ${Math.ceil(seconds)} s.`;
  }
  if (part.kind === "entry" || part.kind === "service") return `${count}.`;
  const side = cause === "partition" ? " on the largest side" : "";
  if (state === "may_stop" && best < part.needs && part.needsAtBest < part.needs)
    return `${count}${side}. The others may hold the only current copies of some data.`;
  return `${count}${side}, and ${part.needs} ${isOrAre(part.needs)} needed.`;
}

/** @type {(facts: Facts, judged: Judged) => string} The ingress needs no edge, but clients use them too. */
function balancersWithEdges(facts, { balancers }) {
  const all = balancers.reduce((sum, each) => sum + each.nodes, 0);
  const up = balancers.reduce((sum, each) => sum + (each.up ? each.nodes : 0), 0);
  const delay = up < all && facts.dns ? ` DNS leaves out the others within ${Math.ceil(facts.failoverSeconds)} s.` : "";
  return `${leftWords(up, all, "load balancer")}.${delay}`;
}

/** @type {(facts: Facts, judged: Judged) => Row[]} Returns rows for the required and the optional parts. */
function partRows(facts, judged) {
  return judged.outcomes.flatMap((outcome, number) => {
    const { part, state, cutOff } = outcome;
    if (part.kind === "swarm" || part.member || !(part.required || part.optional)) return [];
    const apart = cutOff && { may_stop: "may be cut off", stops: "cut off" }[state];
    const hasEdges =
      part.kind === "entry" && state === "works" && judged.edges.length > 0 && judged.balancers.length > 0;
    const row = {
      id: `${part.kind}:${part.id}`,
      name: { entry: "Ingress", database: "Database", storage: "Storage" }[part.kind] || part.id,
      fate: state.replace("_", "-"),
      optional: !part.required,
      words: apart || fateWords(facts, state),
      detail: hasEdges ? balancersWithEdges(facts, judged) : detailOf(facts, outcome),
    };
    const blocked = fateOf(judged, number);
    if (blocked === row.fate) return row;
    const missing = listed(judged.blockedBy[number].map((each) => partName(each.part)));
    return { ...row, blocked, words: fateWords(facts, blocked), detail: `It needs ${missing}. ${row.detail}` };
  });
}

/** @type {(facts: Facts, judged: Judged) => Row[]} It follows application/workers.cpp. */
function workersRows(facts, { loss }) {
  if (facts.workers.length === 0) return [];
  const { lost, left } = countIn(loss, facts.workers);
  const least = countIn(withUnplaced(facts, loss), facts.workers).left;
  const row = { id: "workers", name: "Nodes that run tasks", detail: `${leftWords(left, lost + left, "node")}.` };
  if (left === 0) return [{ ...row, fate: "stops", words: "none left" }];
  if (least === left) return [{ ...row, fate: "works", words: `${left} left` }];
  const detail = `${row.detail} Workers without a label may be in a location that is down.`;
  return [{ ...row, fate: least === 0 ? "unknown" : "works", words: `${least} to ${left} left`, detail }];
}

/** @type {(facts: Facts, judged: Judged) => Row[]} The managers come first. */
function rowsOf(facts, judged) {
  const { managers } = judged;
  const rows = [...workersRows(facts, judged), ...partRows(facts, judged)];
  const doubt = "Managers without a label may be in a location that is down.";
  if (managers) return [managersRow(facts, managers, doubt), ...rows];
  if (facts.decentralized || !facts.hasLayout) return rows;
  return [{ id: "swarm", name: "Managers", fate: "stops", words: "none", detail: "" }, ...rows];
}

/**
 * Says what happens to the required parts that fare worst.
 * @type {(facts: Facts, all: Row[], judged: Judged) => {fate: string, words: string}}
 */
function headlineOf(facts, all, judged) {
  const { shares, managers } = judged;
  const rows = all.filter((row) => !row.optional && (row.id !== "workers" || !facts.hasApplication));
  const fate = FATES.find((each) => rows.some((row) => row.fate === each)) || "works";
  const some = shares && shares.served > 0 && shares.served < 1 - 1e-9;
  const unserved = some ? ` ${shareWords(1 - shares.served)} of the users get no answer.` : "";
  if (facts.hasApplication && (managers || !facts.hasLayout))
    return { fate, words: applicationWords(facts, judged) + unserved };
  const worst = rows.filter((row) => row.fate === fate);
  const names = worst
    .filter((row) => row.id !== "swarm" || fate !== "stops")
    .map((row) => {
      if (row.id === "swarm") return "the Swarm";
      return /^(quorum|service):/.test(row.id) ? row.name : `the ${row.name.toLowerCase()}`;
    });
  const verb = fateWords(facts, fate);
  if (fate === "works") return { fate, words: `Every checked component ${verb}.` };
  if (fate === "recovers") return { fate, words: sentence(`${listed(names)} ${fateVerb(facts, fate, names.length)}`) };
  const start = fate === "unknown" ? `The result is ${verb} for` : `This ${verb}`;
  const sentences = names.length < worst.length ? ["The Swarm loses its quorum."] : [];
  if (names.length > 0) sentences.push(`${start} ${listed(names)}.`);
  return { fate, words: sentences.join(" ") + unserved };
}

/** @type {(outcomes: Outcome[], dataLost: (string | null)[]) => string[]} The largest losses come first. */
function dataWarnings(outcomes, dataLost) {
  const clauses = ["all", "recent", "unknown"].flatMap((amount) =>
    outcomes.flatMap(({ part }, number) => (part.data && dataLost[number] === amount ? part.data.words[amount] : [])),
  );
  if (clauses.length > 4) clauses.splice(3, Infinity, `${clauses.length - 3} others can lose data too`);
  return clauses.length === 0 ? [] : [`If what is down never returns, ${clauses.join("; ")}.`];
}

/**
 * Returns what `simulate` says beside the states: lost data, paused writes, and when the lost tasks run again.
 * @type {(judged: Judged) => string[]}
 */
function warningsOf({ outcomes, dataLost, managers }) {
  const hit = outcomes.filter(({ part, left }) => left < part.up && part.optional !== "job");
  const pauses = hit.flatMap(({ part, state }) => (part.required && state === "works" ? part.pauses : []));
  /** @type {(some: Outcome[]) => string} */
  const names = (some) => listed(some.map(({ part }) => part.id));
  const restarted = hit.filter(({ part, seconds }) => part.kind === "service" && seconds > 0 && !part.ifRestarted);
  const seconds = Math.ceil(Math.max(...restarted.map((outcome) => outcome.seconds)));
  const emptied = hit.filter(({ part }) => part.leavesData && (!managers || managers.kept));
  const warnings = [...dataWarnings(outcomes, dataLost), ...pauses];
  if (emptied.length > 0)
    warnings.unshift(`Swarm may start lost tasks of ${names(emptied)} on other nodes, without their data.`);
  if (restarted.length > 0)
    warnings.push(`Swarm restarts lost tasks of ${names(restarted)} on other nodes within ${seconds} s.`);
  return warnings;
}
