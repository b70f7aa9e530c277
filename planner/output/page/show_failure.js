// Stores the chosen failure in the page's URL, and shows its result. Names enter the page only as text.
/* global hostsOf, judgeFailure, judgeSuggestion, neighbours, managersRow, rowsOf, headlineOf, shareWords, listed,
   countWords, simulateCommand, boxOf, unneededWords, warningsOf, promiseOf */

/** @type {(selector: string) => HTMLElement[]} */
const all = (selector) => Array.from(document.querySelectorAll(selector));

/** @type {Facts} */
const embedded = JSON.parse(all("script[data-facts]")[0].dataset.facts || "");
const allHosts = hostsOf(embedded);
const untouched = judgeFailure(embedded, allHosts, []);
const ROLES = ["manager", "loadbalancer", "worker", "service"];
const OPEN_SERVICES = 6;
const PROMISING_SUMMARY = '.summary[data-worst="works"], .summary[data-worst="recovers"]';

/** @type {Map<string, Target>} */
const targets = new Map();
/** @type {string[]} The index is the place. */
const placeNames = [];

/** As in `simulate`, an ambiguous name refers to the place, or else to the node. */
function findTargets() {
  for (const button of [...all("[data-domain]>button"), ...all("[data-host]"), ...all(".tile[data-place]>button")]) {
    const { place, domain } = (button.parentElement || button).dataset;
    const [places, domains, hosts] = [place, domain, button.dataset.host].map((each) => (each ? [Number(each)] : []));
    targets.set(button.dataset.ref || "", { places, domains, hosts });
    if (place) placeNames[Number(place)] = button.dataset.ref || "";
  }
}

/** @type {(name: string) => string} The end of a name is enough if no other place or domain has it. */
function fullName(name) {
  if (targets.has(name)) return name;
  const role = ROLES.find((each) => name.endsWith(`:${each}`));
  if (role) return `${fullName(name.slice(0, -role.length - 1))}:${role}`;
  const ends = [...targets].filter(([full, target]) => target.hosts.length === 0 && full.endsWith(`.${name}`));
  return ends.length === 1 ? ends[0][0] : name;
}

/** @type {(name: string) => Target | undefined} Also accepts PLACE:ROLE. */
function targetOf(name) {
  const colon = name.lastIndexOf(":");
  const [place, role] = [placeNames.indexOf(name.slice(0, colon)), ROLES.indexOf(name.slice(colon + 1))];
  if (targets.has(name) || place < 0 || role < 0) return targets.get(name);
  /** @type {(inner: number) => boolean} */
  const inside = (inner) => inner >= 0 && (inner === place || inside(embedded.parents[inner]));
  const hosts = allHosts.flatMap((host, number) => (host.role === role && inside(host.place) ? [number] : []));
  return { places: [], domains: [], hosts };
}

/** @type {() => {failed: string[], layout: string}} */
function readAddress() {
  const values = new URLSearchParams(location.hash.slice(1).replace(/\+/g, "%2B"));
  const names = values.getAll("fail").flatMap((list) => list.split(","));
  const layout = values.get("layout") || "";
  const known = embedded.suggestions.some((_, i) => String(i) === layout);
  return { failed: [...new Set(names.filter(Boolean).map(fullName))], layout: known ? layout : "" };
}

/** @type {(failed: string[], layout: string) => void} */
function go(failed, layout) {
  chosen = { failed, layout };
  show();
  const values = failed.length > 0 ? [`fail=${failed.map(encodeURIComponent).join(",")}`] : [];
  if (layout !== "") values.push(`layout=${layout}`);
  history.replaceState(null, "", location.href.split("#")[0] + (values.length > 0 ? `#${values.join("&")}` : ""));
}

/** @type {(tag: string, data: Record<string, string>, ...children: (Node | string)[]) => HTMLElement} */
function element(tag, data, ...children) {
  const made = document.createElement(tag);
  for (const [key, value] of Object.entries(data)) made.setAttribute(key, value);
  made.append(...children);
  return made;
}

