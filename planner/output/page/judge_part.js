// Says what a loss does to one part of the application. It follows application/part_outcome.cpp.
/* global countIn, withDown, mostReached, placesLeft, largestSide */
/* exported outcomeOf, promised, stops, gravityOf */

/** The states go from best to worst. The first two are guarantees. */
const STATES = ["works", "recovers", "unknown", "may_stop", "stops"];
const OBSTACLES = ["", "server", "capacity", "attempts", "volume"];

/** @type {(outcome: Outcome) => number} */
const gravityOf = (outcome) => STATES.indexOf(outcome.state);

/** @type {(outcome: Outcome) => boolean} */
const promised = (outcome) => gravityOf(outcome) <= STATES.indexOf("recovers");

/** @type {(outcome: Outcome) => boolean} */
const stops = (outcome) => gravityOf(outcome) >= STATES.indexOf("may_stop");

/**
 * Returns the most members of a group that Swarm may have put on so many hosts of each branch.
 * @type {(group: Group, hosts: number[]) => number}
 */
function mostOn(group, hosts) {
  let [free, owed, more] = [group.count, 0, 0];
  group.branches.forEach(([, perHost, least, most], i) => {
    const capacity = Math.min(most, perHost * hosts[i]);
    owed += Math.min(least, capacity);
    more += capacity - Math.min(least, capacity);
    free -= least;
  });
  return owed + Math.min(free, more);
}

/** @type {(facts: Facts, group: Group, loss: Loss) => number[]} Counts the lost members, at worst and at best. */
function takenFrom(facts, group, loss) {
  if (group.branches.length === 0) return Array(2).fill(countIn(loss, group.fixed).lost);
  const counts = group.branches.map(([set]) => countIn(loss, facts.sets[set]));
  const lost = counts.map((count) => count.lost);
  const left = counts.map((count) => count.left);
  return [mostOn(group, lost), group.count - mostOn(group, left)];
}

/** @type {(facts: Facts, part: Part, loss: Loss) => Count} */
function countOf(facts, part, loss) {
  const count = { lost: [0, 0], movable: [0, 0], restarted: 0, waiting: 0, obstacle: "", touched: false, wait: 0 };
  /** @type {(sum: number[], more: number[]) => void} */
  const add = (sum, more) => more.forEach((members, i) => (sum[i] += members));
  /** @type {(cause: string) => void} */
  const obstruct = (cause) => {
    if (OBSTACLES.indexOf(cause) > OBSTACLES.indexOf(count.obstacle)) count.obstacle = cause;
  };
  for (const group of part.groups) {
    if (countIn(loss, group.servers).lost > 0) {
      add(count.lost, [group.count, group.count]);
      count.obstacle = "server";
      continue;
    }
    const taken = takenFrom(facts, group, loss);
    add(count.lost, taken);
    count.touched = count.touched || taken[0] > 0;
    const [open, safe, full, atDeploy] = group.capacity || [];
    const withCapacity = group.capacity
      ? Math.max(countIn(loss, facts.sets[open]).left - full, countIn(loss, facts.sets[safe]).left)
      : Infinity;
    if (atDeploy && withCapacity < group.count - taken[0]) {
      count.waiting += group.count - taken[0] - withCapacity;
      obstruct("capacity");
    }
    const nodes = group.restartsOn < 0 ? { lost: 0, left: 0 } : countIn(loss, facts.sets[group.restartsOn]);
    if (taken[0] === 0 || nodes.left === 0) continue;
    add(count.movable, [taken[0], group.holdsVolume ? 0 : taken[1]]);
    count.wait = Math.max(count.wait, group.waits[nodes.lost > 1 ? 1 : 0]);
    if (group.holdsVolume) obstruct("volume");
    else if (withCapacity === 0) obstruct("capacity");
    else if (group.attempts > 0 && (nodes.lost > group.attempts || group.locked)) obstruct("attempts");
    else count.restarted += taken[0];
  }
  return count;
}

/** @type {(part: Part, count: Count, managers: boolean) => string} */
function causeOf(part, { lost, movable, obstacle }, managers) {
  const left = part.up - lost[0];
  if (part.up < part.needs) return "already";
  if (obstacle === "server") return obstacle;
  if (left + movable[0] < part.needs) return "too few";
  return managers || left >= part.needs ? obstacle : "no managers";
}

/** @type {(facts: Facts, part: Part, loss: Loss, count: Count, running: number, back: number) => string} */
function doubtOf(facts, part, loss, count, running, back) {
  const unsure = part.unsure >= 0 && countIn(loss, facts.sets[part.unsure]).lost > 0;
  const unseen = loss.named.length > 0 && running + back - part.unseen < part.needs;
  return (
    part.always ||
    (count.lost[0] > 0 ? part.ifLost : "") ||
    (running < part.needs ? part.ifRestarted : "") ||
    (unsure || unseen ? part.note : "")
  );
}

/**
 * `restart` gives the seconds until Swarm has replaced lost tasks, or 0 if it cannot.
 * @type {(facts: Facts, part: Part, loss: Loss, restart: number) => Outcome}
 */
