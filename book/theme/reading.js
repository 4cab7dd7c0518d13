// Shows readers where they are in the sidebar, and lets them fold a lab's steps, choose a pace and copy the small broker's pieces.
// Pages are complete without this script.
'use strict';

/** Scrolls the sidebar to the current page, with as many of its sections as fit. */
function showCurrentPage() {
  const sidebar = /** @type {HTMLElement} */ (document.getElementById('course'));
  const entry = sidebar.querySelector('[aria-current=page]')?.closest('li');
  if (!entry) return;
  const margin = 80;
  const {top, bottom} = entry.getBoundingClientRect();
  const visible = sidebar.getBoundingClientRect();
  if (bottom > visible.bottom) sidebar.scrollTop += Math.min(top - visible.top - margin, bottom - visible.bottom + margin);
}

/** Marks the last section whose heading has reached the upper third of the window. */
function markCurrentSection() {
  const links = [...document.querySelectorAll('#course .sections a')];
  const current = links.filter(link => {
    const heading = targetOf(/** @type {HTMLAnchorElement} */ (link).hash);
    return heading && !heading.closest('details:not([open])') && heading.getBoundingClientRect().top < innerHeight / 3;
  }).at(-1);
  for (const link of links) link.setAttribute('aria-current', link === current ? 'location' : 'false');
}

/** @param {string} hash the end of a URL, with its `#` */
function targetOf(hash) {
  try {
    return document.getElementById(decodeURIComponent(hash.slice(1)));
  } catch {
    return null;                                    // a stray % in the address
  }
}

/**
 * Returns a choice of the reader for all chapters. If the browser denies access to its storage, the answer is always no.
 * @param {string} key
 * @param {string} yes the stored value for yes
 * @param {string} no
 */
function storedChoice(key, yes, no) {
  return {
    isMade() {
      try {
        return localStorage.getItem(key) === yes;
      } catch {
        return false;
      }
    },

    /** @param {boolean} made */
    remember(made) {
      try {
        localStorage.setItem(key, made ? yes : no);
      } catch {
        // the choice then applies to this page only
      }
    }
  };
}

const foldingChoice = storedChoice('broker-from-scratch.steps', 'folded', 'unfolded');
const guidedChoice = storedChoice('broker-from-scratch.guided', 'open', 'closed');
const pacesChoice = storedChoice('broker-from-scratch.paces', 'all', 'tasks');

/** @param {(hash: string) => void} reveal is called whenever the reader follows a link within the page */
function onJump(reveal) {
  addEventListener('hashchange', () => reveal(location.hash));
  // A link to the address that the browser already shows causes no hashchange.
  addEventListener('click', event => {
    if (event.target instanceof Element && event.target.closest('a')?.href === location.href) reveal(location.hash);
  });
}

/** Turns the heading of each step into a button, and adds one button for all steps. */
function makeStepsFoldable() {
  const headings = [...document.querySelectorAll('article :is(h2, h3)[id^=step-]')];
  if (headings.length === 0) return;
  const steps = headings.map(heading => /** @type {HTMLElement} */ (heading.parentElement));
  const all = document.createElement('button');
  const anyFolded = () => steps.some(step => step.classList.contains('folded'));

  /**
   * @param {Element} step
   * @param {boolean} folded
   */
  const fold = (step, folded) => {
    step.classList.toggle('folded', folded);
    step.querySelector('.fold-step')?.setAttribute('aria-expanded', String(!folded));
    all.textContent = anyFolded() ? 'Unfold all steps' : 'Only reading? Fold the steps';
  };

  /** @param {string} hash */
  const reveal = hash => {
    const target = targetOf(hash);
    const step = target?.closest('.folded');
    if (!target || !step) return;
    fold(step, false);
    target.scrollIntoView();
  };

  headings.forEach((heading, i) => {
    const button = document.createElement('button');
    button.className = 'fold-step';
    button.append(...[...heading.childNodes].filter(node => node !== heading.querySelector('.anchor')));
    button.addEventListener('click', () => fold(steps[i], !steps[i].classList.contains('folded')));
    heading.append(button);
    fold(steps[i], foldingChoice.isMade() && !steps[i].contains(targetOf(location.hash)));
  });

  all.className = 'fold-steps';
  all.addEventListener('click', () => {
    const folded = !anyFolded();
    foldingChoice.remember(folded);
    for (const step of steps) fold(step, folded);
  });
  (document.querySelector('article .sidebarblock.lab') ?? document.querySelector('article h1'))?.after(all);
  onJump(reveal);
}

