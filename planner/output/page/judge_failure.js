// Counts what a failure leaves of each part of the application. It follows application/part_outcome.cpp, and
// tests/page compares the results with those of `simulate`.
/* global partitionAfter, edgesAfter, sharesAfter, flood */
/* exported spotsOf, judgeFailure, judgeSuggestion */

/** From the best to the worst. The first two are promises. */
const STATES = ["works", "recovers", "unknown", "may_stop", "stops"];
const OBSTACLES = ["", "server", "room", "attempts"];

/** @type {(outcome: Outcome) => number} */
const gravityOf = (outcome) => STATES.indexOf(outcome.state);

/** @type {(facts: Facts) => Spot[]} */
function spotsOf(facts) {
  return facts.spots.flatMap(([place, role, nodes, down, count]) =>
    Array(count).fill({ place, role, nodes, down: down === 1 }),
  );
}

/** @type {(runs: Runs) => number[]} */
function spotsIn(runs) {
  const spots = [];
  for (let i = 0; i < runs.length; i += 2) for (let spot = runs[i]; spot < runs[i + 1]; spot++) spots.push(spot);
  return spots;
}

/** @type {(facts: Facts, spots: Spot[], targets: Target[]) => Loss} */
function lossOf(facts, spots, targets) {
  const domains = new Set(targets.flatMap((target) => target.domains));
  const declared = [...domains].map((domain) => facts.domains[domain]);
  const named = [...targets, ...declared].flatMap((each) => each.places);
  const places = facts.parents.map(() => false);
  for (const place of named) places[place] = true;
  facts.parents.forEach((parent, place) => {
    if (places[parent]) places[place] = true;
  });
  const down = spots.map((spot) => spot.down || places[spot.place]);
  for (const spot of targets.flatMap((target) => target.spots)) down[spot] = true;
  for (const spot of declared.flatMap((domain) => spotsIn(domain.spots))) down[spot] = true;
  return withDown({ places, spots: down, before: [], domains, named }, () => false);
}

/** @type {(loss: Loss, isDown: (spot: number) => boolean) => Loss} The loss with more spots. */
function withDown(loss, isDown) {
  const spots = loss.spots.map((already, spot) => already || isDown(spot));
  const before = [0];
  spots.forEach((lost, spot) => before.push(before[spot] + Number(lost)));
  return { ...loss, spots, before };
}

/** @type {(loss: Loss, runs: Runs) => {lost: number, left: number}} */
function countIn(loss, runs) {
  let lost = 0;
  let all = 0;
  for (let i = 0; i < runs.length; i += 2) {
    lost += loss.before[runs[i + 1]] - loss.before[runs[i]];
    all += runs[i + 1] - runs[i];
  }
  return { lost, left: all - lost };
}

/**
 * The most members of a group that Swarm may have put on so many spots of each branch.
 * @type {(group: Group, spots: number[]) => number}
 */
function mostOn(group, spots) {
  let [free, owed, more] = [group.count, 0, 0];
  group.branches.forEach(([, perSpot, least, most], i) => {
    const room = Math.min(most, perSpot * spots[i]);
    owed += Math.min(least, room);
    more += room - Math.min(least, room);
    free -= least;
  });
  return owed + Math.min(free, more);
}

/** @type {(facts: Facts, group: Group, loss: Loss) => number[]} The members that the loss takes at worst and at best. */
function takenFrom(facts, group, loss) {
  if (group.branches.length === 0) return Array(2).fill(countIn(loss, group.fixed).lost);
  const counts = group.branches.map(([set]) => countIn(loss, facts.sets[set]));
  const lost = counts.map((count) => count.lost);
  const left = counts.map((count) => count.left);
  return [mostOn(group, lost), group.count - mostOn(group, left)];
}

