// Finds and counts the places and the hosts that a failure takes down. It follows application/losses.cpp.
/* exported hostsOf, hostsIn, lossOf, withDown, withUnplaced, countIn */

/** @type {(facts: Facts) => MemberHost[]} */
function hostsOf(facts) {
  return facts.hosts.flatMap(([place, role, nodes, down, count]) =>
    Array(count).fill({ place, role, nodes, down: down === 1 }),
  );
}

/** @type {(runs: Runs) => number[]} */
function hostsIn(runs) {
  const hosts = [];
  for (let i = 0; i < runs.length; i += 2) for (let host = runs[i]; host < runs[i + 1]; host++) hosts.push(host);
  return hosts;
}

/** @type {(facts: Facts, hosts: MemberHost[], targets: Target[]) => Loss} */
function lossOf(facts, hosts, targets) {
  const domains = new Set(targets.flatMap((target) => target.domains));
  const declared = [...domains].map((domain) => facts.domains[domain]);
  const named = [...targets, ...declared].flatMap((each) => each.places);
  const places = facts.parents.map(() => false);
  for (const place of named) places[place] = true;
  facts.parents.forEach((parent, place) => {
    if (places[parent]) places[place] = true;
  });
  const down = hosts.map((host) => host.down || places[host.place]);
  for (const host of targets.flatMap((target) => target.hosts)) down[host] = true;
  for (const host of declared.flatMap((domain) => hostsIn(domain.hosts))) down[host] = true;
  return withDown({ places, hosts: down, before: [], domains, named }, () => false);
}

/** @type {(loss: Loss, isDown: (host: number) => boolean) => Loss} Adds hosts to a copy of the loss. */
function withDown(loss, isDown) {
  const hosts = loss.hosts.map((already, host) => already || isDown(host));
  const before = [0];
  hosts.forEach((lost, host) => before.push(before[host] + Number(lost)));
  return { ...loss, hosts, before };
}

/** @type {(facts: Facts, loss: Loss) => Loss} Adds the unlabelled nodes that may be in a failed place. */
function withUnplaced(facts, loss) {
  const unplaced = new Set(loss.named.flatMap((place) => hostsIn(facts.unplaced[facts.levels[place]] || [])));
  return withDown(loss, (host) => unplaced.has(host));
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
