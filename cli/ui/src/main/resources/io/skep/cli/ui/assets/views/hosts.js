// The hosts as a map and as a table, and the page of one host.

import { element } from "../dom.js";
import { collator, count, cpus, gibibytes, matches, shellQuote } from "../format.js";
import { STATUS_COLUMN, table, worstFirst } from "../table.js";
import { badge, card, command, empty, facts, heading, itemLink, meter, route, time } from "../widgets.js";
import { problemCard, problemsOfHost } from "./problems.js";
import { taskCard, tasksByHost } from "./tasks.js";
import { volumeCard } from "./volumes.js";

/** @import {Host, Page} from "../types.js" */
/** @import {ServiceTask} from "./tasks.js" */

/** A larger fleet gets one small cell for each host. */
const MAX_TILES = 30;
const MAX_DOTS = 24;

/** @param {Host} host */
function isManager(host) {
  return host.role === "leader" || host.role === "manager";
}

/** @param {ServiceTask[]} tasks */
function running(tasks) {
  return tasks.filter((task) => task.current && task.status === "running");
}

/** @param {Page} page */
export function findHosts(page) {
  return page.fleet.hosts
    .filter((host) =>
      matches(page.query, [host.name, host.alias, host.address, host.role, host.status, host.engine, host.driver, ...(host.node?.labels ?? [])]),
    )
    .sort((a, b) => Number(isManager(b)) - Number(isManager(a)) || collator.compare(a.name, b.name));
}

/**
 * @param {Host} host
 * @param {"nanoCpus" | "memoryBytes"} resource
 */
export function reservation({ node }, resource) {
  if (!node?.capacity[resource]) return "";
  const [reserved, capacity] = [node.reserved[resource], node.capacity[resource]];
  const text = resource === "nanoCpus" ? `${cpus(reserved)} / ${cpus(capacity)}` : `${gibibytes(reserved)} / ${gibibytes(capacity)} GiB`;
  return meter(reserved, capacity, reserved > 0.9 * capacity ? "warning" : "busy", text);
}

/** @param {Host} host */
export function hostLabels(host) {
  return !!host.node?.labels.length && element("span.chips", {}, host.node.labels.map((label) => element("span.chip", { title: label }, label)));
}

/** @param {Page} page */
export function hostTable(page) {
  const tasks = tasksByHost(page.fleet);
  const list = table(page, "hosts", worstFirst(findHosts(page)), [
    { title: "Host", value: (host) => host.name, cell: (host) => itemLink(route("hosts", host.id), host.name) },
    STATUS_COLUMN,
    { title: "Role", value: (host) => host.role },
    { title: "Address", wide: true, value: (host) => host.address, cell: (host) => element("span.mono", {}, host.address) },
    { title: "Engine", wide: true, value: (host) => host.engine },
    { title: "Tasks", value: (host) => running(tasks.get(host.id) ?? []).length },
    { title: "CPUs reserved", wide: true, value: (host) => host.node?.reserved.nanoCpus ?? 0, cell: (host) => reservation(host, "nanoCpus") },
    { title: "Memory reserved", wide: true, value: (host) => host.node?.reserved.memoryBytes ?? 0, cell: (host) => reservation(host, "memoryBytes") },
    { title: "Labels", wide: true, value: (host) => host.node?.labels.join() ?? "", cell: hostLabels },
  ]);
  return card(page, { title: page.query ? "Matching hosts" : "All hosts", source: hostSource(page), note: tally(findHosts(page)) }, list || empty(page, "state", "No hosts."));
}

/** @param {Page} page */
function hostSource({ fleet }) {
  return fleet.quorum ? "swarm" : "hosts";
}

/** @param {Host[]} hosts */
function tally(hosts) {
  const kinds = new Map(worstFirst(hosts).map((host) => [host.status, host.tone]));
  return element("span.chips", {}, [...kinds].map(([status, tone]) => badge(tone, `${hosts.filter((host) => host.status === status).length} ${status}`)));
}

/** @param {Page} page */
export function hostMap(page) {
  const hosts = findHosts(page);
  const tasks = tasksByHost(page.fleet);
  const compact = hosts.length > MAX_TILES;
  const tiles = hosts.filter((host) => !compact || isManager(host));
  const cells = hosts.filter((host) => compact && !isManager(host));
  return card(
    page,
    { title: "Hosts", source: hostSource(page), note: tally(hosts) },
    tiles.length > 0 && element(".host-tiles", {}, tiles.map((host) => tile(host, tasks.get(host.id) ?? []))),
    cells.length > 0 && element(".host-cells", {}, cells.map(cell)),
  );
}

/**
 * @param {Host} host
 * @param {ServiceTask[]} tasks
 */
function tile(host, tasks) {
  const current = tasks.filter((task) => task.current && task.status !== "complete");
  const dots = current.slice(0, MAX_DOTS).map((task) => element(`i.${task.tone}`, { title: `${task.name}: ${task.status}` }));
  return element(
    `a.host-tile.${host.tone}`,
    { href: route("hosts", host.id), "data-item": "", "data-key": host.id },
    element("span.name.clip", { title: host.name }, host.name),
    element("span.note", {}, [host.role, host.node && count(running(tasks).length, "task")].filter(Boolean).join(" · ") || host.address),
    host.tone === "ok" ? element("span.dots", {}, dots, current.length > MAX_DOTS && "…") : badge(host.tone, host.status),
  );
}

/** @param {Host} host */
function cell(host) {
  const label = `${host.name}: ${host.status}`;
  // Healthy cells are not tab stops, or the keyboard would need hundreds of presses to pass them. The table has them all.
  const attributes = host.tone === "ok" ? { tabindex: -1 } : { "data-item": "" };
  const mark = { error: "×", warning: "!", busy: "·", idle: "–", ok: "" }[host.tone];
  return element(`a.${host.tone}`, { href: route("hosts", host.id), title: label, "aria-label": label, "data-key": host.id, ...attributes }, mark);
}

/** @param {Page} page */
export function hostsView(page) {
  const { hosts } = page.fleet;
  return [heading("Hosts", `${count(hosts.length, "host")}, ${count(hosts.filter(isManager).length, "manager")}`), hostTable(page)];
}

/**
 * @param {Page} page
 * @param {string} id
 */
export function hostView(page, id) {
  const { fleet } = page;
  const host = fleet.hosts.find((candidate) => candidate.id === id);
  if (!host) return [heading(id, "This host is not in the state.")];
  const certificates = fleet.certificates.filter((certificate) => certificate.name === host.name);
  const expiry = (/** @type {string} */ kind) => certificates.filter((each) => each.kind === kind).map((each) => time(each.expires))[0];
  return [
    heading(host.name, host.reason || host.id, badge(host.tone, host.status)),
    problemCard(page, problemsOfHost(page, id)),
    card(
      page,
      { title: "Details", source: hostSource(page), note: host.driver && command(page, `${fleet.invocation} ssh ${shellQuote(host.id)}`) },
      facts([
        ["Name", host.alias],
        ["Role", host.role],
        ["Address", host.address],
        ["Driver", host.driver],
        ["Engine", host.engine],
        ["CPUs reserved", reservation(host, "nanoCpus")],
        ["Memory reserved", reservation(host, "memoryBytes")],
        ["Node certificate expires", expiry("node")],
        ["Engine certificate expires", expiry("engine")],
        ["Labels", hostLabels(host)],
      ]),
    ),
    host.node && taskCard(page, tasksByHost(fleet).get(id) ?? []),
    volumeCard(page, (volume) => volume.hostIds.includes(id)),
  ];
}