/** @type {(row: Row) => HTMLElement} */
function rowElement({ id, name, fate, blocked, words, detail }) {
  const state = element("span", { "data-fate": blocked || fate }, words);
  return element("li", { "data-part": id }, element("b", {}, name), state, element("p", {}, detail));
}

/** @type {(rows: Row[]) => HTMLElement[]} Many services with the same result are folded. */
function rowLists(rows) {
  const services = rows.filter((row) => row.id.startsWith("service:"));
  const folds = [...new Set(services.map((row) => row.words))]
    .map((words) => services.filter((row) => row.words === words))
    .filter((same) => same.length > OPEN_SERVICES);
  const folded = new Set(folds.flat());
  return [
    element("ul", {}, ...rows.filter((row) => !folded.has(row)).map(rowElement)),
    ...folds.map((same) => {
      const state = element("span", { "data-fate": same[0].blocked || same[0].fate }, same[0].words);
      const summary = element("summary", {}, element("b", {}, `${same.length} services`), " ", state);
      return element("details", {}, summary, element("ul", {}, ...same.map(rowElement)));
    }),
  ];
}

/** @type {(judged: Judged) => HTMLElement[]} */
function usersElements({ shares, edges }) {
  const homes = new Map(edges.filter((edge) => edge.up).map((edge) => [edge.place, edge.home]));
  const places = [...new Set([...(shares ? shares.users.keys() : []), ...homes.keys()])];
  places.sort((a, b) => Number(homes.get(b) === -1) - Number(homes.get(a) === -1) || a - b);
  const items = places.map((place) => {
    const item = element("li", { "data-region": placeNames[place] }, element("b", {}, placeNames[place]));
    const [share, home] = [shares && (shares.users.get(place) || 0), homes.get(place)];
    if (share !== null) item.append(element("meter", { value: String(share) }), element("span", {}, shareWords(share)));
    if (home === -1) item.append(element("p", { "data-fate": "stops" }, "This edge reaches no home."));
    else if (home !== undefined) item.append(element("p", {}, `An edge, served by ${placeNames[home]}.`));
    return item;
  });
  if (shares && shares.served < 1 - 1e-9) {
    const words = `${shareWords(1 - shares.served)} of the users get no answer.`;
    items.unshift(element("li", {}, element("p", { "data-fate": "stops" }, words)));
  }
  if (items.length === 0) return [];
  const made = [
    element("h3", {}, shares ? "Where DNS sends the users" : "Edges"),
    element("ul", { id: "users" }, ...items),
  ];
  if (shares && homes.size > 0)
    made.push(element("p", { class: "quiet" }, "The users of an edge count at its home too."));
  return made;
}

/**
 * Counts all nodes and the live nodes for each place and role.
 * @type {(loss: Loss) => {nodes: number[], up: number[]}[]}
 */
function countPlaces(loss) {
  const counts = embedded.parents.map(() => ({ nodes: [0, 0, 0, 0], up: [0, 0, 0, 0] }));
  allHosts.forEach((host, number) => {
    for (let place = host.place; place >= 0 && host.role >= 0; place = embedded.parents[place]) {
      counts[place].nodes[host.role] += host.nodes;
      if (!loss.hosts[number]) counts[place].up[host.role] += host.nodes;
    }
  });
  return counts;
}

