// Polls the server and handles the user's input.

import { query } from "./api.js";
import { element, update } from "./dom.js";
import { VIEWS, byId, currentRoute, render } from "./shell.js";
import { route } from "./widgets.js";

/** @import {Extras, Fleet, Logs, Page} from "./types.js" */

/** The server decides how often the cluster is read. Asking it more often costs only a cached answer. */
const POLL_MS = 1000;
const LOADING_POLL_MS = 250;
const COPIED_MS = 1500;

const search = /** @type {HTMLInputElement} */ (byId("search"));
const help = /** @type {HTMLDialogElement} */ (byId("help"));

/** @type {Omit<Page, "fleet" | "query"> & {fleet: ?Fleet}} */
const state = { fleet: null, logs: null, extras: null, failure: "", sorting: new Map(), expanded: new Set(), copied: "" };

function draw() {
  if (state.fleet) render({ ...state, fleet: state.fleet, query: search.value.trim() });
  else update(byId("view"), state.failure && element("p.banner.error", { role: "alert" }, state.failure));
}

async function poll() {
  const { view, subject } = currentRoute();
  try {
    state.fleet = /** @type {Fleet} */ (await query("fleet"));
    const [logs, extras] = view.name === "services" && subject ? await Promise.all([query("logs", subject), query("extras", subject)]) : [null, null];
    if (subject === currentRoute().subject) {
      state.logs = /** @type {?Logs} */ (logs);
      state.extras = /** @type {?Extras} */ (extras);
    }
    state.failure = "";
  } catch (error) {
    state.failure = error instanceof Error ? error.message : String(error);
  }
  setTimeout(poll, state.fleet?.sources.swarm.at === null && !state.failure ? LOADING_POLL_MS : POLL_MS);
  draw();
}

function toggleTheme() {
  const root = document.documentElement;
  const dark = root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  root.dataset.theme = dark ? "light" : "dark";
  localStorage.setItem("theme", root.dataset.theme);
}

function toggleHelp() {
  if (help.open) help.close();
  else help.showModal();
}

/** @param {string} text */
async function copy(text) {
  await navigator.clipboard.writeText(text);
  state.copied = text;
  draw();
  setTimeout(() => {
    state.copied = "";
    draw();
  }, COPIED_MS);
}

/**
 * @param {string} table
 * @param {number} column
 */
function sort(table, column) {
  const previous = state.sorting.get(table);
  state.sorting.set(table, { column, descending: previous?.column === column && !previous.descending });
}

/** @param {number} step */
function selectItem(step) {
  const items = [...document.querySelectorAll("a[data-item]")];
  const index = items.findIndex((item) => item === document.activeElement);
  const next = items[Math.min(Math.max(index + step, 0), items.length - 1)];
  if (next instanceof HTMLElement) next.focus();
}

function escape() {
  if (search.value || document.activeElement === search) {
    search.value = "";
    byId("view").focus({ preventScroll: true });
    draw();
  } else if (currentRoute().subject) {
    location.hash = route(currentRoute().view.name);
  }
}

/** @type {Map<string, () => void>} */
const SHORTCUTS = new Map([
  ["/", () => search.focus()],
  ["j", () => selectItem(1)],
  ["k", () => selectItem(-1)],
  ["t", toggleTheme],
  ["?", toggleHelp],
  ["Escape", escape],
]);
VIEWS.forEach((view, index) => SHORTCUTS.set(String(index + 1), () => location.assign(route(view.name))));

/** @type {Map<string, () => void>} */
const SEARCH_SHORTCUTS = new Map([
  ["Enter", () => selectItem(1)],
  ["ArrowDown", () => selectItem(1)],
  ["Escape", escape],
]);

document.addEventListener("keydown", (event) => {
  const action = (event.target === search ? SEARCH_SHORTCUTS : SHORTCUTS).get(event.key);
  if (action && !help.open && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    action();
  }
});

document.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("button") : null;
  if (!button) return;
  const { action, value = "", column } = button.dataset;
  if (action === "theme") toggleTheme();
  else if (action === "help") toggleHelp();
  else if (action === "copy") void copy(value);
  else if (action === "sort") sort(value, Number(column));
  else if (action === "expand") state.expanded.add(value);
  draw();
});

search.addEventListener("input", draw);

addEventListener("hashchange", () => {
  search.value = "";
  state.logs = null;
  state.extras = null;
  draw();
  scrollTo(0, 0);
  byId("view").focus({ preventScroll: true });
});

document.documentElement.dataset.theme = localStorage.getItem("theme") ?? "";
void poll();
