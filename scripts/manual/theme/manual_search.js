// The worker behind the site's search box. The theme's own worker drops punctuation and word
// order, so it cannot find `--made-by`, `cas:`, `SET NX` or a pasted error. This one ranks sections
// by BM25 over three kinds of patterns: the whole query, each part as typed, and each word's stem.

/**
 * @typedef {{location: string, title: string, text: string}} Section A page has no "#".
 * @typedef {Section & {score: number, terms: Record<string, boolean>}} Hit Its texts are HTML.
 */

/** The types of the theme's messages. */
const SETUP = 0,
  READY = 1,
  RESULT = 3;
const WORD = /[\p{L}\d_]+/gu;
const WORDS_MAX = 20,
  USUAL_LENGTH = 1500,
  TITLE_WEIGHT = 1.5;

/** @type {Section[]} */
let sections = [];
/** @type {Map<string, Section>} */
let pages = new Map();

/** @param {string} word "remove" also finds "removing", but "SET" does not find "settings". */
function stemPattern(word) {
  return word.replace(/(?<=.{3})(ing|ed|es|e|s)$/, "") + "(?:e|e?s|.?ed|.?ing)?";
}

/** @param {string} part Such as `--seeds` or `cas:` */
function literalPattern(part) {
  const escaped = part.replace(/[^\p{L}\d_]/gu, sign => `\\${sign}`);
  return `(?<![\\w-])${escaped}${/\w$/.test(part) ? "(?![\\w-])" : ""}`;
}

/**
 * @param {string} query
 * @returns {{words: RegExp[], all: RegExp[]}} `all` begins with the most exact pattern.
 */
function patternsOf(query) {
  const typed = query.toLowerCase().replace(/^\(error\)|[`"',;]/g, " ");
  const stems = (typed.match(WORD) ?? []).slice(0, WORDS_MAX).map(stemPattern);
  const parts = typed.split(/[\s=]+/).filter(part => /\w/.test(part) && /\W/.test(part));
  const words = stems.map(stem => `\\b${stem}\\b`);
  // The last word may be unfinished.
  const last = stems.length - 1;
  if (last >= 0 && !sections.some(({text}) => RegExp(words[last], "i").test(text)))
    words[last] = `\\b${stems[last]}`;
  const phrase = words.length > 1 ? [words.join("\\W+")] : [];
  const compile = (/** @type {string} */ source) => RegExp(source, "gi");
  return {
    words: words.map(compile),
    all: [...phrase, ...parts.slice(0, WORDS_MAX).map(literalPattern), ...words].map(compile),
  };
}

/** @param {string} location People look for what to do, or for the reference, before the design. */
function pageWeight(location) {
  if (/^(internals|formats)\//.test(location)) return 0.6;
  return /^reference\/(command_line|commands|settings|scenario_keys)\./.test(location) ? 1.3 : 1;
}

/** @param {RegExp} pattern @returns {number[]} What it adds to the score of each section */
function scoresOf(pattern) {
  const counts = sections.map(({text}) => text.match(pattern)?.length ?? 0);
  const rarity = Math.log(1 + sections.length / (1 + counts.filter(Boolean).length));
  return sections.map(({title, text}, i) => {
    const inText = counts[i] / (counts[i] + 0.4 + (0.2 * text.length) / USUAL_LENGTH);
    return rarity * (inText + (title.search(pattern) >= 0 ? TITLE_WEIGHT : 0));
  });
}

/** @param {string} text */
function asHtml(text) {
  return text.replace(/[&<>]/g, sign => `&#${sign.charCodeAt(0)};`);
}

/** @param {string} text @param {RegExp[]} patterns The first one that matches is shown. */
function excerptOf(text, patterns) {
  const found = patterns.map(pattern => [...text.matchAll(pattern)][0]).find(Boolean);
  const at = found?.index ?? 0,
    end = at + (found?.[0].length ?? 0);
  const before = at > 50 ? text.slice(at - 50, at).replace(/^\S*/, "…") : text.slice(0, at);
  const marked = `<mark>${asHtml(text.slice(at, end))}</mark>`;
  return asHtml(before) + marked + asHtml(text.slice(end, end + 150));
}

/** @param {string} query @returns {Hit[][]} For each page its best sections, and then itself */
function search(query) {
  const {words, all} = patternsOf(query),
    scores = all.map(scoresOf);
  const ofWords = scores.slice(all.length - words.length);
  const hits = sections
    .map((section, i) => {
      const share = ofWords.filter(one => one[i] > 0).length / words.length;
      const sum = scores.reduce((total, one) => total + one[i], 0);
      return {section, share, score: sum * share * pageWeight(section.location)};
    })
    .filter(({share}) => share >= 0.5)
    .sort((a, b) => b.score - a.score);
  /** @type {Map<string, Hit[]>} */
  const byPage = new Map();
  for (const {section, score} of hits) {
    const [page] = section.location.split("#"),
      texts = {title: asHtml(section.title), text: excerptOf(section.text, all)};
    byPage.set(page, [...(byPage.get(page) ?? []), {...section, ...texts, score, terms: {}}]);
  }
  return [...byPage].map(([location, found]) => [
    ...found,
    {location, title: asHtml(pages.get(location)?.title ?? ""), text: "", score: 0, terms: {}},
  ]);
}

onmessage = ({data: {type, data}}) => {
  if (type !== SETUP) return postMessage({type: RESULT, data: {items: search(data)}});
  /** @type {Section[]} */
  const entries = data.docs;
  sections = entries.filter(one => one.location.includes("#"));
  pages = new Map(
    entries.filter(one => !one.location.includes("#")).map(one => [one.location, one]),
  );
  postMessage({type: READY});
};