/** @type {(judged: Judged) => void} */
function markPlaces({ loss, shares, edges }) {
  const homeless = new Set(edges.filter((edge) => edge.up && edge.home < 0).map((edge) => edge.place));
  const counts = countPlaces(loss);
  for (const shape of all("[data-place]")) {
    const place = Number(shape.dataset.place);
    const { nodes, up } = counts[place];
    const hit = nodes.some((count, role) => up[role] < count);
    shape.dataset.state = loss.places[place] || (hit && !up.some(Boolean)) ? "down" : hit ? "hit" : "up";
    // The counts of a place that is down are crossed out.
    const counted = countWords(shape.dataset.state === 'down' ? nodes : up, nodes);
    const oneDownOfEach = nodes.map((count) => count - 1);
    for (const words of shape.querySelectorAll(":scope>.counts")) {
      words.textContent = counted;
      words.setAttribute("data-longest", countWords(oneDownOfEach, nodes));
    }
    shape.toggleAttribute("data-homeless", homeless.has(place));
    const share = shares && shares.users.get(place);
    const served = homeless.has(place) ? "fails" : "gets";
    for (const words of shape.querySelectorAll(":scope>.users")) {
      words.textContent = share ? `${served} ${shareWords(share)} of the users` : "gets no users";
    }
  }
  for (const tile of all("[data-domain]"))
    tile.dataset.state = loss.domains.has(Number(tile.dataset.domain)) ? "down" : "up";
  for (const node of all("[data-host]")) node.dataset.state = loss.hosts[Number(node.dataset.host)] ? "down" : "up";
}

/** @type {(judged: Judged) => void} */
function markLines({ loss, edges }) {
  for (const line of all(".map [data-from]")) {
    const [from, to] = [Number(line.dataset.from), Number(line.dataset.to)];
    if (line.classList.contains("home")) {
      line.classList.toggle("idle", !edges.some((edge) => edge.place === from && edge.home === to));
      continue;
    }
    const ends = embedded.regions.filter((region) => region.place === from || region.place === to);
    const linked = neighbours(loss, ends[0]).some((other) => embedded.regions[other] === ends[1]);
    line.classList.toggle("off", !linked || ends.some((end) => end.zones.every((zone) => loss.places[zone])));
  }
}

/** @type {(judged: Judged) => void} */
function markGraph(judged) {
  for (const box of all("[data-parts]")) {
    const { fate, words } = boxOf(embedded, judged, (box.dataset.parts || "").split(" ").map(Number));
    box.dataset.fate = fate;
    for (const text of box.querySelectorAll(".fate")) text.textContent = words;
  }
}

/** @type {(rows: Row[], suggested: HTMLElement[]) => void} The suggested managers follow the current ones. */
function showRows(rows, suggested) {
  const [required, optional] = [rows.filter((row) => !row.optional), rows.filter((row) => row.optional)];
  all("#parts")[0].replaceChildren(...rowLists(required.slice(0, 1)), ...suggested, ...rowLists(required.slice(1)));
  all("#optional")[0].replaceChildren(...rowLists(optional));
  if (optional.length > 0) all("#optional")[0].prepend(element("h3", {}, "The application does not need these"));
}

/** @type {(judged: Judged, layout: string) => HTMLElement[]} */
function showSuggestion(judged, layout) {
  for (const change of all("[data-layout]")) change.hidden = change.dataset.layout !== layout;
  for (const input of document.querySelectorAll("input")) input.checked = input.value === layout;
  if (layout === "") return [];
  const suggestion = embedded.suggestions[Number(layout)];
  const row = managersRow(embedded, judgeSuggestion(suggestion, judged), "The links of the new site decide.");
  const state = element("span", { "data-fate": row.fate }, row.words);
  all("#verdict")[0].append(element("p", {}, "That is with today's managers. With the suggested ones: ", state));
  return [element("ul", { id: "suggested" }, rowElement({ ...row, id: "suggested", name: suggestion.title }))];
}

/** @type {(judged: Judged, rows: Row[], failed: string[]) => void} */
function showVerdict(judged, rows, failed) {
  const {managers, split} = judged;
  const verdict = all("#verdict")[0];
  const headline = headlineOf(embedded, rows, judged);
  if (managers) verdict.dataset.quorum = managers.kept ? "kept" : "lost";
  else delete verdict.dataset.quorum;
  // Before the first click, good news here would contradict a report that begins with bad news.
  const idle = failed.length === 0 && all(PROMISING_SUMMARY).length === 0;
  all("#try")[0].classList.toggle("idle", idle);
  all("#try")[0].classList.toggle("tried", failed.length > 0);
  if (idle && headline.fate === "works") Object.assign(headline, { fate: "idle", words: "No failure is chosen yet." });
  const promise = promiseOf(embedded, judged, failed);
  verdict.dataset.worst = promise.missesGoal && headline.fate !== "stops" ? "may-stop" : headline.fate;
  const nothing = allHosts.some((host) => host.down) ? "As the Swarm is now" : "Nothing is down";
  const down = failed.length === 0 ? nothing : `${listed(failed)} ${failed.length === 1 ? "is" : "are"} down`;
  const facts = [`${down}${split ? ", and the network is partitioned" : ""}.`, managers && rows[0].detail];
  verdict.replaceChildren(
    element("p", { class: "headline", "data-fate": headline.fate }, headline.words),
    ...promise.sentences.map((words) => element("p", { class: "promise" }, words)),
    element("p", {}, [...facts, unneededWords(embedded, judged)].filter(Boolean).join(" ")),
  );
}

