// The challenges that the reader has won. If the browser denies access to its storage, they last until the next reload.
import {findAll} from './dom.js';

/** Readers' browsers have keys that begin with this, so it must not change. */
const KEY_PREFIX = 'playground-won-';

/** @param {string} name */
function saveWin(name) {
  mark(name);
  try {
    localStorage.setItem(KEY_PREFIX + name, 'yes');
  } catch {
    // the mark in this page remains
  }
}

/** @param {string[]} names of the challenges in this page */
function restoreWins(names) {
  try {
    names.filter(name => localStorage.getItem(KEY_PREFIX + name)).forEach(mark);
  } catch {
    // nothing was saved
  }
}

/** @param {string} name */
function mark(name) {
  findAll(document, `.challenges [data-name="${name}"]`).forEach(each => each.classList.add('is-won'));
}

export {restoreWins, saveWin};
