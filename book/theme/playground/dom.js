// Makes and finds elements.

/** @import {Offer} from './answer.js' */

// These come from player.js, which is a plain script, because the page of a failed check contains it.
const {button, changePicture, element, find, partsOf} = globalThis;

/** @type {WeakMap<HTMLElement, string>} */
const filledWith = new WeakMap();

/**
 * @param {ParentNode} parent
 * @param {string} selector
 */
function findAll(parent, selector) {
  return /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);
}

/**
 * Replaces the children of an element only if what they show has changed, so that a screen reader does not repeat them.
 * @param {HTMLElement} parent
 * @param {unknown} content
 * @param {() => (Node | string)[]} children
 */
function fill(parent, content, children) {
  const key = JSON.stringify(content ?? null);
  if (filledWith.get(parent) !== key) {
    filledWith.set(parent, key);
    parent.replaceChildren(...children());
  }
}

/**
 * @param {HTMLElement} target a button
 * @param {Offer} offer
 */
function showOffer(target, {label, move, isPossible, isRepair}) {
  fill(target, label, () => [label]);
  target.classList.toggle('repair', isRepair);
  target.setAttribute('value', move);
  target.ariaDisabled = String(!isPossible);
}

/** @param {string} sentence with names between backticks */
function withNames(sentence) {
  return sentence.split('`').map((text, index) => index % 2 === 0 ? text : element('code', '', text));
}

/** @param {number} ms */
function seconds(ms) {
  return `${(ms / 1000).toFixed(ms % 1000 === 0 ? 0 : 3)} s`;
}

export {button, changePicture, element, fill, find, findAll, partsOf, seconds, showOffer, withNames};
