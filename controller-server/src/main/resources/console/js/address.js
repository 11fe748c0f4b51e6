import { element } from './dom.js';

/** The views that have an address, each with the number of names in it: `#/group/CLUSTER/NAME`. The list of groups is `#/`. */
const VIEWS = { group: 2, machines: 0, machine: 1, zone: 1 };

/** The address of a view. Names may have any characters. */
export const addressOf = (view, ...names) => `#/${[view, ...names].map(encodeURIComponent).join('/')}`;

/** A link to the page of a group. */
export const groupLink = ({ cluster, group }) => element('a', { href: addressOf('group', cluster, group), title: `${cluster} / ${group}` }, group);

/** The view at an address: its name, the names in it, and how the list is searched. Null if there is none. */
export function viewAt(address) {
  if (['', '#', '#/'].includes(address)) return { view: 'groups', names: [], query: new URLSearchParams() };
  if (address.startsWith('#/?')) return { view: 'groups', names: [], query: new URLSearchParams(address.slice(3)) };
  try {
    const [view, ...names] = address.slice(2).split('/').map(decodeURIComponent);
    const known = address.startsWith('#/') && Object.hasOwn(VIEWS, view) && names.length === VIEWS[view] && names.every(Boolean);
    return known ? { view, names } : null;
  } catch {
    return null; // a percent sign that stands for nothing
  }
}

/** Goes to another address, as a link does: the back button comes back. `onChange` of `followAddress` has run when this returns. */
export function go(address) {
  if (address === window.location.hash) return;
  window.history.pushState(null, '', address);
  window.dispatchEvent(new PopStateEvent('popstate'));
}

/** Has another address without a step for the back button. */
export const replaceAddress = (address) => window.history.replaceState(null, '', address);

/** Runs `onChange` whenever the address changes: by `go`, a link, the back button, or by hand. */
export const followAddress = (onChange) => window.addEventListener('popstate', onChange);
