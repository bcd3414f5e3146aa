// Queries the server. URLs are relative, so they carry the token in the page's path.

const TIMEOUT_MS = 10_000;

/** @type {Map<string, {tag: string, body: unknown}>} the last answer of each kind */
const answers = new Map();

let clockOffset = 0;

/** Returns the server's time in milliseconds. Behind a tunnel, it is another machine's. */
export function serverTime() {
  return Date.now() + clockOffset;
}

/**
 * Returns a document, or null if it does not exist. Throws an error with a message for the user.
 *
 * @param {"fleet" | "logs" | "extras"} kind
 * @param {string} [subject]
 * @returns {Promise<unknown>}
 */
export async function query(kind, subject) {
  const last = answers.get(kind);
  const response = await fetch(subject ? `api/${kind}/${encodeURIComponent(subject)}` : `api/${kind}`, {
    headers: last ? { "If-None-Match": last.tag } : {},
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }).catch((/** @type {unknown} */ cause) => {
    throw new Error("The server does not respond. If it was stopped, run skep ui again and open its new URL.", { cause });
  });
  const time = response.headers.get("Skep-Time");
  if (time) clockOffset = Date.parse(time) - Date.now();
  if (response.status === 304) return last?.body;
  if (response.status === 404) return null;
  if (!response.ok) throw new Error((await response.text()).trim());
  const body = await response.json();
  answers.set(kind, { tag: response.headers.get("ETag") ?? "", body });
  return body;
}
