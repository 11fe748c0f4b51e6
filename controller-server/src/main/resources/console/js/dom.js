const SVG = 'http://www.w3.org/2000/svg';

/** Flattens lists, and leaves out what a failed condition yields. Texts become text nodes, so data is never read as markup. */
const nodesOf = (children) => children.flat(Infinity).filter((child) => child || child === 0)
  .map((child) => (child instanceof Node ? child : new Text(child)));

function filled(made, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith('on')) {
      made[name] = value;
    } else if (typeof value === 'boolean') {
      made.toggleAttribute(name, value);
    } else {
      made.setAttribute(name, value);
    }
  }
  made.append(...nodesOf(children));
  return made;
}

export const element = (tag, attributes = {}, ...children) => filled(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) => filled(document.createElementNS(SVG, tag), attributes, children);

const identityOf = (node) => `${node.nodeName} ${node.dataset?.key ?? node.dataset?.action ?? node.classList?.[0]}`;

function patch(shown, wanted) {
  if (shown instanceof Text) {
    if (shown.data !== wanted.data) shown.data = wanted.data;
    return shown;
  }
  for (const name of new Set([...shown.getAttributeNames(), ...wanted.getAttributeNames()])) {
    const value = wanted.getAttribute(name);
    // The user decides which details are open.
    if (name === 'open' || value === shown.getAttribute(name)) continue;
    if (name === 'style') {
      shown.style.cssText = wanted.style.cssText; // The Content-Security-Policy forbids the attribute.
    } else if (value === null) {
      shown.removeAttribute(name);
    } else {
      shown.setAttribute(name, value);
    }
  }
  shown.onclick = wanted.onclick;
  update(shown, [...wanted.childNodes]);
  return shown;
}

/**
 * Gives `parent` these children by changing only what differs, so that the rest keeps its selection, focus and scroll position.
 * Elements are matched by their tag, and by their `data-key`, `data-action` or first class.
 */
export function update(parent, ...children) {
  const spare = Map.groupBy(parent.childNodes, identityOf);
  const wanted = nodesOf(children).map((child) => {
    const shown = spare.get(identityOf(child))?.shift();
    return shown ? patch(shown, child) : child;
  });
  spare.forEach((unused) => unused.forEach((node) => node.remove()));
  let next = parent.firstChild;
  for (const node of wanted) {
    if (node === next) {
      next = node.nextSibling;
    } else {
      parent.insertBefore(node, next);
    }
  }
}

/** A list of names and values; a pair without a value is left out. */
export const facts = (...pairs) => element('dl', {}, pairs.filter(([, value]) => value || value === 0)
  .map(([name, value]) => [element('dt', { 'data-key': name }, name), element('dd', { 'data-key': name }, value)]));

export const byId = (id) => document.getElementById(id);
