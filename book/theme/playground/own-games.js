// The addresses of the games that the reader has begun. A link looks the same whoever played it, so only this list tells the
// reader's own game, reloaded or opened in another tab, from somebody else's.

/** Followed by a challenge's name. Its value has one address per line, the newest last. Readers' browsers have such keys. */
const KEY_PREFIX = 'playground-own-';
const MOST_PER_CHALLENGE = 200;

/** @type {Set<string>} all that is left if the browser denies access to its storage */
const inThisPage = new Set();

/** @param {string} address as the brokers write it */
function saveOwnGame(address) {
  inThisPage.add(address);
  try {
    const others = stored(address).filter(each => each !== address);
    localStorage.setItem(keyOf(address), [...others, address].slice(-MOST_PER_CHALLENGE).join('\n'));
  } catch {
    // the game is the reader's until the next reload
  }
}

/** @param {string} address as the brokers write it */
function isOwnGame(address) {
  return inThisPage.has(address) || stored(address).includes(address);
}

/** @param {string} address of any game of the challenge */
function stored(address) {
  try {
    return localStorage.getItem(keyOf(address))?.split('\n') ?? [];
  } catch {
    return [];
  }
}

/** @param {string} address */
function keyOf(address) {
  return KEY_PREFIX + new URLSearchParams(address).get('challenge');
}

export {isOwnGame, saveOwnGame};
