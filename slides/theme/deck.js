// Slides take their pieces from chapters and from code, which change. So each slide finds the largest size at which it fits.

/**
 * @typedef {object} Presentation the part of reveal.js that this script uses
 * @property {(event: string, listener: () => void) => void} on
 * @property {() => boolean} isReady
 * @property {() => HTMLElement} getCurrentSlide
 */
const deck = /** @type {Presentation} */ (Reflect.get(window, 'Reveal'));

// An arrow takes the first marker with its id, and one in a hidden slide is not drawn. So all markers leave their slides.
document.body.insertAdjacentHTML('afterbegin', '<svg class="picture" aria-hidden="true" style="position: absolute; height: 0"></svg>');
document.body.children[0].append(...document.querySelectorAll('svg.picture marker'));

/**
 * Lowers a variable of the style sheet, in percent, until `fits` returns true.
 * @param {HTMLElement} element
 * @param {string} variable
 * @param {number} most
 * @param {number} least
 * @param {() => boolean} fits
 */
function shrink(element, variable, most, least, fits) {
  for (let percent = most; percent >= least; percent -= 2) {
    element.style.setProperty(variable, String(percent / 100));
    if (fits()) {
      return;
    }
  }
}

/** @param {HTMLElement} slide must be visible, because a hidden one can't be measured */
function fit(slide) {
  slide.style.setProperty('--fit', '1');
  slide.style.setProperty('--fit-listings', '1.3');
  for (const listing of slide.querySelectorAll('pre')) {
    listing.classList.add('unbroken');
    shrink(listing, '--fit-width', 130, 68, () => listing.scrollWidth <= listing.clientWidth);
    listing.classList.remove('unbroken');
  }
  const fits = () => slide.scrollHeight <= slide.clientHeight;
  shrink(slide, '--fit-listings', 130, 100, fits);
  shrink(slide, '--fit', 100, 66, fits);
}

deck.on('ready', () => fit(deck.getCurrentSlide()));
deck.on('slidechanged', () => fit(deck.getCurrentSlide()));
if (deck.isReady()) {                     // this script may load after that event
  fit(deck.getCurrentSlide());
}

// With ?print-pdf, all slides are visible, each on its own page.
deck.on('pdf-ready', () => document.querySelectorAll('section').forEach(fit));

// reveal.js ignores all keys while an input has the focus. So a slider keeps the focus only if it was reached by keyboard.
document.addEventListener('pointerup', () => {
  const slider = /** @type {HTMLInputElement | null} */ (document.querySelector('input[type=range]:focus'));
  slider?.blur();
});

// A presenter's remote control sends these two keys, so even that slider doesn't get them.
document.addEventListener('keydown', event => {
  if (['PageDown', 'PageUp'].includes(event.key) && event.target instanceof HTMLInputElement) {
    event.preventDefault();
    event.target.blur();
  }
}, {capture: true});

// A challenge or a player takes the space bar and the arrows while it has the focus. After a click, they belong to the deck.
document.addEventListener('click', event => {
  const focused = /** @type {HTMLElement | null} */ (document.querySelector('.slides :focus:not(.menu *)'));
  if (event.detail > 0) {                 // a key that presses a button also sends a click, with 0
    focused?.blur();
  }
});