/** Hides what only the other paces need, and adds the switch that shows it. A link into it shows it on this page only. */
function addPaceSwitch() {
  const otherPaces = 'details:is(.guided, .design)';
  if (!document.querySelector(otherPaces)) return;
  const label = document.createElement('label');
  const box = document.createElement('input');

  /** @param {boolean} shown */
  const show = shown => {
    box.checked = shown;
    document.body.classList.toggle('one-pace', !shown);
  };

  /** @param {string} hash */
  const reveal = hash => {
    const target = targetOf(hash);
    if (box.checked || !target?.closest(otherPaces)) return;
    show(true);
    target.scrollIntoView();
  };

  box.type = 'checkbox';
  box.addEventListener('change', () => {
    show(box.checked);
    pacesChoice.remember(box.checked);
    if (!box.checked) guidedChoice.remember(false);
  });
  label.className = 'paces';
  label.append(box, 'Show the other paces: line by line, and your own design');
  (document.querySelector('article .sidebarblock.lab') ?? document.querySelector('article h1'))?.after(label);
  show(pacesChoice.isMade() || guidedChoice.isMade());      // a reader who keeps the guided ways open follows them
  reveal(location.hash);
  onJump(reveal);
}

/**
 * Opens the guided way, the notes on a design, the rules or the answer into which a link leads.
 * @param {string} hash
 */
function revealFold(hash) {
  const target = targetOf(hash);
  const fold = target?.closest('details:is(.guided, .design, .rules, .answer):not([open])');
  if (!target || !fold) return;
  fold.setAttribute('open', '');
  target.scrollIntoView();
}

/** Opens all guided ways if the reader's last click has opened one, and otherwise the one into which a link leads. */
function openGuidedWays() {
  for (const way of document.querySelectorAll('details.guided')) {
    if (guidedChoice.isMade()) way.setAttribute('open', '');
    way.querySelector('summary')?.addEventListener('click', () => guidedChoice.remember(!way.hasAttribute('open')));
  }
  revealFold(location.hash);
  onJump(revealFold);
}

/**
 * Returns a button that copies these lines. A site without HTTPS gets no access to the clipboard, so there it selects them.
 * @param {Element} lines
 * @param {string} label
 */
function copyButton(lines, label) {
  const button = document.createElement('button');
  button.className = 'copy';
  button.textContent = label;
  button.setAttribute('aria-live', 'polite');
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(lines.textContent ?? '');
      button.textContent = 'Copied';
    } catch {
      lines.closest('details')?.setAttribute('open', '');
      getSelection()?.selectAllChildren(lines);
      button.textContent = 'Selected: now copy';
    }
    setTimeout(() => { button.textContent = label; }, 2000);
  });
  return button;
}

function addCopyButtons() {
  for (const lines of document.querySelectorAll('.piece .imports code')) lines.closest('.imports')?.append(copyButton(lines, 'Copy'));
  for (const listing of document.querySelectorAll('.piece > .content')) {
    const parts = [...listing.querySelectorAll('ins')];
    const buttons = document.createElement('div');
    buttons.className = 'copies';
    buttons.append(...parts.map((lines, i) => copyButton(lines, parts.length === 1 ? 'Copy new lines' : `Copy ${i + 1}`)));
    listing.append(buttons);
  }
}

/**
 * Lets the names in a table that doesn't fit break, if possible after a dot.
 * @param {Element} table
 */
function tighten(table) {
  table.classList.add('tight');
  for (const code of table.querySelectorAll('td code:not(:has(*))')) {
    code.replaceChildren(...code.textContent.split(/(?<=\.)/).flatMap(part => [part, document.createElement('wbr')]));
  }
}

/** Lets the keyboard reach a listing or a table while it is too wide for its place, so that the arrow keys can scroll it. */
function makeWideBlocksFocusable() {
  const observer = new ResizeObserver(changes => {
    for (const {target} of changes) {
      if (target.scrollWidth > target.clientWidth && target.matches('table')) requestAnimationFrame(() => tighten(target));
      if (target.scrollWidth > target.clientWidth) target.setAttribute('tabindex', '0');
      else target.removeAttribute('tabindex');
    }
  });
  for (const block of document.querySelectorAll('article :is(pre, table)')) observer.observe(block);
}

/** Without a script, Menu and Close are links, which lose the reader's place in the page. */
function addPhoneMenu() {
  const menu = /** @type {HTMLElement} */ (document.getElementById('course'));
  const [open, close] = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.open-course, .close-course'));
  /** @type {(isOpen: boolean, event: Event) => void} */
  const toggle = (isOpen, event) => {
    event.preventDefault();
    menu.classList.toggle('is-open', isOpen);
    (isOpen ? close : open).focus({preventScroll: true});
    showCurrentPage();
  };
  open.addEventListener('click', event => toggle(true, event));
  close.addEventListener('click', event => location.hash === '#course' || toggle(false, event));
  menu.addEventListener('keydown', event => event.key === 'Escape' && menu.matches('.is-open') && toggle(false, event));
  menu.addEventListener('click', event => /** @type {Element} */ (event.target).closest('li a') && menu.classList.remove('is-open'));
}

makeWideBlocksFocusable();
makeStepsFoldable();
addPaceSwitch();
openGuidedWays();
addCopyButtons();
showCurrentPage();
markCurrentSection();
addEventListener('scroll', markCurrentSection, {passive: true});
addPhoneMenu();