/** @type {(facts: Facts, part: Part, loss: Loss) => Count} */
function countOf(facts, part, loss) {
  const count = { lost: [0, 0], movable: [0, 0], restarted: 0, waiting: 0, obstacle: "", touched: false, delay: 0 };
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
    const [open, safe, full, atDeploy] = group.room || [];
    const withRoom = group.room
      ? Math.max(countIn(loss, facts.sets[open]).left - full, countIn(loss, facts.sets[safe]).left)
      : Infinity;
    if (atDeploy && withRoom < group.count - taken[0]) {
      count.waiting += group.count - taken[0] - withRoom;
      obstruct("room");
    }
    const nodes = group.restartsOn < 0 ? { lost: 0, left: 0 } : countIn(loss, facts.sets[group.restartsOn]);
    if (taken[0] === 0 || nodes.left === 0) continue;
    add(count.movable, taken);
    count.delay = Math.max(count.delay, group.delay);
    if (withRoom === 0) obstruct("room");
    else if (group.attempts > 0 && nodes.lost > group.attempts) obstruct("attempts");
    else count.restarted += taken[0];
  }
  return count;
}

/**
 * The most members that one of them reaches, itself included. `places` has the place of each member that is up.
 * @type {(partition: Partition | null, places: number[]) => number}
 */
function mostReached(partition, places) {
  if (!partition) return places.length;
  const regions = places.map((place) => partition.regionOf[place]).filter((region) => region >= 0);
  return Math.max(
    0,
    ...[...new Set(regions)].map((from) => regions.filter((to) => partition.reaches(from, to)).length),
  );
}

/** @type {(spots: Spot[], part: Part, loss: Loss) => number[]} */
function placesLeft(spots, part, loss) {
  const fixed = part.groups.flatMap((group) => spotsIn(group.fixed));
  return fixed.filter((spot) => !loss.spots[spot]).map((spot) => spots[spot].place);
}

/**
 * The regions with nodes that are up, by the side of the partition that they are on.
 * @type {(spots: Spot[], loss: Loss, partition: Partition) => Set<number>[]}
 */
function sidesOf(spots, loss, { regionOf, reaches }) {
  const up = spots.filter((spot, number) => spot.nodes > 0 && !loss.spots[number]).map((spot) => regionOf[spot.place]);
  const regions = [...new Set(up)].filter((region) => region >= 0);
  /** @type {Set<number>[]} */
  const sides = [];
  for (const first of regions) {
    if (sides.some((side) => side.has(first))) continue;
    sides.push(flood(first, (from) => regions.filter((to) => reaches(from, to))));
  }
  return sides;
}

/** @type {(facts: Facts, loss: Loss) => Loss} With the nodes that may be in a failed place, as no label says. */
function withUnplaced(facts, loss) {
  const unplaced = new Set(loss.named.flatMap((place) => spotsIn(facts.unplaced[facts.levels[place]] || [])));
  return withDown(loss, (spot) => unplaced.has(spot));
}

/** @type {(facts: Facts, spots: Spot[], swarm: Part, loss: Loss, partition: Partition | null) => Managers} */
function managersAfter(facts, spots, swarm, loss, partition) {
  const places = placesLeft(spots, swarm, loss);
  const sizes = partition
    ? sidesOf(spots, loss, partition).map(
        (side) => places.filter((place) => side.has(partition.regionOf[place])).length,
      )
    : [places.length];
  const left = Math.max(0, ...sizes);
  const kept = mostReached(partition, places) >= swarm.needs;
  const doubt = kept && mostReached(partition, placesLeft(spots, swarm, withUnplaced(facts, loss))) < swarm.needs;
  return { kept, left, up: places.length, members: swarm.members, needs: swarm.needs, doubt };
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
 * `restart`: the seconds until Swarm has replaced lost tasks, or 0 if it cannot.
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
    const atBest = byLuck || best + (time > 0 ? count.movable[1] : 0) >= part.needs;
    const state = cause === "room" && !count.touched ? "unknown" : atBest ? "may_stop" : "stops";
    return { part, state, cause, left, best, seconds: 0 };
  }
  const cause = doubtOf(facts, part, loss, count, running, back);
  const state = cause ? "unknown" : running < part.needs ? "recovers" : "works";
  const seconds = part.kind === "entry" && left < part.up ? facts.failoverSeconds : back > 0 ? time + count.delay : 0;
  return { part, state, cause, left, best, seconds };
}

