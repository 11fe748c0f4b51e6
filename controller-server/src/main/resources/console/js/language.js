import { byId } from './dom.js';
import { SAID } from './said.js';
import { TEXTS } from './texts.js';

const KEY = 'mqcontroller.language';
const TAGS = { en: 'en', zh: 'zh-CN' };
const LANGUAGES = Object.keys(TAGS);
const ATTRIBUTES = ['title', 'placeholder', 'aria-label'];

let language = 'en';

/** The part of a table that is for the language of the page. */
export const inLanguage = (table) => table[language];

export const fill = (pattern, values) => pattern
  .replace(/\{(\w+):(\w+)\/(\w+)\}/g, (hole, name, singular, plural) => (`${values[name]}` === '1' ? singular : plural))
  .replace(/\{(\w+)\}/g, (hole, name) => values[name]);

/** The text under a key, with what is to be put in. */
export const text = (key, values = {}) => fill(TEXTS[key][language], values);

/** What a controller said in English, in the language of the page if its code is known. */
export function said(code, english, values = {}) {
  const known = SAID[language];
  return known && Object.hasOwn(known, code) ? fill(known[code], values) : english;
}

/** The cause of an event, in the language of the page. */
export const causeOf = (event) => said(`CAUSE_${event.causeCode}`, event.cause, event);

/** The first of the browser's languages that the page speaks. */
function preferred() {
  return navigator.languages.map((tag) => tag.slice(0, 2).toLowerCase()).find((tag) => LANGUAGES.includes(tag)) ?? 'en';
}

/** Puts the texts into the page's own elements, which name them in `data-text`, `data-title` and so on. */
function translatePage() {
  document.documentElement.lang = TAGS[language];
  document.querySelectorAll('[data-text]').forEach((named) => { named.textContent = text(named.dataset.text); });
  ATTRIBUTES.forEach((name) => document.querySelectorAll(`[data-${name}]`).forEach((named) => {
    named.setAttribute(name, text(named.getAttribute(`data-${name}`)));
  }));
}

/** The language: as the browser prefers, unless chosen. `onChange` runs when another one is chosen. */
export function followLanguage(onChange) {
  const choice = byId('language');
  const kept = localStorage.getItem(KEY);
  language = LANGUAGES.includes(kept) ? kept : preferred();
  choice.value = language;
  choice.addEventListener('change', () => {
    language = choice.value;
    localStorage.setItem(KEY, language);
    translatePage();
    onChange();
  });
  translatePage();
}
