// A sortable table. It starts with the worst rows first, and with no more rows than a person scrolls through.

import { element } from "./dom.js";
import { WORST_FIRST, collator } from "./format.js";
import { badge, showAll } from "./widgets.js";

/** @import {Content} from "./dom.js" */
/** @import {Page, Tone} from "./types.js" */

/**
 * @template T
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: T) => string | number} value what the column is sorted by
 * @property {(row: T) => Content | Content[]} [cell] what it shows, if not its value
 * @property {boolean} [wide] whether it is hidden on a narrow screen
 */

const INITIAL_ROWS = 100;

/** @type {Column<{tone: Tone, status: string}>} */
export const STATUS_COLUMN = {
  title: "Status",
  value: (row) => WORST_FIRST.indexOf(row.tone),
  cell: (row) => badge(row.tone, row.status),
};

/**
 * Leaves out the columns that are empty in every row. Returns false if there are no rows.
 *
 * @template T
 * @param {Page} page
 * @param {string} name
 * @param {T[]} rows
 * @param {Column<T>[]} columns the first one identifies a row
 */
export function table(page, name, rows, columns) {
  const sorting = page.sorting.get(name);
  const sorted = sort(rows, sorting && columns[sorting.column], sorting?.descending ?? false);
  const shown = page.expanded.has(name) ? sorted : sorted.slice(0, INITIAL_ROWS);
  const used = columns.filter((column) => rows.some((row) => column.value(row) !== ""));
  const headers = used.map((column) =>
    element(
      column.wide ? "th.wide-only" : "th",
      { scope: "col", "aria-sort": sorting?.column === columns.indexOf(column) && (sorting.descending ? "descending" : "ascending") },
      element("button", { "data-action": "sort", "data-value": name, "data-column": columns.indexOf(column) }, column.title),
    ),
  );
  const body = shown.map((row) =>
    element(
      "tr",
      { "data-key": columns[0]?.value(row) },
      used.map(({ wide, cell, value }) => element(wide ? "td.wide-only" : "td", {}, (cell ?? value)(row))),
    ),
  );
  return (
    rows.length > 0 &&
    element(
      ".table",
      { "data-key": name },
      element("table", { "aria-label": name }, element("thead", {}, element("tr", {}, headers)), element("tbody", {}, body)),
      shown.length < rows.length && showAll(name, `Show all ${rows.length}`),
    )
  );
}

/**
 * @template {{tone: Tone}} T
 * @param {T[]} rows
 */
export function worstFirst(rows) {
  return rows.toSorted((a, b) => WORST_FIRST.indexOf(a.tone) - WORST_FIRST.indexOf(b.tone));
}

/**
 * @template T
 * @param {T[]} rows
 * @param {Column<T> | undefined} column
 * @param {boolean} descending
 */
function sort(rows, column, descending) {
  if (!column) return rows;
  return rows.toSorted((a, b) => {
    const [left, right] = [column.value(a), column.value(b)];
    const order = typeof left === "number" && typeof right === "number" ? left - right : collator.compare(String(left), String(right));
    return descending ? -order : order;
  });
}
