// How a service is defined, and why its tasks cannot be placed.

import { element } from "../dom.js";
import { matches } from "../format.js";
import { table } from "../table.js";
import { card, hostLink } from "../widgets.js";
import { hostLabels, reservation } from "./hosts.js";

/** @import {Page, Service} from "../types.js" */

/** The attributes that come first. The others follow in alphabetical order. */
const ORDER = ["constraints", "spread", "max_per_node", "platforms", "resources", "mount", "networks", "network", "secret", "config", "env", "update", "rollback"];

/** @param {string} name */
function rank(name) {
  return ORDER.includes(name) ? ORDER.indexOf(name) : ORDER.length;
}

/**
 * @param {Page} page
 * @param {Service} service
 */
export function definitionCard(page, { definition }) {
  const settings = definition.filter(({ name, lines }) => matches(page.query, [name, ...lines])).sort((a, b) => rank(a.name) - rank(b.name));
  const note = definition.some(({ lines }) => lines.some((line) => line.includes("(hidden)"))) && "Text that is not in the topology is hidden, because it may be a secret";
  return (
    settings.length > 0 &&
    card(
      page,
      { title: "Definition", source: "swarm", note },
      element(
        "dl.definition",
        {},
        settings.map(({ name, lines }) => element("", { "data-key": name }, element("dt", {}, name), element("dd", {}, lines.map((line) => element("p", {}, line))))),
      ),
    )
  );
}

/**
 * Says of each node why it does not take the task that waits.
 *
 * @param {Page} page
 * @param {Service} service
 */
export function obstacleCard(page, { obstacles }) {
  const hosts = new Map(page.fleet.hosts.map((host) => [host.id, host]));
  const rows = obstacles.flatMap(({ hostId, reason }) => {
    const host = hosts.get(hostId);
    return host ? [{ host, reason: reason || "no obstacle that skep can see; check generic resources, plugins and cluster volumes" }] : [];
  });
  const list = table(page, "obstacles", rows, [
    { title: "Host", value: ({ host }) => host.name, cell: ({ host }) => hostLink(page, host.id) },
    { title: "Obstacle", value: ({ reason }) => reason, cell: ({ reason }) => element("span.wrap", {}, reason) },
    { title: "Role", wide: true, value: ({ host }) => host.role },
    { title: "CPUs reserved", wide: true, value: ({ host }) => host.node?.reserved.nanoCpus ?? 0, cell: ({ host }) => reservation(host, "nanoCpus") },
    { title: "Memory reserved", wide: true, value: ({ host }) => host.node?.reserved.memoryBytes ?? 0, cell: ({ host }) => reservation(host, "memoryBytes") },
    { title: "Labels", wide: true, value: ({ host }) => host.node?.labels.join() ?? "", cell: ({ host }) => hostLabels(host) },
  ]);
  return list && card(page, { title: "Why no node is suitable", source: "swarm" }, list);
}
