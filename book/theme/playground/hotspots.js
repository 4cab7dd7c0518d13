// A hotspot is a button that lies over a thing in the picture, and opens its menu. The hotspots outlive the pictures, so that
// neither the focus nor a click is lost when time goes on.
import {element, find, partsOf} from './dom.js';
import {Menu} from './menu.js';

/** @import {Thing} from './answer.js' */

class Hotspots {
  /** @type {Thing[]} */
  things = [];
  /** @type {Map<string, HTMLElement>} by the key of their thing */
  buttons = new Map();

  /**
   * @param {HTMLElement} table contains the picture, the hotspots and the menu
   * @param {(move: string) => void} onMove
   * @param {() => void} onToggle is called after the menu has opened or closed
   */
  constructor(table, onMove, onToggle) {
    this.root = find(table, '.hotspots');
    this.screen = find(table, '.screen');
    this.menu = new Menu(table, onMove, onToggle);
    this.screen.addEventListener('click', ({target}) =>    // a link is longer than its hotspot
      this.activate(/** @type {Element} */ (target).closest('[data-key]')?.getAttribute('data-key') ?? '', false));
  }

  /** @param {Thing[]} things */
  show(things) {
    this.things = things;
    this.menu.update(things);
    for (const [key, hotspot] of this.buttons) {
      if (!things.some(thing => thing.key === key)) {
        hotspot.remove();
        this.buttons.delete(key);
      }
    }
    for (const [index, thing] of things.entries()) {
      const hotspot = this.buttons.get(thing.key) ?? this.add(thing.key);
      hotspot.ariaLabel = thing.name;
      hotspot.ariaHasPopup = needsMenu(thing) ? 'menu' : null;
      hotspot.style.zIndex = String(index);
      cover(hotspot, partsOf(this.screen).find(part => part.dataset.key === thing.key));
    }
  }

  /** @param {string} key */
  add(key) {
    const hotspot = element('button', '');
    hotspot.addEventListener('click', ({detail}) => this.activate(key, detail === 0));
    this.buttons.set(key, hotspot);
    return this.root.appendChild(hotspot);
  }

  /**
   * @param {string} key of a part of the picture, which may have no moves
   * @param {boolean} isByKeyboard
   */
  activate(key, isByKeyboard) {
    const thing = this.things.find(each => each.key === key);
    const hotspot = this.buttons.get(key);
    if (!thing || !hotspot) {
      return;
    }
    if (needsMenu(thing)) {
      this.menu.toggle(thing, hotspot, isByKeyboard);
    } else {
      this.menu.choose(thing.offers[0]);
    }
  }
}

/**
 * Returns false for a thing that is itself a button, such as "Add a consumer".
 * @param {Thing} thing
 */
function needsMenu({name, offers}) {
  const isButton = offers.length === 1 && offers[0].label === name && offers[0].isPossible;
  return !isButton;
}

/**
 * Lays a hotspot over the handle of a part, or else over its card. Its place is in percent, because the picture is scaled.
 * @param {HTMLElement} hotspot
 * @param {SVGElement} [part]
 */
function cover(hotspot, part) {
  hotspot.hidden = !part;
  if (!part?.ownerSVGElement) {
    return;
  }
  const handle = part.querySelector('.handle');
  const box = /** @type {SVGGraphicsElement} */ (handle ?? part.querySelector('.card') ?? part).getBBox();
  const [x, y] = (part.getAttribute('transform')?.match(/-?\d+/g) ?? [0, 0]).map(Number);
  const picture = part.ownerSVGElement.viewBox.baseVal;
  part.classList.add('has-moves');
  hotspot.className = looksOver(handle);
  hotspot.classList.toggle('row', part.matches('.row'));
  hotspot.style.left = `${100 * (x + box.x) / picture.width}%`;
  hotspot.style.top = `${100 * (y + box.y) / picture.height}%`;
  hotspot.style.width = `${100 * box.width / picture.width}%`;
  hotspot.style.height = `${100 * box.height / picture.height}%`;
}

/**
 * Returns the classes of a hotspot. With `corner` and `spot`, it shows three dots.
 * @param {?Element} handle
 */
function looksOver(handle) {
  if (!handle) {
    return 'corner';
  }
  if (handle.matches('.spot')) {
    return 'round spot';
  }
  return handle.matches('.card') ? '' : 'round';
}

export {Hotspots};