function show() {
  const { failed, layout } = chosen;
  const named = failed.filter(targetOf);
  const judged =
    failed.length === 0
      ? untouched
      : judgeFailure(
          embedded,
          allHosts,
          named.flatMap((name) => targetOf(name) || []),
        );
  const rows = rowsOf(embedded, judged);
  showVerdict(judged, rows, named);
  const strangers = failed.filter((name) => !named.includes(name));
  if (strangers.length > 0) {
    if (all("#verdict")[0].dataset.worst !== "stops") all("#verdict")[0].dataset.worst = "may-stop";
    all("#verdict")[0].append(
      element("p", { id: "strangers" }, `Left out, because it is not on this page: ${listed(strangers)}.`),
    );
  }
  showRows(rows, showSuggestion(judged, layout));
  all("#warnings")[0].replaceChildren(...warningsOf(judged).map((words) => element("li", {}, words)));
  all("#clients")[0].replaceChildren(...usersElements(judged));
  const words = simulateCommand(embedded, failed).split(/( )/); // A line must not break inside "--fail".
  all("#command")[0].replaceChildren(...words.map((word) => (word === " " ? word : element("span", {}, word))));
  all('#restore')[0].toggleAttribute('disabled', failed.length === 0);
  all("#layout")[0].classList.toggle("suggesting", layout !== "");
  const pressed = new Set(named);
  for (const button of all("[data-ref]"))
    button.setAttribute("aria-pressed", String(pressed.has(button.dataset.ref || "")));
  markPlaces(judged);
  markLines(judged);
  markGraph(judged);
  fitBanner();
}

/** A banner that would cover half of the window scrolls with the page. */
function fitBanner() {
  const [board, banner] = [all(".board")[0], all(".banner")[0]];
  const isTall = banner.offsetHeight > innerHeight / 2;
  banner.classList.toggle("tall", isTall);
  board.style.setProperty("--banner", `${isTall ? 0 : banner.offsetHeight}px`);
}
/** @type {(event: Event) => void} */
function toggle(event) {
  const clicked = event.target instanceof Element && event.target.closest("[data-ref], .map [data-place]");
  if (!clicked) return;
  const name = clicked.getAttribute("data-ref") || placeNames[Number(clicked.getAttribute("data-place"))];
  const { failed, layout } = chosen;
  const top = clicked.getBoundingClientRect().top;
  go(failed.includes(name) ? failed.filter((each) => each !== name) : [...failed, name], layout);
  scrollBy(0, clicked.getBoundingClientRect().top - top); // A longer verdict must not move the tile under the pointer.
}

findTargets();
let chosen = readAddress();
for (const part of all(".scripted")) part.hidden = false;
all("#layout")[0].addEventListener("click", toggle);
all("#restore")[0].addEventListener("click", () => go([], chosen.layout));
addEventListener("keydown", (event) => {
  if (event.key === "Escape") go([], chosen.layout);
});
for (const input of document.querySelectorAll("input")) {
  input.addEventListener("change", () => go(chosen.failed, input.value));
}
addEventListener("resize", fitBanner);
addEventListener("hashchange", () => {
  chosen = readAddress();
  show();
});
show();
if (chosen.failed.length > 0) all("#try")[0].scrollIntoView();
