// The menu of a thing in the picture. A board has one, which moves to the hotspot that the reader has clicked.
import {button, element, fill, find, findAll, showOffer, withNames} from './dom.js';

/** @import {Offer, Thing} from './answer.js' */

const GAP_PX = 8;
/** How far the menu begins above the middle of its hotspot. */
const RISE_PX = 20;

class Menu {
  /** @type {?{key: string, hotspot: HTMLElement, isByKeyboard: boolean}} null while it is closed */
  owner = null;

  /**
   * @param {HTMLElement} table contains the picture, the hotspots and the menu
   * @param {(move: string) => void} onMove
   * @param {() => void} onToggle is called after the menu has opened or closed
   */
  constructor(table, onMove, onToggle) {
    this.table = table;
    this.onMove = onMove;
    this.onToggle = onToggle;
    this.root = find(table, '.menu');
    this.root.addEventListener('keydown', event => this.onKey(event));
    document.addEventListener('pointerdown', ({target}) => {
      if (!this.root.contains(/** @type {Node} */ (target)) && target !== this.owner?.hotspot) {
        this.close();
      }
    });
  }

  get isOpen() {
    return this.owner !== null;
  }

  /**
   * @param {Thing} thing
   * @param {HTMLElement} hotspot
   * @param {boolean} isByKeyboard
   */
  toggle(thing, hotspot, isByKeyboard) {
    const wasOpenHere = this.owner?.hotspot === hotspot;
    this.close();
    if (!wasOpenHere) {
      this.owner = {key: thing.key, hotspot, isByKeyboard};
      hotspot.ariaExpanded = 'true';
      this.root.hidden = false;
      this.show(thing);
      this.placeBeside(hotspot);
      this.onToggle();
    }
  }

  /** The focus returns to the hotspot, except after a click in a deck, where Space must turn the page. */
  close() {
    if (this.owner) {
      this.owner.hotspot.ariaExpanded = null;
      this.owner.hotspot.focus({preventScroll: true});
      if (!this.owner.isByKeyboard && this.root.closest('.reveal')) {
        this.owner.hotspot.blur();
      }
      this.owner = null;
      this.root.hidden = true;
      this.onToggle();
    }
  }

  /** @param {Offer} offer */
  choose({move, isPossible}) {
    if (isPossible) {
      this.close();
      this.onMove(move);
    }
  }

  /**
   * Follows an answer that arrives while the menu is open, and in which its thing may be gone.
   * @param {Thing[]} things
   */
  update(things) {
    const thing = things.find(each => each.key === this.owner?.key);
    if (thing) {
      this.show(thing);
    } else {
      this.close();
    }
  }

  /** @param {Thing} thing */
  show(thing) {
    const title = Object.assign(element('p', '', thing.name), {ariaHidden: 'true'});
    this.root.ariaLabel = thing.name;
    fill(this.root, thing, () => [title, ...thing.offers.map(offer => this.itemOf(offer))]);
    if (!this.root.contains(document.activeElement)) {
      this.root.querySelector('button')?.focus({preventScroll: true});
    }
  }

  /** @param {Offer} offer */
  itemOf(offer) {
    const item = button('', () => this.choose(offer));
    showOffer(item, offer);
    item.append(element('small', '', ...withNames(offer.effect)));
    return Object.assign(item, {role: 'menuitem', tabIndex: -1});
  }

  /** @param {HTMLElement} hotspot */
  placeBeside(hotspot) {
    const lowest = this.table.offsetHeight - this.root.offsetHeight;
    const top = Math.min(hotspot.offsetTop + hotspot.offsetHeight / 2 - RISE_PX, lowest);
    const left = this.leftEdgeBeside(hotspot);
    Object.assign(this.root.style, {left: `${Math.max(0, left)}px`, top: `${Math.max(0, top)}px`});
  }

  /**
   * Returns a place inside the picture: to the right of a hotspot, or to the left of a small one, or else over it.
   * @param {HTMLElement} hotspot
   */
  leftEdgeBeside({offsetLeft, offsetWidth}) {
    const width = this.root.offsetWidth;
    const rightmost = this.table.offsetWidth - width;
    const toTheRight = offsetLeft + offsetWidth + GAP_PX;
    if (toTheRight <= rightmost) {
      return toTheRight;
    }
    const fitsToTheLeft = offsetWidth < width && offsetLeft > width;
    return fitsToTheLeft ? offsetLeft - width - GAP_PX : rightmost;
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const items = findAll(this.root, 'button');
    const now = items.findIndex(item => item === document.activeElement);
    const next = {ArrowDown: (now + 1) % items.length, ArrowUp: now - 1, Home: 0, End: -1}[event.key];
    if (next !== undefined || event.key === 'Escape') {
      event.preventDefault();
      event.stopPropagation();                             // a deck has its own use for these keys
    }
    if (next !== undefined) {
      items.at(next)?.focus();
    } else if (event.key === 'Escape' || event.key === 'Tab') {
      this.close();
    }
  }
}

export {Menu};
