// Judges a failure: the managers, each part of the application, the edges and the users. It follows
// failure/application_after.cpp, and tests/page compares the results with those of `simulate`.
/* global partitionAfter, edgesAfter, sharesAfter, lossOf, withUnplaced, mostReached, placesLeft, sidesOf, outcomeOf,
   stops, blockersOf */
/* exported judgeFailure, judgeSuggestion */

/** @type {(spots: Spot[], swarm: Part, loss: Loss, partition: Partition) => number[]} */
function leadersOf(spots, swarm, loss, { regionOf, reaches }) {
  const regions = placesLeft(spots, swarm, loss).map((place) => regionOf[place]);
  return [...new Set(regions)].filter((from) => regions.filter((to) => reaches(from, to)).length >= swarm.needs);
}

/** @type {(after: After, loss: Loss, outcome: Outcome) => Managers} */
function managersAfter({ spots, partition }, loss, outcome) {
  const { members, needs } = outcome.part;
  const places = placesLeft(spots, outcome.part, loss);
  const sizes = partition
    ? sidesOf(spots, loss, partition).map(
        (side) => places.filter((place) => side.has(partition.regionOf[place])).length,
      )
    : [places.length];
  const left = Math.max(0, ...sizes);
  return { kept: !stops(outcome), left, up: places.length, members, needs, doubt: outcome.state === "unknown" };
}

/** @type {(facts: Facts, spots: Spot[], targets: Target[]) => Judged} */
function judgeFailure(facts, spots, targets) {
  const loss = lossOf(facts, spots, targets);
  const partition = partitionAfter(facts, spots, loss);
  const split = partition !== null && sidesOf(spots, loss, partition).length > 1;
  const swarm = facts.parts.find((part) => part.kind === "swarm" && !part.gap);
  const leaders = swarm && partition ? leadersOf(spots, swarm, loss, partition) : [];
  const after = { facts, spots, swarm, partition, leaders };
  const unplaced = withUnplaced(facts, loss);
  const outcomes = facts.parts.map((part) => outcomeOf(after, part, loss, unplaced));
  const managers = swarm && facts.hasLayout ? managersAfter(after, loss, outcomes[facts.parts.indexOf(swarm)]) : null;
  const edges = edgesAfter(facts, loss);
  const shares = facts.dns && sharesAfter(facts.dns, loss, edges, edgesAfter(facts, lossOf(facts, spots, [])));
  return { loss, partition, split, managers, outcomes, blockedBy: blockersOf(facts.parts, outcomes), edges, shares };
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