/**
 * The most members that one member reaches, with the worst and with the best placement.
 * It follows application/largest_side.cpp.
 * @type {(after: After, part: Part, loss: Loss, partition: Partition) => number[]}
 */
function largestSide({ facts, spots }, part, loss, { regionOf, reaches }) {
  const regions = facts.regions.map((_, number) => number);
  const members = regions.map(() => 0);
  for (const place of placesLeft(spots, part, loss)) if (regionOf[place] >= 0) members[regionOf[place]]++;
  const open = part.groups
    .filter((group) => group.branches.length > 0)
    .map((group) => {
      const undecided = { all: group.count, count: group.count, room: regions.map(() => 0) };
      for (const [set, perSpot] of group.branches) {
        for (const spot of spotsIn(facts.sets[set])) {
          const region = loss.spots[spot] ? -1 : regionOf[spots[spot].place];
          if (region < 0) undecided.count = Math.max(0, undecided.count - perSpot);
          else undecided.room[region] = Math.min(group.count, undecided.room[region] + perSpot);
        }
      }
      return undecided;
    });
  /** @type {(from: number, counts: number[]) => number} */
  const reached = (from, counts) => counts.reduce((sum, count, to) => sum + (count && reaches(from, to) ? count : 0), 0);
  const largest = () => Math.max(0, ...regions.map((from) => (members[from] > 0 ? reached(from, members) : 0)));
  const fixed = largest();
  let [smallest, steps] = [part.up + 1, 200000];
  /** @type {(group: number, from: number, left: number) => void} */
  const place = (group, from, left) => {
    if (--steps < 0 || largest() >= smallest) return;
    if (left === 0 && group + 1 >= open.length) smallest = largest();
    else if (left === 0) place(group + 1, 0, open[group + 1].count);
    for (const into of left === 0 ? [] : regions.slice(from)) {
      for (let count = 1; count <= Math.min(left, open[group].room[into]) && steps >= 0; count++) {
        members[into] += count;
        place(group, into + 1, left - count);
        members[into] -= count;
      }
    }
  };
  place(0, 0, open.length > 0 ? open[0].count : 0);
  const best = regions
    .filter((from) => members[from] > 0 || open.some((group) => group.room[from] > 0))
    .map((from) => open.reduce((sum, each) => sum + Math.min(each.all, reached(from, each.room)), reached(from, members)));
  const worst = steps < 0 ? fixed : smallest;
  return [worst, Math.max(worst, ...best)];
}

/** @type {(after: After, part: Part, loss: Loss, partition: Partition) => Outcome} Voters need each other. */
function amongThemselves(after, part, loss, partition) {
  const outcome = outcomeWithout(after.facts, part, loss, 0);
  if (outcome.cause === "server") return outcome;
  const [left, best] = largestSide(after, part, loss, partition).map((members) => members + part.unseen);
  if (left >= part.needs) return { ...outcome, left, best };
  const cause = gravityOf(outcome) > 2 ? "too few" : "partition";
  return { ...outcome, left, best, cause, state: best >= part.needs ? "may_stop" : "stops" };
}

/** @type {(after: After, loss: Loss) => number} The seconds until lost tasks are replaced; 0 without a quorum. */
function restartAfter({ facts, spots, swarm, partition }, loss) {
  const reached = swarm ? mostReached(partition, placesLeft(spots, swarm, loss)) : 0;
  if (!swarm || reached < swarm.needs) return 0;
  return reached < swarm.up || partition ? facts.newLeaderSeconds : facts.restartSeconds;
}

