// The types of the facts that C++ embeds in the page, and of what the script makes of them. Only the linter reads this.
//
// A host is where a member of a part can be: a node, a machine of an autoscaled pool, or something outside the layout.
// Places, hosts, declared domains, sets, parts and regions are numbers, and -1 stands for none.

/** @typedef {number[]} Runs First and end of each run of consecutive hosts. */
/** @typedef {number} Holder What a load balancer fails with: a host, or -1 - place. */

/**
 * @typedef {object} Group As application::Group.
 * @property {number} count
 * @property {Runs} fixed
 * @property {number[][]} branches Set, members on a host at most, least, most.
 * @property {number} restartsOn A set.
 * @property {number[] | null} room The sets open and safe, full, and 1 for at_deploy.
 * @property {number} attempts
 * @property {number[]} waits What its settings add to a restart if one of its nodes is lost, and if several are.
 * @property {boolean} holdsVolume
 * @property {Runs} servers
 *
 * @typedef {object} Part As application::Part.
 * @property {string} id
 * @property {string} kind
 * @property {boolean} required
 * @property {string} optional "tool", "job", "off" or "declared"; empty if it is not.
 * @property {boolean} member A quorum stands for it.
 * @property {number[]} uses Parts, as the next two.
 * @property {number[]} routes
 * @property {number[]} includes
 * @property {number} members
 * @property {number} up
 * @property {number} needs
 * @property {number} needsAtBest
 * @property {number} importance The lower, the more it matters.
 * @property {string} unchecked Empty if it is checked.
 * @property {boolean} failsOver The loss of a member interrupts it, for a time that is not known.
 * @property {number} unseen
 * @property {string} always Why its state is not known; empty for no such doubt, as the next two.
 * @property {string} ifLost
 * @property {string} ifRestarted
 * @property {boolean} nearData Its data stays in a zone or region, where Swarm may happen to restart it.
 * @property {number} unsure A set.
 * @property {string} note
 * @property {string} why Why a part stays down although the managers work, or why it is not checked.
 * @property {Group[]} groups
 *
 * @typedef {object} Region As in edges::Network.
 * @property {number} place
 * @property {boolean} edge
 * @property {number[]} zones Places.
 * @property {Holder[]} balancers
 * @property {number} relay The host that forwards the packets of tunnels.
 * @property {(number | number[])[]} arcs A region; or a region, and the zones at which the link begins and ends.
 *
 * @typedef {object} Dns
 * @property {boolean} dropsDarkEdges The health check notices an edge that reaches no home.
 * @property {{place: number, balancers: Holder[]}[]} entrances
 * @property {{users: number, order: number[]}[]} clients A share of the users, and the entrances that they get.
 *
 * @typedef {object} Suggestion
 * @property {string} title
 * @property {number} needs
 * @property {{host: number, place: number, domains: number[]}[]} managers
 *
 * @typedef {object} Facts
 * @property {string} input The spec, as words of a command.
 * @property {number} restartSeconds
 * @property {number} newLeaderSeconds
 * @property {string} heartbeatNote Empty if the heartbeat is known to be the default.
 * @property {number} failoverSeconds 0 without DNS.
 * @property {boolean} decentralized
 * @property {boolean} hasLayout Otherwise the nodes are made up, and the managers are not shown.
 * @property {boolean} hasApplication The input has services of its own that run in a Swarm.
 * @property {number[][]} hosts Runs: place, role, the nodes that each host counts for, 1 if down now, their number.
 * @property {number[]} parents By place.
 * @property {number[]} levels By place.
 * @property {Record<number, {hosts: Runs, places: number[]}>} domains
 * @property {Record<number, Runs>} unplaced By level, the nodes whose place of this level is not known.
 * @property {Runs[]} sets
 * @property {Part[]} parts
 * @property {Suggestion[]} suggestions
 * @property {boolean} linked The spec has links. Otherwise every place reaches every other.
 * @property {boolean} tunnels
 * @property {Region[]} regions Empty without links and edges.
 * @property {number[][]} next With links and tunnels: by region and destination, the next region.
 * @property {{region: number, homes: number[], hops: number[][]}[]} edges
 * @property {Dns | null} dns
 */

/**
 * @typedef {{place: number, role: number, nodes: number, down: boolean}} MemberHost
 * @typedef {{places: number[], domains: number[], hosts: number[]}} Target What a reference names.
 *
 * @typedef {object} Loss
 * @property {boolean[]} places Down as a whole.
 * @property {boolean[]} hosts
 * @property {number[]} before By host, how many of those before it are down.
 * @property {Set<number>} domains
 * @property {number[]} named The places that were failed.
 *
 * @typedef {object} Partition
 * @property {number[]} regionOf By place; -1 at an edge.
 * @property {(from: number, to: number) => boolean} reaches
 *
 * @typedef {object} After What all parts are judged with.
 * @property {Facts} facts
 * @property {MemberHost[]} hosts
 * @property {Part | undefined} swarm
 * @property {Partition | null} partition
 * @property {number[]} leaders The regions of the managers that may lead after a partition.
 *
 * @typedef {object} Undecided The members of a group whose nodes Swarm chooses.
 * @property {number} all
 * @property {number} count Those that find no room on lost hosts.
 * @property {number[]} room By region.
 *
 * @typedef {object} Count What a loss takes from a part, as in application/part_outcome.cpp.
 * @property {number[]} lost At worst and at best, as the next.
 * @property {number[]} movable
 * @property {number} restarted
 * @property {number} waiting
 * @property {string} obstacle
 * @property {boolean} touched
 * @property {number} wait
 *
 * @typedef {object} Outcome As application::Outcome.
 * @property {Part} part
 * @property {string} state One of STATES.
 * @property {string} cause A key of CAUSES, "already", "too few", or the reason for a doubt.
 * @property {number} left
 * @property {number} best
 * @property {number} seconds
 * @property {boolean} [cutOff] It counts as stopped only because the managers do not reach it.
 * @property {Part} [through] Of the entry: the state is that of this part, which it includes.
 *
 * @typedef {{kept: boolean, left: number, up: number, members: number, needs: number, doubt: boolean}} Managers
 * @typedef {{place: number, up: boolean, home: number}} EdgeAfter `home` is a place.
 * @typedef {{users: Map<number, number>, served: number}} Shares By place; a home has the users of its edges too.
 *
 * @typedef {object} Judged
 * @property {Loss} loss
 * @property {Partition | null} partition
 * @property {boolean} split Nodes of the Swarm that are up do not all reach each other.
 * @property {Managers | null} managers
 * @property {Outcome[]} outcomes By part.
 * @property {Outcome[][]} blockedBy By part, the stopped ones that it cannot work without.
 * @property {EdgeAfter[]} edges
 * @property {Shares | null} shares
 *
 * @typedef {object} Row
 * @property {string} id
 * @property {string} name
 * @property {string} fate Of the part itself.
 * @property {string} [blocked] The fate that is shown instead, if the part runs and one that it uses does not.
 * @property {boolean} [optional]
 * @property {string} words
 * @property {string} detail
 */
