// Ranks sections by how well their text answers a question. search.js loads this file, after MiniSearch and the stemmer.
//
// The index holds short passages, and a section counts as much as its best passage. So the words of a question must
// stand close together, and a long section does not win only because it has each of them somewhere.

/** @typedef {{id: string, page: string, title: string, teaches: string[], text: string}} Section */
/** @typedef {{section: Section, text: string, words: string[]}} Hit the text to quote, and the words to mark in it */
/** @typedef {{id: number, score: number, queryTerms: string[]}} Match a result of MiniSearch */
/** @typedef {(question: string) => Hit[]} Search */

const { MiniSearch, stemmer } = /** @type {any} */ (window);
const WORDS_IN_A_PASSAGE = 150;
/** Only this many of the best passages are examined for the order of their words. */
const CANDIDATES = 200;
const SMALL_WORDS = new Set(`a about all am an and any are as at be been but by can could did do does for from get had has have
  how i if in into is it its me much my of on or our s should so t than that the their them there these they this to us
  versus vs was we were what when where which who why will with without would you your`.split(/\s+/));

/** @type {Map<string, {stem: string, count: number}>} each word of the site */
const vocabulary = new Map();

/** @type {(text: string) => string[]} */
const wordsOf = text => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** @param {string} word */
const isMeaningful = word => !SMALL_WORDS.has(word);

/**
 * Returns a word without its ending. A stem keeps three letters, or "IDE" would find each "id". The stemmer alone gives
 * "rebalance" and "rebalancing" different stems.
 * @param {string} word
 * @returns {string}
 */
const stemOf = word => {
  const stem = vocabulary.get(word)?.stem ?? stemmer(word.replace(/nc(ed|ing)$/, 'nce'));
  return stem.length < 3 ? word.slice(0, 3) : stem;
};

/**
 * Adds a word to the vocabulary, and returns its stem.
 * @param {string} word
 */
const learn = word => {
  const entry = vocabulary.get(word) ?? { stem: stemOf(word), count: 0 };
  entry.count++;
  vocabulary.set(word, entry);
  return entry.stem;
};

/**
 * Returns the neighbours that the site also writes as one word, such as "back up" or "time out".
 * @param {string[]} words
 */
const compounds = words =>
  words.slice(1).map((word, i) => words[i] + word).filter(word => word.length > 5 && vocabulary.has(word));

/** @param {Section} section */
const passagesOf = section => {
  const words = section.text.split(' ');
  const count = Math.ceil(words.length / WORDS_IN_A_PASSAGE);
  const length = Math.ceil(words.length / count);
  return Array.from({ length: count }, (_, i) => words.slice(i * length, (i + 1) * length).join(' '))
    .map(text => ({ section, text, count, stems: wordsOf(text).filter(isMeaningful).map(learn).join(' ') }));
};

/** @param {string} title */
const stemsOfTitle = title => [...wordsOf(title), ...compounds(wordsOf(title))].filter(isMeaningful).map(learn).join(' ');

/**
 * Returns a function that replaces a word that the site lacks by the most common one that begins with it, or else by one with
 * nearly the same letters. If there is none, the word stays, and finds nothing.
 * @returns {(word: string) => string}
 */
const corrector = () => {
  const entries = [...vocabulary];
  const stems = new Set(entries.map(([, entry]) => entry.stem));
  const index = new MiniSearch({ fields: ['word'] });
  index.addAll(entries.map(([word], id) => ({ id, word })));
  /** @type {(matches: Match[]) => string | undefined} */
  const mostCommon = matches => matches.map(match => entries[match.id]).toSorted((a, b) => b[1].count - a[1].count)[0]?.[0];
  return word => stems.has(stemOf(word)) ? word
    : mostCommon(index.search(word, { prefix: true }))
      ?? withTwoLettersSwapped(word).find(other => vocabulary.has(other))
      ?? mostCommon(index.search(word, { fuzzy: Math.min(2, Math.floor(word.length / 5)) })) ?? word;
};

/**
 * MiniSearch counts this typo as two.
 * @param {string} word
 */
const withTwoLettersSwapped = word =>
  Array.from(word.slice(1), (next, i) => word.slice(0, i) + next + word[i] + word.slice(i + 2));

/**
 * Divides each name that the site lacks, such as that of an exception, into its words.
 * @param {string} question
 */
const withDividedNames = question =>
  question.replace(/\w+/g, name => vocabulary.has(name.toLowerCase()) ? name : name.replace(/([a-z])([A-Z][a-z])/g, '$1 $2'));

/**
 * Returns how many neighbours among the wanted stems are neighbours in a text, too.
 * @param {string[]} wanted
 * @param {string} stems
 */
const pairsIn = (wanted, stems) => wanted.slice(1).filter((stem, i) => ` ${stems} `.includes(` ${wanted[i]} ${stem} `)).length;

/**
 * Returns which share of a title's stems is wanted.
 * @param {string[]} wanted
 * @param {string} title
 */
const shareOf = (wanted, title) => title.split(' ').filter(stem => wanted.includes(stem)).length / title.split(' ').length;

/**
 * Builds the index.
 * @param {Section[]} sections
 * @param {(section: Section) => number} weight
 * @returns {Search} which returns the best passages first, and may have several of one section
 */
const textSearch = (sections, weight) => {
  const passages = sections.flatMap(passagesOf).map(passage =>
    ({ ...passage, title: stemsOfTitle(passage.section.title), page: stemsOfTitle(passage.section.page) }));
  // All is one field, in which the title is repeated. In a field of titles alone, common words would count as rare ones.
  const index = new MiniSearch({ fields: ['stems'] });
  index.addAll(passages.map(({ title, page, stems }, id) => ({ id, stems: `${title} `.repeat(4) + `${page} ${page} ${stems}` })));
  const corrected = corrector();
  // A section with many passages has many chances, so each counts a little less.
  const weights = passages.map(passage => weight(passage.section) / passage.count ** 0.1);
  const options = { bm25: { k: 2, b: 0.4, d: 0.2 }, boostDocument: (/** @type {number} */ id) => weights[id] };

  return question => {
    const words = wordsOf(withDividedNames(question));
    const wanted = [...words, ...compounds(words)].filter(isMeaningful).map(corrected).map(stemOf);
    /** @type {Match[]} */
    const matches = index.search([...new Set(wanted)].join(' '), options).slice(0, CANDIDATES);
    for (const match of matches) {
      const { title, stems } = passages[match.id];
      // MiniSearch multiplies by the number of words found, so three common words would beat the one that matters.
      match.score /= match.queryTerms.length ** 0.7;
      match.score *= 1 + 0.1 * (pairsIn(wanted, title) + pairsIn(wanted, stems)) + 0.3 * shareOf(wanted, title);
    }
    return matches.toSorted((a, b) => b.score - a.score).map(match => passages[match.id])
      .map(({ section, text }) => ({ section, text, words: wordsOf(text).filter(word => wanted.includes(stemOf(word))) }));
  };
};

Object.assign(window, { textSearch });
