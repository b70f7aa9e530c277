// Counts the members of a quorum that still reach each other after a partition, wherever Swarm has put them.
// It follows application/largest_side.cpp.
/* global hostsIn, flood */
/* exported mostReached, placesLeft, sidesOf, largestSide */

const SIDE_STEPS = 200000;

/**
 * Returns the most members that one member reaches, itself included. `places` has the place of each live member.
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

/** @type {(hosts: MemberHost[], part: Part, loss: Loss) => number[]} */
function placesLeft(hosts, part, loss) {
  const fixed = part.groups.flatMap((group) => hostsIn(group.fixed));
  return fixed.filter((host) => !loss.hosts[host]).map((host) => hosts[host].place);
}

/**
 * Groups the regions with nodes that are up, by the side of the partition that they are on.
 * @type {(hosts: MemberHost[], loss: Loss, partition: Partition) => Set<number>[]}
 */
function sidesOf(hosts, loss, { regionOf, reaches }) {
  const up = hosts.filter((host, number) => host.nodes > 0 && !loss.hosts[number]).map((host) => regionOf[host.place]);
  const regions = [...new Set(up)].filter((region) => region >= 0);
  /** @type {Set<number>[]} */
  const sides = [];
  for (const first of regions) {
    if (sides.some((side) => side.has(first))) continue;
    sides.push(flood(first, (from) => regions.filter((to) => reaches(from, to))));
  }
  return sides;
}

/** @type {(after: After, group: Group, loss: Loss, partition: Partition) => Undecided} */
function undecidedOf({ facts, hosts }, group, loss, { regionOf }) {
  const undecided = { all: group.count, count: group.count, capacity: facts.regions.map(() => 0) };
  for (const [set, perHost] of group.branches) {
    for (const host of hostsIn(facts.sets[set])) {
      const region = loss.hosts[host] ? -1 : regionOf[hosts[host].place];
      if (region < 0) undecided.count = Math.max(0, undecided.count - perHost);
      else undecided.capacity[region] = Math.min(group.count, undecided.capacity[region] + perHost);
    }
  }
  return undecided;
}

/**
 * Returns the most members that one member reaches, with the worst and with the best placement.
 * @type {(after: After, part: Part, loss: Loss, partition: Partition) => number[]}
 */
function largestSide(after, part, loss, partition) {
  const { regionOf, reaches } = partition;
  const regions = after.facts.regions.map((_, number) => number);
  const members = regions.map(() => 0);
  for (const place of placesLeft(after.hosts, part, loss)) if (regionOf[place] >= 0) members[regionOf[place]]++;
  const open = part.groups
    .filter((group) => group.branches.length > 0)
    .map((group) => undecidedOf(after, group, loss, partition));
  /** @type {(from: number, counts: number[]) => number} */
  const reached = (from, counts) => counts.reduce((sum, each, to) => sum + (each && reaches(from, to) ? each : 0), 0);
  const largest = () => Math.max(0, ...regions.map((from) => (members[from] > 0 ? reached(from, members) : 0)));
  const fixed = largest();
  let [smallest, steps] = [part.up + 1, SIDE_STEPS];
  /** @type {(group: number, from: number, left: number) => void} */
  const place = (group, from, left) => {
    if (--steps < 0 || largest() >= smallest) return;
    if (left === 0 && group + 1 >= open.length) smallest = largest();
    else if (left === 0) place(group + 1, 0, open[group + 1].count);
    for (const into of left === 0 ? [] : regions.slice(from)) {
      for (let count = 1; count <= Math.min(left, open[group].capacity[into]) && steps >= 0; count++) {
        members[into] += count;
        place(group, into + 1, left - count);
        members[into] -= count;
      }
    }
  };
  place(0, 0, open.length > 0 ? open[0].count : 0);
  /** @type {(from: number) => number} */
  const atBest = (from) =>
    open.reduce((sum, each) => sum + Math.min(each.all, reached(from, each.capacity)), reached(from, members));
  const leaders = regions.filter((from) => members[from] > 0 || open.some((group) => group.capacity[from] > 0));
  const worst = steps < 0 ? fixed : smallest;
  return [worst, Math.max(worst, ...leaders.map(atBest))];
}
