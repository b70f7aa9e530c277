// Finds which regions still reach each other after a loss, which home region serves each edge, and where DNS sends the
// users. It follows links/reachability.cpp, edges/outage.cpp, geodns/dns_in_verdict.cpp and geodns/region_load.cpp.
// tests/comparisons/page compares the results.
/* exported partitionAfter, edgesAfter, clientsAfter, sharesAfter, neighbours, flood */
"use strict";

/** @type {(loss: Loss, holder: Holder) => boolean} */
const isUp = (loss, holder) => !(holder < 0 ? loss.places[-1 - holder] : loss.hosts[holder]);

/** @type {(loss: Loss, region: Region) => boolean} */
const regionIsUp = (loss, region) => region.zones.some((zone) => !loss.places[zone]);

/** @type {(loss: Loss, region: Region) => boolean} */
const relayIsUp = (loss, region) => region.relay >= 0 && !loss.hosts[region.relay];

/**
 * Returns the regions at the other end of the links that have lost none of their zones.
 * @type {(loss: Loss, region: Region) => number[]}
 */
function neighbours(loss, region) {
  return region.arcs.flatMap((arc) => {
    if (typeof arc === "number") return [arc];
    return loss.places[arc[1]] || loss.places[arc[2]] ? [] : [arc[0]];
  });
}

/** @type {(start: number, next: (from: number) => number[]) => Set<number>} */
function flood(start, next) {
  const reached = new Set([start]);
  for (const from of reached) for (const to of next(from)) reached.add(to);
  return reached;
}

/**
 * Tunnels have one route between two regions. It works while its links and relays are up.
 * @type {(facts: Facts, loss: Loss) => Partition["reaches"]}
 */
function reachByTunnels(facts, loss) {
  const linked = facts.regions.map((region) => new Set(neighbours(loss, region)));
  return (from, to) => {
    for (let here = from; here !== to; here = facts.next[here][to]) {
      const next = facts.next[here][to];
      if (!linked[here].has(next) || (next !== to && !relayIsUp(loss, facts.regions[next]))) return false;
    }
    return true;
  };
}

/** @type {(facts: Facts, loss: Loss) => Partition["reaches"]} */
function reachByLinks(facts, loss) {
  const up = facts.regions.map((region) => !region.edge && regionIsUp(loss, region));
  const side = up.map(() => -1);
  for (let first = 0; first < up.length; first++) {
    if (!up[first] || side[first] >= 0) continue;
    const reached = flood(first, (from) => neighbours(loss, facts.regions[from]).filter((to) => up[to]));
    for (const region of reached) side[region] = first;
  }
  return (from, to) => side[from] === side[to];
}

/**
 * Returns null if all remaining places reach each other.
 * @type {(facts: Facts, hosts: MemberHost[], loss: Loss) => Partition | null}
 */
function partitionAfter(facts, hosts, loss) {
  if (!facts.linked) return null;
  const regionOf = facts.parents.map(() => -1);
  facts.regions.forEach((region, number) => {
    if (!region.edge) regionOf[region.place] = number;
  });
  facts.parents.forEach((parent, place) => {
    if (parent >= 0 && regionOf[parent] >= 0) regionOf[place] = regionOf[parent];
  });
  const reaches = facts.next.length > 0 ? reachByTunnels(facts, loss) : reachByLinks(facts, loss);
  const left = hosts.filter((host) => !host.down && !loss.places[host.place]).map((host) => regionOf[host.place]);
  const regions = [...new Set(left)].filter((region) => region >= 0);
  return regions.every((from) => regions.every((to) => reaches(from, to))) ? null : { regionOf, reaches };
}

/** @type {(facts: Facts, loss: Loss) => EdgeAfter[]} */
function edgesAfter(facts, loss) {
  /** @type {(region: Region) => boolean} */
  const serves = (region) => region.balancers.some((holder) => isUp(loss, holder));
  return facts.edges.map((edge) => {
    const own = facts.regions[edge.region];
    const up = regionIsUp(loss, own) && (own.balancers.length === 0 || serves(own));
    const reached = flood(edge.region, (from) => {
      const region = facts.regions[from];
      if (facts.tunnels && !region.edge && !relayIsUp(loss, region)) return [];
      const open = neighbours(loss, region).filter((to) => regionIsUp(loss, facts.regions[to]));
      return facts.tunnels ? open.filter((to) => edge.hops.some((hop) => hop[0] === from && hop[1] === to)) : open;
    });
    const home = edge.homes.find((each) => up && reached.has(each) && serves(facts.regions[each]));
    return { place: own.place, up, home: home === undefined ? -1 : facts.regions[home].place };
  });
}

/** @type {(facts: Facts, loss: Loss, edges: EdgeAfter[]) => Clients} */
function clientsAfter({ clientPaths, dns, failoverSeconds, edgeNames }, loss, edges) {
  if (!clientPaths) return { state: "works", cause: "", seconds: 0, edges: [] };
  const { needed, dropsEdges, failsOver, nameServers } = clientPaths;
  const homeless = clientPaths.edges.filter((place) =>
    edges.some((edge) => edge.place === place && edge.up && edge.home < 0),
  );
  const names = homeless.map((place) => edgeNames[place]);
  if (names.length > 0 && !dropsEdges) return { state: "stops", cause: "no home", seconds: 0, edges: names };
  /** @type {(cause: string) => Clients} */
  const stopped = (cause) => ({ state: "stops", cause, seconds: 0, edges: [] });
  const answering = (dns ? dns.entrances : []).filter(
    ({ place, balancers }) =>
      needed.includes(place) && !homeless.includes(place) && balancers.some((holder) => isUp(loss, holder)),
  );
  if (needed.length > 0 && answering.length === 0) return stopped("no answer");
  if (!failsOver && answering.length < needed.length) return stopped("no failover");
  if (nameServers.length > 0 && nameServers.every((host) => loss.hosts[host])) return stopped("name servers");
  return { state: names.length > 0 ? "recovers" : "works", cause: "", seconds: failoverSeconds, edges: names };
}

/** @type {(dns: Dns, loss: Loss, edges: EdgeAfter[]) => Shares} */
function sharesAfter(dns, loss, edges) {
  const homes = new Map(edges.map((edge) => [edge.place, edge.home]));
  const dark = new Set(edges.filter((edge) => edge.home < 0).map((edge) => edge.place));
  const answers = dns.entrances.map(
    (entrance) =>
      entrance.balancers.some((holder) => isUp(loss, holder)) && !(dns.dropsDarkEdges && dark.has(entrance.place)),
  );
  /** @type {Shares} */
  const shares = { users: new Map(), served: 0 };
  for (const clients of dns.clients) {
    const first = clients.order.find((entrance) => answers[entrance]);
    if (first === undefined) continue;
    const place = dns.entrances[first].place;
    const home = homes.get(place);
    for (const to of home === undefined || home < 0 ? [place] : [place, home]) {
      shares.users.set(to, (shares.users.get(to) || 0) + clients.users);
    }
    if (home !== -1) shares.served += clients.users;
  }
  return shares;
}
