// Evaluates a failure for the managers, each part of the application, the edges and the users. It follows
// failure/application_after.cpp, and tests/comparisons/page compares the results with those of `simulate`.
/* global partitionAfter, edgesAfter, clientsAfter, sharesAfter, lossOf, withUnplaced, mostReached, placesLeft,
   sidesOf, outcomeOf, stops, blockersOf, dataLostOf */
/* exported judgeFailure, judgeSuggestion */

/** @type {(hosts: MemberHost[], swarm: Part, loss: Loss, partition: Partition) => number[]} */
function leadersOf(hosts, swarm, loss, { regionOf, reaches }) {
  const regions = placesLeft(hosts, swarm, loss).map((place) => regionOf[place]);
  return [...new Set(regions)].filter((from) => regions.filter((to) => reaches(from, to)).length >= swarm.needs);
}

/** @type {(after: After, loss: Loss, outcome: Outcome) => Managers} */
function managersAfter({ hosts, partition }, loss, outcome) {
  const { members, needs } = outcome.part;
  const places = placesLeft(hosts, outcome.part, loss);
  const sizes = partition
    ? sidesOf(hosts, loss, partition).map(
        (side) => places.filter((place) => side.has(partition.regionOf[place])).length,
      )
    : [places.length];
  const left = Math.max(0, ...sizes);
  return { kept: !stops(outcome), left, up: places.length, members, needs, doubt: outcome.state === "unknown" };
}

/** @type {(facts: Facts, hosts: MemberHost[], targets: Target[]) => Judged} */
function judgeFailure(facts, hosts, targets) {
  const loss = lossOf(facts, hosts, targets);
  const partition = partitionAfter(facts, hosts, loss);
  const split = partition !== null && sidesOf(hosts, loss, partition).length > 1;
  const swarm = facts.parts.find((part) => part.kind === "swarm" && !part.unchecked);
  const leaders = swarm && partition ? leadersOf(hosts, swarm, loss, partition) : [];
  const edges = edgesAfter(facts, loss);
  const after = { facts, hosts, swarm, partition, leaders, clients: clientsAfter(facts, loss, edges) };
  const unplaced = withUnplaced(facts, loss);
  const outcomes = facts.parts.map((part) => outcomeOf(after, part, loss, unplaced));
  const counted = swarm ? managersAfter(after, loss, outcomes[facts.parts.indexOf(swarm)]) : null;
  // Managers that are made up promise nothing, so they are shown only when they lose their quorum.
  const managers = counted && (facts.hasLayout || !counted.kept) ? counted : null;
  const shares = facts.dns && sharesAfter(facts.dns, loss, edges);
  const blockedBy = blockersOf(facts.parts, outcomes);
  const dataLost = facts.parts.map((part) => (targets.length > 0 ? dataLostOf(after, part, loss) : null));
  const balancers = hosts.flatMap((host, number) =>
    (host.role === 1 ? [{ nodes: host.nodes, up: !loss.hosts[number] }] : []));
  const { clients } = after;
  return { loss, partition, split, managers, outcomes, blockedBy, dataLost, edges, shares, clients, balancers };
}

/**
 * An additional manager fails with its place. The links of a new site are unknown; `doubt` is set if they matter.
 * @type {(suggestion: Suggestion, judged: Judged) => Managers}
 */
function judgeSuggestion({ managers, needs }, { loss, partition }) {
  const up = managers.filter(
    ({ host, place, domains }) =>
      !loss.hosts[host] && !loss.places[place] && !domains.some((domain) => loss.domains.has(domain)),
  );
  const places = up.map((manager) => manager.place).filter((place) => place >= 0);
  const left = mostReached(partition, places) + up.length - places.length;
  const doubt = left < needs && up.length >= needs && places.length < up.length;
  return { kept: left >= needs || doubt, left, up: up.length, members: managers.length, needs, doubt };
}
