// The playground. It sends the address of a game to the brokers (see engine.js), and shows their answer (see Answer.java).
// It does not know what the moves or the pictures mean.
//
//   Tabs ──▶ Board ──▶ Game                 requests, and the pace of time
//              ├─────▶ Hotspots ──▶ Menu    what can be clicked in the picture
//              └─────▶ Outcome, Drawers     the verdict; the settings and the history
//
// A browser loads no modules from a folder on disk, so the build joins these into one script (see ScriptModules.java).
import {Board} from './playground/board.js';
import {findAll} from './playground/dom.js';
import {Tabs} from './playground/tabs.js';
import {restoreWins} from './playground/wins.js';

/**
 * All boards use the same brokers, so what one finds out about them is shown on each.
 * @type {import('./playground/board.js').Page}
 */
const page = {
  showMine: names => boards.forEach(board => board.showMine(names)),
  showOnlySolutions: () => boards.forEach(board => board.showOnlySolution()),
};
const boards = findAll(document, '.challenge').map(root => new Board(root, page));
const groups = findAll(document, '.challenges').map(root => new Tabs(root, boards.filter(board => root.contains(board.root))));

/** Opens the game, the solution or the series that the address of the page names. */
function openAddress() {
  const address = location.hash.slice(1).replaceAll(/%2C/gi, ',');
  const board = boardAt(address);
  const group = board && groups.find(each => each.boards.includes(board));
  if (!board || !group) {
    return;
  }
  group.choose(board);
  group.root.scrollIntoView();
  board.showSolution(address.startsWith('solution-'));
  board.focusOn('.main');                                  // a link in the board before, such as "Next", is hidden now
  if (address.includes('&')) {
    board.game.openLink(address, history.state?.ownGame === address);
  }
}

/** @param {string} address such as `challenge=acks-1&moves=send`, `solution-acks-1` or `consumers` */
function boardAt(address) {
  const name = /^(?:challenge=|solution-)([\w-]+)/.exec(address)?.[1];
  const series = document.getElementById(address)?.dataset.firstOf;
  return boards.find(board => board.hasAddress && (board.name === name || board.series === series));
}

restoreWins(boards.map(board => board.name));
openAddress();
addEventListener('hashchange', openAddress);
if (['127.0.0.1', 'localhost'].includes(location.hostname)) {      // only the answer of `lab book` says whose code runs
  boards.find(board => !board.root.hidden)?.game.wake();
}
