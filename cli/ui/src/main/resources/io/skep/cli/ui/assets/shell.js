// What surrounds the views: the navigation, the age of each source, and the tab's title and icon.

import { element, icon, update } from "./dom.js";
import { relative } from "./format.js";
import { certificatesView, doctorView, driftView, networksView } from "./views/checks.js";
import { hostView, hostsView } from "./views/hosts.js";
import { overview, verdict } from "./views/overview.js";
import { serviceView, servicesView } from "./views/services.js";
import { stackView, stacks, stacksView } from "./views/stacks.js";
import { volumesView } from "./views/volumes.js";
import { badge, isStale, route } from "./widgets.js";

/** @import {Content} from "./dom.js" */
/** @import {Fleet, Page, SourceName, Tone} from "./types.js" */

/**
 * @typedef {object} View
 * @property {string} name
 * @property {string} title
 * @property {string} path the icon
 * @property {(fleet: Fleet) => {tone: Tone}[]} items what the navigation counts
 * @property {(page: Page) => Content[]} render
 * @property {(page: Page, subject: string) => Content[]} [renderSubject]
 */

/** @type {[View, ...View[]]} */
export const VIEWS = [
  { name: "", title: "Overview", path: "M4 4h7v7H4zM14 4h6v4h-6zM14 11h6v9h-6zM4 14h7v6H4z", items: (fleet) => fleet.problems, render: overview },
  { name: "hosts", title: "Hosts", path: "M4 4h16v7H4zM4 14h16v6H4zM8 7.5h.01M8 17h.01", items: (fleet) => fleet.hosts, render: hostsView, renderSubject: hostView },
  { name: "services", title: "Services", path: "M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9", items: (fleet) => fleet.services, render: servicesView, renderSubject: serviceView },
  { name: "stacks", title: "Stacks", path: "M12 4l9 4-9 4-9-4zM3 12l9 4 9-4M3 16l9 4 9-4", items: stacks, render: stacksView, renderSubject: stackView },
  { name: "volumes", title: "Volumes", path: "M5 6a7 3 0 1 0 14 0a7 3 0 1 0-14 0v12a7 3 0 0 0 14 0V6M5 12a7 3 0 0 0 14 0", items: (fleet) => fleet.volumes, render: volumesView },
  { name: "networks", title: "Networks", path: "M9 3h6v5H9zM3 16h6v5H3zM15 16h6v5h-6zM12 8v4M6 16v-4h12v4", items: (fleet) => fleet.networks, render: networksView },
  { name: "certificates", title: "Certificates", path: "M12 3l7 3v6c0 4-3 7.5-7 9-4-1.5-7-5-7-9V6z", items: (fleet) => fleet.certificates, render: certificatesView },
  { name: "drift", title: "Drift", path: "M3 12h6l6-6h6M9 12l6 6h6", items: (fleet) => fleet.drift.map(() => ({ tone: "warning" })), render: driftView },
  { name: "doctor", title: "Doctor", path: "M3 12h4l3-7 4 14 3-7h4", items: () => [], render: doctorView },
];

/** @type {[SourceName, string][]} */
const SOURCES = [["state", "State"], ["swarm", "Swarm"], ["hosts", "Hosts and drift"], ["doctor", "Doctor"]];

/** @param {string} id */
export function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`index.html has no element #${id}`);
  return found;
}

/** Returns the view and the host or service that the URL names. */
export function currentRoute() {
  const [, name, subject = ""] = location.hash.split("/");
  const view = VIEWS.find((candidate) => candidate.name === name) ?? VIEWS[0];
  return { view, subject: new URLSearchParams(`subject=${subject}`).get("subject") ?? "" };
}

/** @param {Page} page */
export function render(page) {
  const { fleet } = page;
  const { view, subject } = currentRoute();
  const { tone, text } = verdict(page);
  document.title = `${fleet.problems.length > 0 ? `(${fleet.problems.length}) ` : ""}${fleet.topology} · skep`;
  const favicon = document.querySelector("link[rel=icon]");
  const iconFile = tone === "error" ? "icon-alert.svg" : "icon.svg";
  if (favicon?.getAttribute("href") !== iconFile && !page.failure) favicon?.setAttribute("href", iconFile);
  update(byId("announcement"), text);
  update(byId("identity"), element("strong.clip", {}, fleet.topology || "skep"), element("span.note.clip", {}, `${fleet.workspace} workspace`));
  update(byId("navigation"), VIEWS.map((each) => navigationLink(fleet, each, each === view)));
  update(byId("sources"), SOURCES.map(([source, title]) => sourceAge(page, source, title)));
  update(byId("liveness"), liveness(page));
  update(
    byId("view"),
    page.failure && element("p.banner.error", { role: "alert", "data-key": "failure" }, `${page.failure} The data below is stale.`),
    view.name && fleet.operation && element("a.banner.busy", { href: route(""), "data-key": "operation" }, `${fleet.operation.name} in progress, by ${fleet.operation.who}`),
    subject && element("a.back", { href: route(view.name), "data-key": "back" }, `← ${view.title}`),
    subject && view.renderSubject ? view.renderSubject(page, subject) : view.render(page),
  );
}

/**
 * @param {Fleet} fleet
 * @param {View} view
 * @param {boolean} current
 */
function navigationLink(fleet, { name, title, path, items }, current) {
  const all = items(fleet);
  const troubled = all.filter(({ tone }) => tone === "error" || tone === "warning");
  const tone = troubled.some((item) => item.tone === "error") ? "error" : "warning";
  return element(
    "a",
    { href: route(name), "aria-current": current && "page" },
    icon(path),
    title,
    troubled.length > 0
      ? element(`span.count.${tone}`, { title: `${troubled.length} in need of attention` }, troubled.length)
      : all.length > 0 && element("span.count", {}, all.length),
  );
}

/**
 * @param {Page} page
 * @param {SourceName} source
 * @param {string} title
 */
function sourceAge(page, source, title) {
  const { at, error, polling } = page.fleet.sources[source];
  const age = polling !== "on" ? polling : at ? relative(at) : error ? "failed" : "reading…";
  return element(isStale(page, source) ? "p.warning" : "p", { title: error ?? false }, title, element("span", {}, age));
}

/** @param {Page} page */
function liveness(page) {
  if (page.failure) return badge("error", "Disconnected");
  const stale = SOURCES.some(([source]) => isStale(page, source) && page.fleet.sources[source].polling === "on");
  return stale ? badge("warning", "Stale") : badge("ok", "Live");
}
