// Says how much data of a part is gone if the lost hosts never return. It follows application/lost_data.cpp.
/* global countIn, outcomeOf, promised, withUnplaced */
/* exported dataLostOf */

/** The amounts go from best to worst. */
const AMOUNTS = ["none", "recent", "unknown", "all"];

/** @type {(part: Part, data: PartData, loss: Loss, left: number) => string} */
function lostOfVolumes(part, data, loss, left) {
  if (part.groups.some((group) => countIn(loss, group.servers).lost > 0)) return "all";
  if (left === part.up || data.reach === "all") return "none";
  if (data.reach === "unknown") return "unknown";
  if (data.reach === "node" || data.places.some((place) => loss.places[place])) return "all";
  return data.uncertain ? "unknown" : "none";
}

/** @type {(part: Part, quorum: QuorumData, left: number) => string} */
function lostOfQuorum(part, { replication, copies, standbys, assumed, emptyPrimary }, left) {
  const taken = part.up - left;
  if (taken === 0) return "none";
  if (left === 0 || emptyPrimary) return "all";
  if (part.ifLost) return "unknown";
  if (copies > 0 && left < part.needs) return copies === 1 ? "all" : "unknown";
  if (replication === "unknown" || (copies > 0 && assumed)) return "unknown";
  if (replication === "asynchronous") return "recent";
  if (copies > 0) return "none";
  return taken <= (replication === "majority" ? Math.floor(part.members / 2) : standbys) ? "none" : "recent";
}

/** @type {(data: PartData, outcome: Outcome) => string} The part is the database or the storage. */
function lostOutside(data, outcome) {
  if (outcome.left === outcome.part.up) return promised(outcome) ? "none" : "unknown";
  if (outcome.left === 0 && !data.standby) return "all";
  return data.votes && promised(outcome) ? "none" : "unknown";
}

/** @type {(part: Part, arbiters: number[]) => Part} */
function withoutArbiters(part, arbiters) {
  const up = arbiters.reduce((sum, group) => sum - part.groups[group].count, part.up);
  return { ...part, up, groups: part.groups.filter((_, group) => !arbiters.includes(group)) };
}

/** @type {(after: After, part: Part, loss: Loss) => string | null} Returns null if the part has no data. */
function dataLostOf(after, part, loss) {
  const { data } = part;
  if (!data) return null;
  /** @type {(each: Part) => Outcome} A partition destroys nothing. */
  const outcomeFor = (each) => outcomeOf({ ...after, partition: null }, each, loss, withUnplaced(after.facts, loss));
  const outcome = outcomeFor(part);
  if (part.kind === "database" || part.kind === "storage") return lostOutside(data, outcome);
  const ofVolumes = lostOfVolumes(part, data, loss, outcome.left);
  const keepsReplica = data.replicas.some((each) => outcomeFor(after.facts.parts[each]).left > 0);
  if (ofVolumes === "all" && keepsReplica) return "recent";
  if (!data.quorum) {
    if (ofVolumes !== "none") return data.suspected && outcome.left > 0 ? "unknown" : ofVolumes;
    return data.cache && outcome.left < part.up ? "recent" : "none";
  }
  const { arbiters, replication } = data.quorum;
  const onlyArbiters = arbiters.length > 0 && outcomeFor(withoutArbiters(part, arbiters)).left === 0;
  const ofCopies = lostOfQuorum(part, data.quorum, onlyArbiters ? 0 : outcome.left);
  if (ofVolumes !== "none") return AMOUNTS[Math.min(AMOUNTS.indexOf(ofVolumes), AMOUNTS.indexOf(ofCopies))];
  return ofCopies !== "all" && outcome.state !== "stops" && replication !== "majority" ? ofCopies : "none";
}
