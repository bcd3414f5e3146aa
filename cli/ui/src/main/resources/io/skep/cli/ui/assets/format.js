// Formats numbers and times, and matches search text.

import { serverTime } from "./api.js";

/** @import {Tone} from "./types.js" */

/** @type {Tone[]} */
export const WORST_FIRST = ["error", "warning", "busy", "idle", "ok"];

export const collator = new Intl.Collator("en", { numeric: true });

/**
 * @param {number} number
 * @param {string} noun
 */
export function count(number, noun) {
  return `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;
}

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => number} amount
 */
export function sum(items, amount) {
  return items.reduce((total, item) => total + amount(item), 0);
}

/** @param {number} nanoCpus */
export function cpus(nanoCpus) {
  return (nanoCpus / 1e9).toLocaleString("en", { maximumFractionDigits: 2 });
}

/** @param {number} bytes */
export function gibibytes(bytes) {
  return (bytes / 2 ** 30).toLocaleString("en", { maximumFractionDigits: 1 });
}

/** @param {string} time */
export function relative(time) {
  const offset = (Date.parse(time) - serverTime()) / 1000;
  const seconds = Math.abs(offset);
  if (seconds < 2) return "just now";
  const span =
    seconds < 60 ? `${Math.floor(seconds)} s`
    : seconds < 3600 ? `${Math.floor(seconds / 60)} min`
    : seconds < 2 * 86400 ? `${Math.floor(seconds / 3600)} h`
    : seconds < 730 * 86400 ? `${Math.floor(seconds / 86400)} days`
    : `${Math.floor(seconds / (365 * 86400))} years`;
  return offset < 0 ? `${span} ago` : `in ${span}`;
}

/** @param {string} text */
export function capitalize(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** @param {string} argument */
export function shellQuote(argument) {
  return /^[\w@%+=:,./-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", "'\\''")}'`;
}

/**
 * Returns whether every word of the query occurs in one of the fields.
 *
 * @param {string} query
 * @param {string[]} fields
 */
export function matches(query, fields) {
  const text = fields.join("\n").toLowerCase();
  return query.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}
