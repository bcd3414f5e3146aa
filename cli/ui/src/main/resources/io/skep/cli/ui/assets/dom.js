// Builds and updates the DOM. Strings only ever become text nodes or attribute values, so data cannot become markup.

/** @typedef {Node | string | number | false | null | undefined} Content */

/**
 * Creates an element. Empty content and attributes are left out.
 *
 * @param {string} selector the tag, followed by classes, such as "span.badge.ok"
 * @param {Record<string, string | number | false | undefined>} [attributes]
 * @param {(Content | Content[])[]} children
 */
export function element(selector, attributes = {}, ...children) {
  const [tag = "", ...classes] = selector.split(".");
  const created = document.createElement(tag || "div");
  if (classes.length > 0) created.className = classes.join(" ");
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== false && value !== undefined) created.setAttribute(name, String(value));
  }
  for (const child of children.flat()) {
    if (child || child === 0) created.append(child instanceof Node ? child : String(child));
  }
  return created;
}

/** @param {string} path the outline of an icon on a grid of 24 by 24 */
export function icon(path) {
  const namespace = "http://www.w3.org/2000/svg";
  const svg = document.createElementNS(namespace, "svg");
  svg.setAttribute("viewBox", "0 0 24 24");
  svg.setAttribute("aria-hidden", "true");
  svg.appendChild(document.createElementNS(namespace, "path")).setAttribute("d", path);
  return svg;
}

/**
 * Changes an element's children to match new content. Nodes that stay keep their focus, selection and scroll position.
 *
 * @param {Element} parent
 * @param {(Content | Content[])[]} content
 */
export function update(parent, ...content) {
  patchChildren(parent, element("", {}, ...content));
}

/**
 * @param {Node} current
 * @param {Node} wanted
 */
function patchChildren(current, wanted) {
  const [currentKeys, wantedKeys] = [keysOf(current), keysOf(wanted)];
  const remaining = new Set(wantedKeys.values());
  const byKey = new Map([...currentKeys].map(([node, key]) => [key, node]));
  for (const [key, node] of byKey) {
    if (!remaining.has(key)) node.remove();
  }
  let next = current.firstChild;
  for (const child of [...wanted.childNodes]) {
    const key = wantedKeys.get(child);
    const match = key ? byKey.get(key) : next && !currentKeys.has(next) ? next : undefined;
    const kept = match?.nodeName === child.nodeName ? patch(match, child) : child;
    if (kept === next) next = next.nextSibling;
    else current.insertBefore(kept, next);
  }
  while (next) {
    const surplus = next;
    next = next.nextSibling;
    surplus.remove();
  }
}

/**
 * @param {ChildNode} current
 * @param {ChildNode} wanted
 */
function patch(current, wanted) {
  if (current.isEqualNode(wanted)) return current;
  if (current instanceof Element && wanted instanceof Element) {
    for (const name of current.getAttributeNames()) {
      if (!wanted.hasAttribute(name)) current.removeAttribute(name);
    }
    for (const { name, value } of wanted.attributes) {
      if (current.getAttribute(name) !== value) current.setAttribute(name, value);
    }
    patchChildren(current, wanted);
  } else {
    current.nodeValue = wanted.nodeValue;
  }
  return current;
}

/**
 * Returns the keys of the children that have one. Equal keys, such as those of one slot's tasks, are numbered.
 *
 * @param {Node} parent
 */
function keysOf(parent) {
  /** @type {Map<ChildNode, string>} */
  const keys = new Map();
  /** @type {Map<string, number>} */
  const occurrences = new Map();
  for (const child of parent.childNodes) {
    const key = child instanceof Element && child.getAttribute("data-key");
    if (key) {
      occurrences.set(key, (occurrences.get(key) ?? 0) + 1);
      keys.set(child, `${occurrences.get(key)} ${key}`);
    }
  }
  return keys;
}
