// Chooses the hits for a question. The entries for its names and terms come first, and then the sections that search-text.js
// has ranked. search.js loads this file, after the index.

/**
 * What the other scripts define.
 * @type {{sectionsOfTheBook: Section[], sectionsOfTheGuidedWays: Section[], sectionsOfTheManuals: Section[],
 *   namesInTheManuals: Section[], textSearch: (sections: Section[], weight: (section: Section) => number) => Search}}
 */
const site = /** @type {any} */ (window);
const PLACES = 12;
const PLACES_FOR_A_PAGE = 3;
const PLACES_FOR_A_NAME = 3;

/** @type {[RegExp, number][]} the kinds of sections that have the words of many questions, but seldom the answer */
const WEIGHTS = [
  [/^manuals\/(CHANGELOG|labs\/UPDATING)/, 0.2],
  [/^small-broker\.html#|^(outline|further-reading|manuals)\.html|#manuals$/, 0.5],      // lists of other things
  [/^(?!chapters\/3[1-8]-).*#(step-|moment|solution|our-solution)/, 0.7]                  // one lab's code, in volume 2
];
/** Most readers never open a guided way, so the open text comes first. */
const GUIDED_WEIGHT = 0.7;

/** @param {Section} section */
const weight = section => site.sectionsOfTheGuidedWays.includes(section) ? GUIDED_WEIGHT
  : WEIGHTS.find(([kind]) => kind.test(section.id))?.[1] ?? 1;

/** @param {Section} section */
const isManual = section => section.id.startsWith('manuals');

/** @param {Section} section */
const isCommand = section => section.id.includes('/COMMANDS.html#');

/** @param {Section} section */
const isTerm = section => section.id.startsWith('glossary.html#');

const allSections = () => [...site.sectionsOfTheBook, ...site.sectionsOfTheGuidedWays, ...site.sectionsOfTheManuals];

/** @type {(sections: Section[], marked: string) => Hit[]} */
const asHits = (sections, marked) => sections.map(section => ({ section, text: section.text, words: [marked] }));

/**
 * Returns a term without what varies in its spelling: case, blanks, hyphens and the plural.
 * @param {string} term
 */
const plain = term => term.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '').replace(/s$/, '');

/**
 * Returns the glossary's entry for a term, and then the first sections that teach it.
 * @param {string} wanted
 */
const taught = wanted => {
  const book = site.sectionsOfTheBook;
  const term = book.find(section => isTerm(section) && plain(section.title) === plain(wanted));
  return !term ? [] : asHits([term, ...book.filter(section => section.teaches.includes(term.id)).slice(0, 2)], term.title);
};

/**
 * Returns the page with this name in its address. People use that name, even if its title is another.
 * @param {string} wanted in lower case
 */
const addressed = wanted => asHits(site.sectionsOfTheBook.filter(({ id }) => id === wanted.replaceAll(' ', '-') + '.html'), wanted);

/**
 * Returns the rows and sections of the manuals that have a matching name, with the settings first.
 * @param {string} wanted in lower case
 * @param {(name: string) => boolean} matches
 */
const named = (wanted, matches = name => name === wanted) => asHits(
  [...site.namesInTheManuals, ...site.sectionsOfTheManuals.filter(isCommand)]
    .filter(row => row.title.toLowerCase().split(', ').some(matches))
    .toSorted((a, b) => Number(b.id.includes('/SETTINGS.')) - Number(a.id.includes('/SETTINGS.'))).slice(0, 3), wanted);

/**
 * Returns the sections that contain exactly this text. The index splits `log.dirs` or `NOT_LEADER` into common words.
 * @param {string} wanted in lower case
 * @param {Hit[]} ranked the hits for these words, whose order is kept
 */
const literal = (wanted, ranked) => asHits([...new Set([...ranked.map(hit => hit.section), ...allSections()])]
  .filter(section => (section.title + ' ' + section.text).toLowerCase().includes(wanted)), wanted);

/** @param {string} text */
const isOnTheSite = text => allSections().some(section => section.text.includes(text));

/**
 * Returns the sections that have a name on its own, and not as a part of a longer one. One that has it only in a string, as
 * listings do, comes last. The book explains the clients' settings, which the manuals only mention, so it comes first.
 * @param {string} name of a setting, or of a tool without its ending
 * @param {Hit[]} ranked
 */
const withWholeName = (name, ranked) => {
  const spellings = name.replaceAll('.', '\\.').replace(/^kafka-/, '(kafka-|lab kafka )') + '(\\.sh)?';
  const whole = new RegExp(`(?<!\\w[.-]?)${spellings}(?![.-]?\\w)`, 'i');
  const unquoted = new RegExp('(?<!")' + whole.source, 'i');
  /** @param {Section} section */
  const place = section => !unquoted.test(section.text) ? 2 : Number(isManual(section) && name.includes('.'));
  return literal(name.replace(/^kafka-/, ''), ranked).map(hit => hit.section)
    .filter(section => whole.test(section.title + ' ' + section.text)).toSorted((a, b) => place(a) - place(b));
};

/**
 * Returns what explains a name, beginning with its row in a manual. If only one entry of the glossary names a setting, that entry
 * and the sections that teach its term come before the other sections that have the name.
 * @param {string} name in lower case
 * @param {Hit[]} ranked
 */
const explaining = (name, ranked) => {
  const sections = withWholeName(name, ranked);
  const terms = name.includes('.') ? sections.filter(isTerm) : [];
  const defining = terms.length === 1 ? [...terms, ...sections.filter(section => section.teaches.includes(terms[0].id))] : [];
  return [...named(name).slice(0, 1), ...asHits([...new Set([...defining, ...sections])], name)].slice(0, PLACES_FOR_A_NAME);
};

/**
 * Returns the tool or the setting that a word names, if any. A hyphen or a dot isn't enough to tell, because "in-sync" and
 * `consumer.poll` have one, too.
 * @param {string} word in lower case
 * @returns {string[]}
 */
const namesOf = word => {
  const tool = word.replace(/\.(sh|bat)$/, '');
  if (/^(kafka|connect|zookeeper)(-\w+)+$/.test(tool)) {
    return tool !== word || named(tool).length || isOnTheSite(tool + '.sh') ? [tool] : [];
  }
  if (named(word).length) return /[._]/.test(word) ? [word] : [];
  // Spring and Connect put a prefix before a client's setting.
  const setting = isOnTheSite(word) ? word : word.replace(/^.*\b(properties|override|consumer|producer)\./, '');
  const isFileOrCall = /\.(java|js|csv|json|xml|ya?ml|md)$/.test(setting) || isOnTheSite(setting + '(');
  return /^[a-z]\w+(\.\w+)+$/.test(setting) && !isFileOrCall ? [setting] : [];
};

/**
 * Returns what explains the settings and tools in a question, beginning with the best hit for each.
 * @param {string} wanted in lower case
 * @param {Hit[]} ranked
 */
const forNamesIn = (wanted, ranked) => {
  const names = new Set((wanted.match(/\w+([._-]\w+)+/g) ?? []).flatMap(namesOf));
  const acks = /\backs=/.test(wanted) ? taught('acks').slice(0, 1) : [];      // other words before = are seldom settings
  const lists = [...names].map(name => explaining(name, ranked)).concat([acks]);
  return [...lists.flatMap(hits => hits.slice(0, 1)), ...lists.flat()];
};

/**
 * Returns the entry of the error that a question quotes, because a pasted message often names a setting, too.
 * @param {string} wanted in lower case
 * @param {Hit[]} ranked
 */
const forErrorIn = (wanted, ranked) => ranked.slice(0, PLACES).filter(({ section }) => section.id.startsWith('errors.html#')
  && phrasesOf(section.title).some(phrase => wanted.includes(phrase))).slice(0, 1);

/**
 * Returns the exceptions, error codes and messages in the heading of an error, in lower case.
 * @param {string} heading
 */
const phrasesOf = heading =>
  heading.toLowerCase().split(/: | and |,? or | ?[()]/).filter(part => /\w[ _]\w|exception/.test(part));

/**
 * Returns what explains the question or a name in it. If it looks like code, longer names and each literal use follow.
 * @param {string} wanted in lower case
 * @param {Hit[]} ranked
 */
const lookedUp = (wanted, ranked) => {
  const exact = named(wanted);
  const quoted = [...forErrorIn(wanted, ranked), ...forNamesIn(wanted, ranked)];
  const looksLikeCode = /\w([._]|: )\w|--\w|^lab [a-z]|^kafka-/.test(wanted);
  if (!looksLikeCode) return [...taught(wanted), ...addressed(wanted), ...exact, ...quoted];
  const longer = exact.length ? [] : named(wanted, name => name.includes(wanted));
  return [...exact, ...taught(wanted), ...quoted, ...longer, ...literal(wanted, ranked)];
};

/**
 * Moves a hit to the end if its group already has all its places.
 * @param {Hit[]} hits
 * @param {number} places
 * @param {(section: Section) => unknown} groupOf
 */
const mixed = (hits, places, groupOf) => {
  const groups = hits.map(hit => groupOf(hit.section));
  const placed = hits.filter((_, i) => groups.slice(0, i).filter(group => group === groups[i]).length < places);
  return [...new Set([...placed, ...hits])];
};

/**
 * Builds the search. It returns the best hits first, with each section once. Neither one page nor the manuals can take all places.
 * @returns {Search}
 */
const siteSearch = () => {
  const rank = site.textSearch(allSections(), weight);
  return question => {
    // A stack trace names each exception with its package, which our pages leave out.
    const typed = question.replace(/\b(?:[a-z]+\.){2,}(?=[A-Z]\w*Exception)/g, '');
    const ranked = rank(typed);
    const hits = [...lookedUp(typed.toLowerCase().replace(/^\.[/\\]/, ''), ranked), ...ranked]               // ./lab
      .filter((hit, i, all) => all.findIndex(other => other.section === hit.section) === i);
    const ofSeveralPages = mixed(hits, PLACES_FOR_A_PAGE, section => section.page);
    return mixed(ofSeveralPages, PLACES / 2, section => isManual(section) || section).slice(0, PLACES);
  };
};

Object.assign(window, { siteSearch });
