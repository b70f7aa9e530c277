// Finds the places and the spots that a failure takes, and counts them. It follows application/losses.cpp.
/* exported spotsOf, spotsIn, lossOf, withDown, withUnplaced, countIn */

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

/** @type {(facts: Facts, loss: Loss) => Loss} With the nodes that may be in a failed place, as no label says. */
function withUnplaced(facts, loss) {
  const unplaced = new Set(loss.named.flatMap((place) => spotsIn(facts.unplaced[facts.levels[place]] || [])));
  return withDown(loss, (spot) => unplaced.has(spot));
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
