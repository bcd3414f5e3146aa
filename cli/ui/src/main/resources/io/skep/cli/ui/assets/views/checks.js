// The views of networks, certificates, drift and doctor's findings.

import { element } from "../dom.js";
import { matches } from "../format.js";
import { table, worstFirst } from "../table.js";
import { badge, card, command, empty, heading, meter, time } from "../widgets.js";
import { problemCard } from "./problems.js";

/** @import {Page} from "../types.js" */

const CERTIFICATE_KINDS = { swarm_ca: "Swarm CA", node: "Swarm node", tls_ca: "TLS CA", engine: "Engine", client: "Client" };

/** @param {Page} page */
export function findNetworks(page) {
  return page.fleet.networks.filter((network) => matches(page.query, [network.name, network.subnet]));
}

/** @param {Page} page */
export function networkTable(page) {
  const list = table(page, "networks", worstFirst(findNetworks(page)), [
    { title: "Network", value: (network) => `${network.name} ${network.subnet}`, cell: (network) => element("span.name", {}, network.name) },
    { title: "Subnet", value: (network) => network.subnet, cell: (network) => element("span.mono", {}, network.subnet) },
    {
      title: "Addresses used",
      value: (network) => network.used / network.capacity,
      cell: ({ used, capacity, tone }) => meter(used, capacity, tone, `${used} / ${capacity}`),
    },
    { title: "Free", wide: true, value: (network) => network.capacity - network.used },
  ]);
  return card(page, { title: "Subnets", source: "swarm" }, list || empty(page, "swarm", "No swarm networks."));
}

/** @param {Page} page */
export function networksView(page) {
  return [heading("Networks", "Tasks, services and nodes each take an address. A full subnet keeps new tasks from starting."), networkTable(page)];
}

/** @param {Page} page */
export function certificatesView(page) {
  const found = page.fleet.certificates.filter((certificate) => matches(page.query, [certificate.name, CERTIFICATE_KINDS[certificate.kind]]));
  const list = table(page, "certificates", found, [
    { title: "Name", value: ({ name, kind }) => `${name} ${kind}`, cell: ({ name }) => element("span.name", {}, name) },
    {
      title: "Status",
      value: ({ tone }) => tone,
      cell: ({ tone, expires }) => badge(tone, tone === "ok" ? "valid" : Date.parse(expires) < Date.now() ? "expired" : "to renew"),
    },
    { title: "Kind", value: ({ kind }) => CERTIFICATE_KINDS[kind] },
    { title: "Expires", value: ({ expires }) => expires, cell: ({ expires }) => time(expires) },
    { title: "Date (UTC)", wide: true, value: ({ expires }) => expires.slice(0, 10) },
  ]);
  return [
    heading("Certificates", "Engines renew their swarm node certificates by themselves. An apply renews the TLS certificates."),
    card(page, { title: "By expiry", source: "hosts" }, list || empty(page, "hosts", "No certificates were found.")),
  ];
}

/** @param {Page} page */
export function driftView(page) {
  const found = page.fleet.drift.filter((drift) => matches(page.query, [drift.address, ...drift.attributes]));
  const list = table(page, "drift", found, [
    { title: "Resource", value: ({ address }) => address, cell: ({ address }) => element("span.name.mono", {}, address) },
    { title: "Status", value: ({ gone }) => Number(gone), cell: ({ gone }) => (gone ? badge("error", "removed") : badge("warning", "changed")) },
    {
      title: "Attributes",
      value: ({ attributes }) => attributes.join(),
      cell: ({ attributes }) => element("span.chips", {}, attributes.map((name) => element("span.chip", {}, name))),
    },
  ]);
  return [
    heading("Drift", "What was changed outside of skep. A plan shows the values, and an apply restores them."),
    card(page, { title: "Resources", source: "hosts", note: command(page, `${page.fleet.invocation} plan`) }, list || empty(page, "hosts", "No drift.")),
  ];
}

/** @param {Page} page */
export function doctorView(page) {
  const { problems, sources, invocation } = page.fleet;
  const off = sources.doctor.polling === "off";
  return [
    heading("Doctor", "The problems, with the checks of clocks, disks, kernels, DNS and engines. Run the command to check the ports between hosts too."),
    problemCard(page, problems),
    card(
      page,
      { title: "Checks", source: "doctor", note: command(page, `${invocation} doctor`) },
      off
        ? element("p.empty", {}, "The checks of the hosts are turned off by -doctor-interval=0.")
        : empty(page, "doctor", problems.length > 0 ? "The findings are among the problems above." : "Doctor found nothing."),
    ),
  ];
}
