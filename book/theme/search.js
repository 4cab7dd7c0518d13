// Search without a server. The index (search-index.js) and the libraries are loaded when the reader first goes to the field,
// as scripts: a page that was opened from the disk may load nothing else. This file looks up names and terms, and shows the
// hits; search-text.js ranks the rest.

const root = document.currentScript?.dataset.root;
const field = /** @type {HTMLInputElement} */ (document.getElementById('search'));
const found = /** @type {HTMLElement} */ (document.getElementById('found'));
const PLACES = 12;
const PLACES_FOR_A_PAGE = 3;
const QUOTED_LETTERS = 170;
const NOT_LOADED = '<li class="nothing">The search couldn\'t be loaded. If <code>./lab book</code> has stopped, start it again. '
  + 'Press Enter to retry.</li>';

/**
 * What the loaded scripts define.
 * @type {{sectionsOfTheBook: Section[], sectionsOfTheGuidedWays: Section[], sectionsOfTheManuals: Section[],
 *   namesInTheManuals: Section[], textSearch: (sections: Section[], weight: (section: Section) => number) => TextSearch}}
 */
const site = /** @type {any} */ (window);
/** @type {Promise<TextSearch | undefined> | undefined} */
let prepared;
/** @type {Map<string, Promise<unknown>>} the scripts that are loaded or on their way, because none may run twice */
const scripts = new Map();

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

const allSections = () => [...site.sectionsOfTheBook, ...site.sectionsOfTheGuidedWays, ...site.sectionsOfTheManuals];

/** @param {string} file */
const load = file => {
  const loaded = scripts.get(file) ?? new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: root + 'theme/' + file, onload, onerror }));
  });
  scripts.set(file, loaded);
  loaded.catch(() => scripts.delete(file));
  return loaded;
};

/** Returns the search, or nothing if a script couldn't be loaded. In that case, the next call tries again. */
const prepare = () => prepared ??=
  Promise.all(['search-index.js', 'vendor/minisearch/minisearch-7.3.1.js', 'vendor/stemmer/stemmer-2.0.1.js'].map(load))
    .then(() => load('search-text.js')).then(() => site.textSearch(allSections(), weight), () => prepared = undefined);

