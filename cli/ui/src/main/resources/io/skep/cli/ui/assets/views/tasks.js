// The task table that a host's and a service's page share.

import { element } from "../dom.js";
import { matches } from "../format.js";
import { STATUS_COLUMN, table, worstFirst } from "../table.js";
import { card, empty, itemLink, route, time } from "../widgets.js";

/** @import {Column} from "../table.js" */
/** @import {Fleet, Page, Task} from "../types.js" */

/** @typedef {Task & {service: string}} ServiceTask */

/** @type {Column<ServiceTask>[]} */
const COLUMNS = [
  { title: "Task", value: (task) => task.name, cell: (task) => itemLink(route("services", task.service), task.name) },
  STATUS_COLUMN,
  {
    title: "Host",
    value: (task) => task.host,
    cell: (task) => (task.hostId ? element("a", { href: route("hosts", task.hostId) }, task.host) : task.host),
  },
  { title: "Since", wide: true, value: (task) => task.since ?? "", cell: (task) => task.since && time(task.since) },
  { title: "Image", wide: true, value: (task) => task.image, cell: (task) => image(task.image) },
  { title: "Error", value: (task) => task.error, cell: (task) => element("span.wrap", {}, task.error) },
];

/**
 * Shows an image without its digest, and a built one without the prefix that all of them have.
 *
 * @param {string} name
 */
export function image(name) {
  return element("span.mono.clip", { title: name }, name.replace(/^localhost:0\/[^/]+\/|@.*/g, ""));
}

/**
 * Returns the tasks on each host, by host ID.
 *
 * @param {Fleet} fleet
 */
export function tasksByHost(fleet) {
  /** @type {Map<string, ServiceTask[]>} */
  const byHost = new Map(fleet.hosts.map((host) => [host.id, []]));
  const unmanaged = new Map(fleet.hosts.map((host) => [host.name, host.id]));
  for (const service of fleet.services) {
    for (const task of service.tasks) {
      byHost.get(task.hostId || (unmanaged.get(task.host) ?? ""))?.push({ ...task, service: service.name });
    }
  }
  return byHost;
}

/**
 * @param {Page} page
 * @param {ServiceTask[]} tasks
 */
export function taskCard(page, tasks) {
  const found = tasks.filter((task) => matches(page.query, [task.name, task.host, task.status, task.error, task.image]));
  const note = tasks.some((task) => !task.current) && "Includes the failed tasks that the swarm remembers";
  return card(page, { title: "Tasks", source: "swarm", note }, table(page, "tasks", worstFirst(found), COLUMNS) || empty(page, "swarm", "No tasks."));
}
