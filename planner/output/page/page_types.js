// Declares the types of the data that C++ embeds in the page, and of the script's results. Only the linter reads this.
//
// A part is one component of the application, such as a service. A host can run a member of a part: it is a node, a
// machine of an autoscaled pool, or something outside the layout. Places, hosts, declared domains, sets of hosts, parts
// and regions are given as indices, and -1 stands for none.

/** @typedef {number[]} Runs Each pair of numbers is a half-open range of hosts. */
/** @typedef {number} Holder A load balancer fails with this host, or with the place p if the value is -1 - p. */

/**
 * @typedef {object} Group Mirrors application::Group.
 * @property {number} count
 * @property {Runs} fixed
 * @property {number[][]} branches Each branch is [set, most members per host, fewest members, most members].
 * @property {number} restartsOn Lost members can restart on this set of hosts.
 * @property {number[] | null} capacity Free capacity is [set that may fill up, set that cannot, most full hosts,
 *   1 if a task may not fit even before a loss].
 * @property {number} attempts
 * @property {boolean} locked  A file server keeps the locks of a dead node for a while.
 * @property {number[]} waits The settings delay a restart by these seconds if [one node, several nodes] are lost.
 * @property {boolean} holdsVolume
 * @property {Runs} servers
 *
 * @typedef {object} Part Mirrors application::Part.
 * @property {string} id
 * @property {string} kind
 * @property {boolean} required
 * @property {string} optional The reason is "tool", "job", "off", "declared" or "stack", or "" if there is none.
 * @property {boolean} member The part belongs to a data quorum, which represents it.
 * @property {number[]} uses This list and the next two refer to parts.
 * @property {number[]} routes
 * @property {number[]} includes
 * @property {number} members
 * @property {number} up
 * @property {number} needs
 * @property {number} needsAtBest
 * @property {number} importance A part with a lower number matters more.
 * @property {string} unchecked The reason is empty if the part is checked.
 * @property {boolean} failsOver The loss of a member interrupts the part for an unknown time.
 * @property {number} unseen
 * @property {string} always This text and the next two say why the state is uncertain, or are empty.
 * @property {string} ifLost
 * @property {string} ifRestarted
 * @property {boolean} nearData The data stays in a zone or region, where Swarm may happen to restart the task.
 * @property {number} unsure The loss of a host in this set makes the state uncertain.
 * @property {string} note
 * @property {string} why Says why a part stays down although the managers work, or why it is not checked.
 * @property {Group[]} groups
 * @property {boolean} leavesData Swarm may start a lost task on a node that lacks its data.
 * @property {string[]} pauses These sentences apply if the part loses a member and still works.
 * @property {PartData | null} data
 *
 * @typedef {object} PartData
 * @property {string} reach The volumes are reached from one "node", one "place" or "all" nodes, or that is "unknown".
 * @property {number[]} places A volume of a zone or region is in one of these.
 * @property {boolean} uncertain
 * @property {boolean} suspected The tasks may form a cluster of an unknown system.
 * @property {boolean} cache
 * @property {number[]} replicas These parts keep a copy if the part loses its own.
 * @property {boolean} standby The external database has a standby that is no member.
 * @property {boolean} votes
 * @property {QuorumData | null} quorum
 * @property {Record<string, string>} words Maps an amount of lost data to a clause on the part.
 *
 * @typedef {object} QuorumData Mirrors model::DataQuorum.
 * @property {string} replication
 * @property {number} copies
 * @property {number} standbys
 * @property {boolean} assumed
 * @property {boolean} emptyPrimary
 * @property {number[]} arbiters These groups hold no data.
 *
 * @typedef {object} Region Mirrors a region of edges::Network.
 * @property {number} place
 * @property {boolean} edge
 * @property {number[]} zones The indices refer to places.
 * @property {Holder[]} balancers
 * @property {number} relay This host forwards the packets of tunnels.
 * @property {(number | number[])[]} arcs Each link is its target region, or [target region, start zone, end zone].
 *
 * @typedef {object} Dns
 * @property {boolean} dropsDarkEdges The health check notices an edge that reaches no home.
 * @property {{place: number, balancers: Holder[]}[]} entrances
 * @property {{users: number, order: number[]}[]} clients Each share of the users gets the entrances in this order.
 *
 * @typedef {{edges: number[], dropsEdges: boolean, needed: number[], failsOver: boolean, nameServers: number[]}}
 *   ClientPaths Mirrors application::ClientPaths.
 *
 * @typedef {object} Suggestion
 * @property {string} title
 * @property {number} needs
 * @property {{host: number, place: number, domains: number[]}[]} managers
 *
 * @typedef {object} Facts
 * @property {string} input These command-line words name the spec.
 * @property {{id: string, one: string, many: string, verb: string, verbs: string}[]} states This is the table of
 *   application/state_words.hpp.
 * @property {number} restartSeconds
 * @property {number} newLeaderSeconds
 * @property {Record<string, string[]>} missedGoals Has the goals that the loss of one domain or node breaks.
 * @property {string[]} otherGoals A failure can break these goals while every part works.
 * @property {Condition[]} conditions
 * @property {string[]} heartbeats The index is the number of lost managers.
 * @property {string} heartbeatNote The note is empty if the heartbeat is known to be the default.
 * @property {number} failoverSeconds The time is 0 without DNS.
 * @property {boolean} decentralized
 * @property {boolean} hasLayout Without a layout, the nodes are made up, and the managers are shown only
 *   without a quorum.
 * @property {boolean} hasApplication The input has services of its own that run in a Swarm.
 * @property {number[][]} hosts Each run of equal hosts is [place, role, nodes per host, 1 if down now, length].
 * @property {Runs} workers These nodes run tasks. The list is empty if the report does not count them.
 * @property {number[]} parents The index is the place.
 * @property {number[]} levels The index is the place.
 * @property {Record<number, {hosts: Runs, places: number[]}>} domains
 * @property {Record<number, Runs>} unplaced Maps a level to the nodes whose place at that level is not known.
 * @property {Runs[]} sets
 * @property {Part[]} parts
 * @property {Suggestion[]} suggestions
 * @property {boolean} linked The spec has links. Otherwise every place reaches every other.
 * @property {boolean} tunnels
 * @property {Region[]} regions The list is empty without links and edges.
 * @property {number[][]} next With links and tunnels, next[region][destination] is the next region on the route.
 * @property {{region: number, homes: number[], hops: number[][]}[]} edges
 * @property {Record<number, string>} edgeNames The key is the place.
 * @property {Dns | null} dns
 * @property {ClientPaths | null} clientPaths
 */