/** @param {string} text */
const escaped = text => text.replace(/[&<>"]/g, sign => `&#${sign.charCodeAt(0)};`);

/**
 * Returns the piece of a hit's text that has the most of its words, as HTML in which they are marked.
 * @param {Hit} hit
 */
const snippet = ({ text, words }) => {
  const choices = words.map(word => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/^(?=\w)/, '\\b'));
  const pattern = new RegExp('(' + (choices.toSorted((a, b) => b.length - a.length).join('|') || '(?!)') + ')', 'gi');
  const starts = [...text.matchAll(pattern)].map(({ index }) => index < 60 ? 0 : text.lastIndexOf(' ', index - 40) + 1);
  const counts = starts.map(start => new Set(text.slice(start, start + QUOTED_LETTERS).toLowerCase().match(pattern)).size);
  const from = starts[counts.indexOf(Math.max(...counts))] ?? 0;
  const rest = text.slice(from);
  const piece = rest.length > QUOTED_LETTERS ? rest.slice(0, QUOTED_LETTERS).replace(/\s\S*$/, '') + ' …' : rest;
  return (from > 0 ? '… ' : '')
    + piece.split(pattern).map((part, i) => i % 2 ? '<mark>' + escaped(part) + '</mark>' : escaped(part)).join('');
};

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
  const term = book.find(section => section.id.startsWith('glossary.html#') && plain(section.title) === plain(wanted));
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

/**
 * Returns the sections that have this name of a setting on its own, and not as a part of a longer one. The book explains the
 * clients' settings, which the manuals only mention, so it comes first.
 * @param {string} wanted in lower case
 * @param {Hit[]} hits that contain it
 */
const withWholeName = (wanted, hits) => !/^\w+(\.\w+)+$/.test(wanted) ? [] : hits
  .filter(({ section }) => `${section.title} ${section.text}`.toLowerCase().match(/\w+([.-]\w+)*/g)?.some(name => name === wanted))
  .toSorted((a, b) => Number(isManual(a.section)) - Number(isManual(b.section)));

/**
 * Returns what explains or has exactly this term or name, then longer names, and then the names inside of a question.
 * @param {string} wanted in lower case
 * @param {Hit[]} ranked
 */
const lookedUp = (wanted, ranked) => {
  const exact = named(wanted);
  if (!/\w([._]|: )\w|--\w|^lab [a-z]/.test(wanted)) return [...taught(wanted), ...addressed(wanted), ...exact];
  const longer = exact.length ? [] : named(wanted, name => name.includes(wanted));
  const inside = (wanted.match(/[a-z\d]+([._][a-z\d]+)+/g) ?? []).flatMap(name => named(name).slice(0, 1));
  const containing = literal(wanted, ranked);
  return [...exact, ...taught(wanted), ...withWholeName(wanted, containing), ...longer, ...inside, ...containing];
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
 * Returns the hits, best first, with each section once. Neither one page nor the manuals can take all places.
 * @param {TextSearch} search
 * @param {string} typed
 */
const hitsFor = (search, typed) => {
  const ranked = search(typed);
  const hits = [...lookedUp(typed.toLowerCase().replace(/^\.[/\\]/, ''), ranked), ...ranked]               // ./lab
    .filter((hit, i, all) => all.findIndex(other => other.section === hit.section) === i);
  return mixed(mixed(hits, PLACES_FOR_A_PAGE, section => section.page), PLACES / 2, section => isManual(section) || section);
};

/** @param {Hit} hit */
const entry = hit => {
  const { section } = hit;
  const place = [isManual(section) ? 'Manual' : '', section.page === section.title ? '' : section.page].filter(Boolean);
  const page = place.length ? ' <small>' + escaped(place.join(': ')) + '</small>' : '';
  return '<li><a href="' + root + section.id + '"><strong>' + escaped(section.title) + page + '</strong><p>'
    + snippet(hit) + '</p></a></li>';
};

/**
 * @param {TextSearch} search
 * @param {string} wanted
 */
const entries = (search, wanted) => {
  // A stack trace names each exception with its package, which our pages leave out.
  const words = wanted.replace(/\b(?:[a-z]+\.){2,}(?=[A-Z]\w*Exception)/g, '');
  const hits = wanted.length < 2 ? [] : hitsFor(search, words).slice(0, PLACES);
  return hits.length ? hits.map(entry).join('') : '<li class="nothing">Nothing found.</li>';
};

const show = async () => {
  const wanted = field.value.trim();
  if (!prepared) found.replaceChildren();                    // a retry may have to wait for a build
  const search = await prepare();
  if (field.value.trim() !== wanted) return;                 // typed on in the meantime
  found.innerHTML = search ? entries(search, wanted) : NOT_LOADED;
  found.hidden = wanted.length < 2;
};

/** Waits for the index, because a fast reader presses Enter before it has loaded. */
const openFirstHit = async () => {
  const wanted = field.value;
  const isRetry = !prepared;
  await show();
  if (!isRetry && field.value === wanted && !found.hidden) found.querySelector('a')?.click();
};

/** @param {number} step */
const move = step => {
  const places = [field, ...found.querySelectorAll('a')];
  places[places.findIndex(place => place === document.activeElement) + step]?.focus();
};

const leave = () => {
  found.hidden = true;
  field.value = '';
  field.blur();
};

field.addEventListener('focus', () => prepared ?? show());
field.addEventListener('input', show);
document.addEventListener('keydown', event => {
  const typing = /^(INPUT|TEXTAREA|SELECT)$/.test(document.activeElement?.tagName ?? '');
  if (event.key === '/' && !typing && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    field.focus();
  } else if (event.key === 'Escape') {
    leave();
  } else if (!found.hidden && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
    event.preventDefault();
    move(event.key === 'ArrowDown' ? 1 : -1);
  } else if (event.key === 'Enter' && document.activeElement === field) {
    openFirstHit();
  }
});
document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  const hit = target.closest('#found a');
  // While the top bar has the focus, a jump leaves less room for it; see book.css.
  if (hit && document.activeElement instanceof HTMLElement) document.activeElement.blur();
  if (hit || !target.closest('.search')) found.hidden = true;
});

// For tests and for links: page.html?find=words
const linkedQuestion = new URLSearchParams(location.search).get('find');
if (linkedQuestion) {
  field.value = linkedQuestion;
  show();
}
