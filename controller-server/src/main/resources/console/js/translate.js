import { time } from './format.js';
import { fill, inLanguage } from './language.js';
import { PHRASES } from './phrases.js';

const HOLES = { time: '[0-9T:-]+Z', n: '[0-9]+' };

function patternOf(template) {
  const literal = template.replace(/[.*+?^$()|[\]\\]/g, '\\$&');
  return new RegExp(`^${literal.replace(/\{(\w+)\}/g, (hole, name) => `(?<${name}>${HOLES[name] ?? '.+?'})`)}$`);
}

const RULES = Object.fromEntries(Object.entries(PHRASES).map(([language, phrases]) => [
  language, Object.entries(phrases).map(([template, wording]) => ({ pattern: patternOf(template), wording })),
]));

/** The details of an event in the language of the page. A text that matches no template stays as it is. */
export function translate(english) {
  const rule = inLanguage(RULES).find(({ pattern }) => pattern.test(english));
  if (!rule) return english;
  const values = { ...rule.pattern.exec(english).groups };
  if (values.phrase) values.phrase = translate(values.phrase);
  if (values.time) values.time = time(Date.parse(values.time));
  return fill(rule.wording, values);
}