/**
 * @typedef {{place: number, role: number, nodes: number, down: boolean}} MemberHost
 * @typedef {{places: number[], domains: number[], hosts: number[]}} Target Lists everything that fails under one name.
 *
 * @typedef {object} Loss
 * @property {boolean[]} places Marks the places that are completely down.
 * @property {boolean[]} hosts
 * @property {number[]} before Element i counts the hosts below index i that are down.
 * @property {Set<number>} domains
 * @property {number[]} named The failure names these places, directly or through a declared domain.
 *
 * @typedef {object} Partition
 * @property {number[]} regionOf Maps a place to its region, or to -1 at an edge.
 * @property {(from: number, to: number) => boolean} reaches
 *
 * @typedef {object} After Holds the context in which all parts are evaluated.
 * @property {Facts} facts
 * @property {MemberHost[]} hosts
 * @property {Part | undefined} swarm
 * @property {Partition | null} partition
 * @property {number[]} leaders A manager in one of these regions may lead after a partition.
 * @property {Clients} clients
 *
 * @typedef {{state: string, cause: string, seconds: number, edges: string[]}} Clients Says whether DNS and the edges
 *   lead all clients to a load balancer.
 *
 * @typedef {object} Undecided Counts the members of a group whose nodes Swarm chooses.
 * @property {number} all
 * @property {number} count This many members do not fit on the lost hosts.
 * @property {number[]} capacity Each region has capacity for this many members.
 *
 * @typedef {object} Count Counts the members that a loss takes from a part, as in application/part_outcome.cpp.
 * @property {number[]} lost This pair and the next give the worst and the best case.
 * @property {number[]} movable
 * @property {number} restarted
 * @property {number} waiting
 * @property {string} obstacle
 * @property {boolean} touched
 * @property {number} wait
 *
 * @typedef {object} Outcome Mirrors application::Outcome.
 * @property {Part} part
 * @property {string} state The state is one of STATES.
 * @property {string} cause The cause is a key of CAUSES, "already", "too few", or the reason for an uncertainty.
 * @property {number} left
 * @property {number} best
 * @property {number} seconds
 * @property {boolean} [cutOff] The part counts as stopped only because the managers do not reach it.
 * @property {string[]} [edges] The entry stops or pauses because these edges reach no home.
 * @property {Part} [through] The entry takes its state from this part, which it includes.
 *
 * @typedef {{kept: boolean, left: number, up: number, members: number, needs: number, doubt: boolean}} Managers
 * @typedef {{place: number, up: boolean, home: number}} EdgeAfter `home` is a place.
 * @typedef {{users: Map<number, number>, served: number}} Shares Keys are places. A home includes its edges' users.
 *
 * @typedef {object} Judged
 * @property {Loss} loss
 * @property {Partition | null} partition
 * @property {boolean} split Nodes of the Swarm that are up do not all reach each other.
 * @property {Managers | null} managers
 * @property {Outcome[]} outcomes The index is the part.
 * @property {Outcome[][]} blockedBy Lists the stopped parts that each part cannot work without.
 * @property {(string | null)[]} dataLost Says how much data of each part is gone if the failure lasts.
 * @property {EdgeAfter[]} edges
 * @property {Shares | null} shares
 * @property {Clients} clients
 * @property {{nodes: number, up: boolean}[]} balancers Includes those of the edges.
 *
 * @typedef {object} Condition
 * @property {number} part The number is -1 for the whole application.
 * @property {string} clause Its last {} stands for `things`.
 * @property {string[]} things
 * @property {boolean} always The condition also holds for a loss that leaves its part alone.
 *
 * @typedef {object} Row
 * @property {string} id
 * @property {string} name
 * @property {string} fate This state ignores the part's dependencies.
 * @property {string} [blocked] This state is shown instead if the part runs and one that it uses does not.
 * @property {boolean} [optional]
 * @property {string} words
 * @property {string} detail
 */