/** @type {(after: After, part: Part, loss: Loss) => Outcome} Swarm replaces the tasks that its leader does not reach. */
function withAnyLeader(after, part, loss) {
  const { facts, spots, partition, leaders } = after;
  const restart = restartAfter(after, loss);
  const votes = part.kind === "quorum" && part.needs > 1;
  const own =
    partition && votes ? amongThemselves(after, part, loss, partition) : outcomeWithout(facts, part, loss, restart);
  if (!partition || leaders.length === 0 || (votes && gravityOf(own) > 1)) return own;
  const views = leaders.map((from) => {
    const regionOf = (/** @type {number} */ spot) => partition.regionOf[spots[spot].place];
    const seen = withDown(loss, (spot) => regionOf(spot) < 0 || !partition.reaches(from, regionOf(spot)));
    return outcomeWithout(facts, part, seen, restart);
  });
  const [worst] = [...views].sort((a, b) => gravityOf(b) - gravityOf(a) || a.left - b.left);
  if (votes) return gravityOf(worst) <= 1 ? own : { ...own, state: "unknown", cause: "partition" };
  return {
    ...worst,
    best: Math.max(...views.map((view) => view.best)),
    state: worst.state === "stops" && views.some((view) => view.state !== "stops") ? "may_stop" : worst.state,
    cause: gravityOf(worst) > 2 && gravityOf(own) <= 2 ? "partition" : worst.cause,
  };
}

/** @type {(after: After, part: Part, loss: Loss, unplaced: Loss) => Outcome} */
function outcomeOf(after, part, loss, unplaced) {
  if (part.gap) {
    const state = part.gap === "idle" ? "stops" : part.gap === "place" && loss.named.length === 0 ? "works" : "unknown";
    return { part, state, cause: part.why, left: 0, best: 0, seconds: 0 };
  }
  const outcome = withAnyLeader(after, part, loss);
  if (gravityOf(outcome) > 1 || unplaced.before.at(-1) === loss.before.at(-1)) return outcome;
  const { state, cause, seconds } = withAnyLeader(after, part, unplaced);
  if (STATES.indexOf(state) <= 2) return { ...outcome, state, cause, seconds };
  return { ...outcome, state: "unknown", cause: "no label says where some of its nodes are" };
}

/** @type {(facts: Facts, spots: Spot[], targets: Target[]) => Judged} */
function judgeFailure(facts, spots, targets) {
  const loss = lossOf(facts, spots, targets);
  const partition = partitionAfter(facts, spots, loss);
  const split = partition !== null && sidesOf(spots, loss, partition).length > 1;
  const swarm = facts.parts.find((part) => part.kind === "swarm");
  const managers = swarm ? managersAfter(facts, spots, swarm, loss, partition) : null;
  /** @type {number[]} */
  let leaders = [];
  if (swarm && partition) {
    const regions = placesLeft(spots, swarm, loss).map((place) => partition.regionOf[place]);
    leaders = [...new Set(regions)].filter(
      (from) => regions.filter((to) => partition.reaches(from, to)).length >= swarm.needs,
    );
  }
  const unplaced = withUnplaced(facts, loss);
  const outcomes = facts.parts
    .filter((part) => part !== swarm)
    .map((part) => outcomeOf({ facts, spots, swarm, partition, leaders }, part, loss, unplaced));
  const edges = edgesAfter(facts, loss);
  const shares = facts.dns && sharesAfter(facts.dns, loss, edges, edgesAfter(facts, lossOf(facts, spots, [])));
  return { loss, partition, split, managers, outcomes, edges, shares };
}

/**
 * An additional manager fails with its place. The links of a new site are not known: `doubt` says that they decide.
 * @type {(suggestion: Suggestion, judged: Judged) => Managers}
 */
function judgeSuggestion({ managers, needs }, { loss, partition }) {
  const up = managers.filter(
    ({ spot, place, domains }) =>
      !loss.spots[spot] && !loss.places[place] && !domains.some((domain) => loss.domains.has(domain)),
  );
  const places = up.map((manager) => manager.place).filter((place) => place >= 0);
  const left = mostReached(partition, places) + up.length - places.length;
  const doubt = left < needs && up.length >= needs && places.length < up.length;
  return { kept: left >= needs || doubt, left, up: up.length, members: managers.length, needs, doubt };
}
