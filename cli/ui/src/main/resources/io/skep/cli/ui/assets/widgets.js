// The small parts that all views share.

import { element, icon } from "./dom.js";
import { relative } from "./format.js";

/** @import {Content} from "./dom.js" */
/** @import {Page, SourceName, Tone} from "./types.js" */

const CIRCLE = "M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18z";

/** Each tone has a shape of its own, so that color is never the only signal. */
const TONE_ICONS = {
  error: `${CIRCLE}M9 9l6 6M15 9l-6 6`,
  warning: "M12 4L2.5 20h19zM12 10v4M12 17v.01",
  busy: "M12 3a9 9 0 1 1-9 9",
  idle: `${CIRCLE}M8.5 12h7`,
  ok: `${CIRCLE}M8 12.5l3 3 5-6`,
};

/** @param {Tone} tone */
export function toneIcon(tone) {
  return element(`span.tone-icon.${tone}`, { role: "img", "aria-label": tone }, icon(TONE_ICONS[tone]));
}

/**
 * @param {Tone} tone
 * @param {string} text
 */
export function badge(tone, text) {
  return element(`span.badge.${tone}`, {}, text);
}

/**
 * @param {string} view
 * @param {string} [subject]
 */
export function route(view, subject) {
  return subject ? `#/${view}/${encodeURIComponent(subject)}` : `#/${view}`;
}

/**
 * A link that j and k select.
 *
 * @param {string} href
 * @param {string} text
 */
export function itemLink(href, text) {
  return element("a.name", { href, "data-item": "" }, text);
}

/**
 * @param {Page} page
 * @param {string} id
 */
export function hostLink(page, id) {
  return element("a", { href: route("hosts", id) }, page.fleet.hosts.find((host) => host.id === id)?.name ?? id);
}

/**
 * @param {number} value
 * @param {number} max
 * @param {Tone} tone
 * @param {string} text
 */
export function meter(value, max, tone, text) {
  return element("span.meter", {}, element(`progress.${tone}`, { value, max: max || 1, "aria-label": text }), element("span", {}, text));
}

/** @param {string} at */
export function time(at) {
  return element("time", { datetime: at, title: new Date(at).toLocaleString() }, relative(at));
}

/**
 * Shows the `quoted` parts of one of skep's messages as code.
 *
 * @param {string} message
 */
export function prose(message) {
  return message.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? element("code", {}, part) : part));
}

/**
 * A command to copy. The part that all commands share is shortened, because it may contain long paths.
 *
 * @param {Page} page
 * @param {string} text
 */
export function command(page, text) {
  const prefix = text.startsWith(page.fleet.invocation) ? page.fleet.invocation : "";
  return element(
    "span.command",
    {},
    element("code", { title: text }, element("span.prefix", {}, prefix), text.slice(prefix.length)),
    element(
      "button",
      { "data-action": "copy", "data-value": text, "aria-label": `Copy ${text}`, title: "Copy" },
      icon(page.copied === text ? "M5 12.5l5 5 9-11" : "M9 9h11v11H9zM5 15H4V4h11v1"),
    ),
  );
}

/**
 * @param {Page} page
 * @param {SourceName} source
 */
export function isStale(page, source) {
  return page.failure !== "" || page.fleet.sources[source].stale;
}

/**
 * A titled panel, which says so if its source is stale.
 *
 * @param {Page} page
 * @param {{title: string, source: SourceName, note?: Content}} heading
 * @param {(Content | Content[])[]} content
 */
export function card(page, { title, source, note }, ...content) {
  const { at } = page.fleet.sources[source];
  const stale = isStale(page, source);
  return element(
    stale ? "section.card.stale" : "section.card",
    { "data-key": title },
    element(
      ".card-heading",
      {},
      element("h2", {}, title),
      stale && badge("warning", at ? `stale: read ${relative(at)}` : "not read"),
      element("span.note", {}, note),
    ),
    element(".card-body", {}, ...content),
  );
}

/**
 * Explains an empty list, which means nothing until its source has been read.
 *
 * @param {Page} page
 * @param {SourceName} source
 * @param {string} text
 */
export function empty(page, source, text) {
  const { at, error, polling } = page.fleet.sources[source];
  const waiting = polling === "paused" ? "This is read when the running operation has ended." : "Reading…";
  return element("p.empty", {}, page.query ? `Nothing matches “${page.query}”.` : at ? text : (error ?? waiting));
}

/** @param {[string, Content | Content[]][]} entries entries without a value are left out */
export function facts(entries) {
  return element(
    "dl.facts",
    {},
    entries.filter(([, value]) => value).map(([name, value]) => element("", {}, element("dt", {}, name), element("dd", {}, value))),
  );
}

/**
 * @param {string} name the list, as in `Page.expanded`
 * @param {string} text
 */
export function showAll(name, text) {
  return element("button.show-all", { "data-action": "expand", "data-value": name }, text);
}

/**
 * @param {string} title
 * @param {Content} [subtitle]
 * @param {Content} [status]
 */
export function heading(title, subtitle, status) {
  return element(".heading", { "data-key": "heading" }, element(".title", {}, element("h1", {}, title), status), element("p", {}, subtitle));
}
