import { byId } from './dom.js';
import { TEXTS } from './texts.js';

const KEY = 'mqcontroller.language';
const TAGS = { en: 'en', zh: 'zh-CN' };
const LANGUAGES = Object.keys(TAGS);
const ATTRIBUTES = ['title', 'placeholder', 'aria-label'];

let language = 'en';

export const isChinese = () => language === 'zh';

/** The text under a key, with its values filled in. */
export const text = (key, values = {}) => TEXTS[key][language]
  .replace(/\{(\w+)(?::(\w+)\/(\w+))?}/g, (hole, name, singular, plural) => {
    if (!singular) return values[name];
    return `${values[name]}` === '1' ? singular : plural;
  });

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
