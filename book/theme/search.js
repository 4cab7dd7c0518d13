// Search without a server. The index (search-index.js) and the libraries are loaded when the reader first goes to the field,
// as scripts: a page that was opened from the disk may load nothing else. This file shows the hits, which search-hits.js
// chooses.

const root = document.currentScript?.dataset.root;
const field = /** @type {HTMLInputElement} */ (document.getElementById('search'));
const found = /** @type {HTMLElement} */ (document.getElementById('found'));
const QUOTED_LETTERS = 170;
const NOT_LOADED = '<li class="nothing">The search couldn\'t be loaded. If <code>./lab book</code> has stopped, start it again. '
  + 'Press Enter to retry.</li>';

/** @type {Promise<Search | undefined> | undefined} */
let prepared;
/** @type {Map<string, Promise<unknown>>} the scripts that are loaded or on their way, because none may run twice */
const scripts = new Map();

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
    .then(() => Promise.all(['search-text.js', 'search-hits.js'].map(load)))
    .then(() => /** @type {any} */ (window).siteSearch(), () => prepared = undefined);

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

/** @param {Hit} hit */
const entry = hit => {
  const { section } = hit;
  const kind = section.id.startsWith('manuals') ? 'Manual' : '';
  const place = [kind, section.page === section.title ? '' : section.page].filter(Boolean);
  const page = place.length ? ' <small>' + escaped(place.join(': ')) + '</small>' : '';
  return '<li><a href="' + root + section.id + '"><strong>' + escaped(section.title) + page + '</strong><p>'
    + snippet(hit) + '</p></a></li>';
};

/**
 * @param {Search} search
 * @param {string} wanted
 */
const entries = (search, wanted) => {
  const hits = wanted.length < 2 ? [] : search(wanted);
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
