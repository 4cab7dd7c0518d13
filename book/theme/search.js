// Search without a server. The index (search-index.js) and MiniSearch are loaded when the reader first goes to the field,
// as scripts: a page that was opened from the disk may load nothing else.
(() => {
  const root = document.currentScript.dataset.root;
  const field = document.getElementById('search');
  const found = document.getElementById('found');
  const PLACES = 12;
  let index;
  let sections;
  let ofTheBook;

  const load = file => new Promise((loaded, failed) => {
    const script = document.createElement('script');
    script.src = root + 'theme/' + file;
    script.onload = loaded;
    script.onerror = failed;
    document.head.append(script);
  });

  /**
   * Returns how much a hit counts. The book comes before an equally good manual, and the changelog mentions everything.
   * The small broker's files have common words as their titles, such as Partition, so they come after the chapters.
   * @param {string} id
   */
  const weight = id => id.startsWith('small-broker.html#') ? 0.4 : ofTheBook.has(id) ? 1 : id.startsWith('manuals/CHANGELOG') ? 0.1 : 0.7;

  const prepare = async () => {
    if (index) return;
    index = Promise.all([load('search-index.js'), load('vendor/minisearch/minisearch-7.2.0.js')]).then(() => {
      const ofTheManuals = [...window.sectionsOfTheManuals, ...window.namesInTheManuals];
      sections = new Map([...window.sectionsOfTheBook, ...ofTheManuals].map(section => [section.id, section]));
      ofTheBook = new Set(window.sectionsOfTheBook.map(section => section.id));
      const search = new MiniSearch({
        fields: ['title', 'page', 'text'],
        searchOptions: {
          boost: { title: 4, page: 2 }, boostDocument: weight, prefix: true, fuzzy: term => term.length > 5 ? 0.15 : 0, combineWith: 'AND'
        }
      });
      search.addAll([...window.sectionsOfTheBook, ...window.sectionsOfTheManuals]);
      return search;
    });
    await index;
  };

  const escaped = text => text.replace(/[&<>"]/g, c => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[c]);

  // Some words around the first hit, with the hits marked.
  const snippet = (text, terms) => {
    const lower = text.toLowerCase();
    const places = terms.map(term => lower.indexOf(term)).filter(place => place >= 0);
    const first = places.length ? Math.min(...places) : 0;
    const from = first < 60 ? 0 : text.indexOf(' ', first - 50) + 1;
    const rest = text.slice(from);
    const piece = (from > 0 ? '… ' : '') + (rest.length > 170 ? rest.slice(0, 170).replace(/\s\S*$/, '') + ' …' : rest);
    const pattern = terms.map(term => term.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).sort((a, b) => b.length - a.length).join('|');
    return pattern ? piece.split(new RegExp('(' + pattern + ')', 'i'))
      .map((part, i) => i % 2 ? '<mark>' + escaped(part) + '</mark>' : escaped(part)).join('') : escaped(piece);
  };

  /**
   * Returns a term without what varies in its spelling: case, blanks, hyphens and the plural.
   * @param {string} term
   */
  const plain = term => term.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '').replace(/s$/, '');

  /** @typedef {{id: string, terms: string[]}} Hit */

  /**
   * Returns the glossary's entry for a term, and then the sections that teach it.
   * @param {string} wanted
   * @returns {Hit[]}
   */
  const taught = wanted => {
    const book = window.sectionsOfTheBook;
    const term = book.find(section => section.id.startsWith('glossary.html#') && plain(section.title) === plain(wanted));
    return !term ? [] : [term, ...book.filter(section => section.teaches.includes(term.id))]
      .map(section => ({ id: section.id, terms: [term.title.toLowerCase()] }));
  };

  /**
   * Returns the rows and sections of the manuals that have a matching name, with the settings first.
   * @param {string} wanted in lower case
   * @param {(name: string) => boolean} matches
   * @returns {Hit[]}
   */
  const named = (wanted, matches) => [...window.namesInTheManuals, ...window.sectionsOfTheManuals.filter(isCommand)]
    .filter(row => row.title.toLowerCase().split(', ').some(matches))
    .sort((a, b) => Number(b.id.includes('/SETTINGS.')) - Number(a.id.includes('/SETTINGS.')))
    .slice(0, 3).map(row => ({ id: row.id, terms: [wanted] }));

  /** @param {{id: string}} section */
  const isCommand = section => section.id.includes('/COMMANDS.html#');

  /**
   * Returns the sections that contain exactly this text. The index splits `log.dirs` or `NOT_LEADER` into common words.
   * @param {string} wanted in lower case
   * @param {Hit[]} ranked the hits for these words, whose order is kept
   * @returns {Hit[]}
   */
  const literal = (wanted, ranked) => [...ranked, ...window.sectionsOfTheBook, ...window.sectionsOfTheManuals]
    .filter(({ id }) => (sections.get(id).title + ' ' + sections.get(id).text).toLowerCase().includes(wanted))
    .map(({ id }) => ({ id, terms: [wanted] }));

  /**
   * Returns the hits, best first: what explains exactly this term or name, then longer names, and then the text.
   * The manuals get at most half of the places, unless the book has no more hits.
   * @param {{search: (words: string) => Hit[]}} search
   * @param {string} typed
   */
  const hitsFor = (search, typed) => {
    const wanted = typed.toLowerCase().replace(/^\.[/\\]/, '');               // ./lab
    const term = taught(wanted);
    const exact = named(wanted, name => name === wanted);
    const ranked = [...search.search(wanted), ...(term.length ? search.search(term[0].terms[0]) : [])];
    const first = /\w([._]|: )\w|--\w|^lab [a-z]/.test(wanted)
      ? [...exact, ...term, ...(exact.length ? [] : named(wanted, name => name.includes(wanted))), ...literal(wanted, ranked)]
      : [...term, ...exact];
    const hits = [...first, ...ranked].filter((hit, i, all) => all.findIndex(other => other.id === hit.id) === i);
    const surplus = hits.filter(hit => !ofTheBook.has(hit.id)).slice(PLACES / 2);
    return [...hits.filter(hit => !surplus.includes(hit)), ...surplus];
  };

  const entry = hit => {
    const section = sections.get(hit.id);
    const place = [ofTheBook.has(hit.id) ? '' : 'Manual', section.page === section.title ? '' : section.page].filter(Boolean);
    const page = place.length ? ' <small>' + escaped(place.join(': ')) + '</small>' : '';
    return '<li><a href="' + root + section.id + '"><strong>' + escaped(section.title) + page + '</strong><p>'
      + snippet(section.text, hit.terms) + '</p></a></li>';
  };

  const show = async () => {
    const wanted = field.value.trim();
    await prepare();
    const search = await index;
    if (field.value.trim() !== wanted) return;                 // typed on in the meantime
    const hits = wanted.length < 2 ? [] : hitsFor(search, wanted).slice(0, PLACES);
    found.innerHTML = hits.length ? hits.map(entry).join('') : '<li class="nothing">Nothing found.</li>';
    found.hidden = wanted.length < 2;
  };

  const move = step => {
    const places = [field, ...found.querySelectorAll('a')];
    const next = places[places.indexOf(document.activeElement) + step];
    if (next) next.focus();
  };

  const leave = () => {
    found.hidden = true;
    field.value = '';
    field.blur();
  };

  field.addEventListener('focus', prepare);
  field.addEventListener('input', show);
  document.addEventListener('keydown', event => {
    const typing = /^(INPUT|TEXTAREA|SELECT)$/.test(document.activeElement.tagName);
    if (event.key === '/' && !typing && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      field.focus();
    } else if (event.key === 'Escape') {
      leave();
    } else if (!found.hidden && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
      event.preventDefault();
      move(event.key === 'ArrowDown' ? 1 : -1);
    } else if (!found.hidden && event.key === 'Enter' && document.activeElement === field) {
      found.querySelector('a')?.click();
    }
  });
  document.addEventListener('click', event => {
    if (!event.target.closest('.search') || event.target.closest('#found a')) found.hidden = true;
  });

  // For tests and for links: page.html?find=words
  const asked = new URLSearchParams(location.search).get('find');
  if (asked) {
    field.value = asked;
    show();
  }
})();
