// What is read only for the open service: the CPU and memory that its tasks use, and its releases.

import { element } from "../dom.js";
import { table } from "../table.js";
import { card, meter, prose, time } from "../widgets.js";
import { image } from "./tasks.js";

/** @import {Page} from "../types.js" */

const NEAR_LIMIT = 0.9;

/**
 * @param {number} used
 * @param {number} limit 0 if there is none
 * @param {(amount: number) => string} format
 */
function amount(used, limit, format) {
  return limit > 0 ? meter(used, limit, used > NEAR_LIMIT * limit ? "warning" : "busy", `${format(used)} / ${format(limit)}`) : format(used);
}

/** @param {Page} page */
export function usageCard(page) {
  const { extras } = page;
  const list = table(page, "usage", extras?.value?.usage ?? [], [
    { title: "Task", value: ({ task }) => task },
    { title: "Host", wide: true, value: ({ host }) => host },
    { title: "CPUs", value: ({ usage }) => usage?.cpus ?? -1, cell: ({ usage }) => (usage ? amount(usage.cpus, usage.cpuLimit, (cpus) => cpus.toFixed(2)) : "not measured") },
    {
      title: "Memory",
      value: ({ usage }) => usage?.memory ?? "",
      cell: ({ usage }) => usage && amount(usage.memory, usage.memoryLimit, (bytes) => `${Math.round(bytes / 2 ** 20).toLocaleString("en")} MiB`),
    },
  ]);
  const failure = extras?.stale && element("p.banner.warning", {}, prose(`The tasks cannot be measured now. ${extras.error ?? ""}`));
  return card(page, { title: "Resource use", source: "swarm" }, failure || list || element("p.empty", {}, extras?.value ? "No task is running." : "Measuring…"));
}

/** @param {Page} page */
export function releaseCard(page) {
  const list = table(page, "releases", page.extras?.value?.releases ?? [], [
    { title: "Release", value: ({ title }) => title },
    { title: "State", value: ({ standing }) => standing },
    { title: "User", wide: true, value: ({ user }) => user },
    { title: "Time", wide: true, value: (release) => release.time ?? "", cell: (release) => release.time && time(release.time) },
    { title: "Image", value: (release) => release.image, cell: (release) => image(release.image) },
  ]);
  return list && card(page, { title: "Releases", source: "swarm" }, list);
}