function outcomeWithout(facts, part, loss, restart) {
  const count = countOf(facts, part, loss);
  const [left, best] = count.lost.map((lost) => part.up - lost);
  const time = count.movable[0] > 0 ? restart : 0;
  const [running, back] = [left - count.waiting, time > 0 ? count.restarted : 0];
  if (running + back < part.needs) {
    const cause = causeOf(part, count, time > 0);
    const byLuck = cause === "too few" && part.nearData && loss.named.length === 0;
    const atBest = byLuck || best + (time > 0 ? count.movable[1] : 0) >= part.needsAtBest;
    const state = cause === "capacity" && !count.touched ? "unknown" : atBest ? "may_stop" : "stops";
    return { part, state, cause, left, best, seconds: 0 };
  }
  const cause = doubtOf(facts, part, loss, count, running, back);
  const interrupted = running < part.needs || (part.failsOver && count.lost[0] > 0);
  const state = cause ? "unknown" : interrupted ? "recovers" : "works";
  const seconds = part.kind === "entry" && left < part.up ? facts.failoverSeconds : back > 0 ? time + count.wait : 0;
  return { part, state, cause, left, best, seconds };
}

/** @type {(after: After, part: Part, loss: Loss, partition: Partition) => Outcome} Voters need each other. */
function amongThemselves(after, part, loss, partition) {
  const outcome = outcomeWithout(after.facts, part, loss, 0);
  if (outcome.cause === "no managers") outcome.cause = "too few";
  if (outcome.cause === "server") return outcome;
  const [left, best] = largestSide(after, part, loss, partition).map((members) => members + part.unseen);
  if (left >= part.needs) return { ...outcome, left, best };
  const cause = stops(outcome) ? outcome.cause : "partition";
  return { ...outcome, left, best, cause, state: best >= part.needsAtBest ? "may_stop" : "stops" };
}

/** @type {(after: After, loss: Loss) => number} Returns the seconds to replace tasks, or 0 without a quorum. */
function restartAfter({ facts, hosts, swarm, partition }, loss) {
  const reached = swarm ? mostReached(partition, placesLeft(hosts, swarm, loss)) : 0;
  if (!swarm || reached < swarm.needs) return 0;
  return reached < swarm.up || partition ? facts.newLeaderSeconds : facts.restartSeconds;
}

/** @type {(after: After, part: Part, loss: Loss) => Outcome} Swarm replaces the tasks that its leader cannot reach. */
function withAnyLeader(after, part, loss) {
  const { facts, hosts, partition, leaders } = after;
  const restart = restartAfter(after, loss);
  const votes = part.kind === "swarm" || (part.kind === "quorum" && part.needs > 1);
  const own =
    partition && votes ? amongThemselves(after, part, loss, partition) : outcomeWithout(facts, part, loss, restart);
  if (!partition || part.kind === "swarm" || leaders.length === 0 || (votes && !promised(own))) return own;
  const views = leaders.map((from) => {
    const regionOf = (/** @type {number} */ host) => partition.regionOf[hosts[host].place];
    const seen = withDown(loss, (host) => regionOf(host) < 0 || !partition.reaches(from, regionOf(host)));
    return outcomeWithout(facts, part, seen, restart);
  });
  const [worst] = [...views].sort((a, b) => gravityOf(b) - gravityOf(a) || a.left - b.left);
  const inDoubt = { ...own, state: "unknown", cause: "partition" };
  if (votes) return promised(worst) ? own : inDoubt;
  if (part.failsOver && promised(worst) && views.some((view) => view.left < own.left || view.best < own.best))
    return inDoubt;
  return {
    ...worst,
    best: Math.max(...views.map((view) => view.best)),
    state: worst.state === "stops" && views.some((view) => view.state !== "stops") ? "may_stop" : worst.state,
    cause: stops(worst) && !stops(own) ? "partition" : worst.cause,
    cutOff: stops(worst) && !stops(own) && own.left >= part.needs,
  };
}

/** @type {(after: After, part: Part, loss: Loss, unplaced: Loss) => Outcome} */
function withUnplacedNodes(after, part, loss, unplaced) {
  const outcome = withAnyLeader(after, part, loss);
  const end = after.hosts.length;
  if (!promised(outcome) || unplaced.before[end] === loss.before[end]) return outcome;
  const worst = withAnyLeader(after, part, unplaced);
  if (stops(worst)) return { ...outcome, state: "unknown", cause: "unplaced" };
  return { ...worst, left: outcome.left, best: outcome.best };
}

/** @type {(after: After, part: Part, loss: Loss, unplaced: Loss) => Outcome} */
function outcomeOf(after, part, loss, unplaced) {
  if (part.unchecked) {
    const state = part.unchecked === "idle" ? "stops" : "unknown";
    return { part, state, cause: part.why, left: 0, best: 0, seconds: 0 };
  }
  let outcome = withUnplacedNodes(after, part, loss, unplaced);
  if (part.kind === "entry" && gravityOf({ ...outcome, ...after.clients }) > gravityOf(outcome))
    outcome = { ...outcome, ...after.clients, cutOff: false };
  for (const included of part.includes) {
    const its = outcomeOf(after, after.facts.parts[included], loss, unplaced);
    const longer = its.state === "recovers" && outcome.state === "recovers" && its.seconds > outcome.seconds;
    if (gravityOf(its) > gravityOf(outcome) || longer)
      outcome = { ...outcome, state: its.state, cause: its.cause, seconds: its.seconds, through: its.part };
  }
  return outcome;
}
