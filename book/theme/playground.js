// The playground. It sends the address of a game to the brokers (see engine.js), and shows their answer (see Answer.java).
// It does not know what the moves or the pictures mean.
//
//   Tabs ──▶ Board ──▶ Game                 requests, and the pace of time
//              ├─────▶ Hotspots ──▶ Menu    what can be clicked in the picture
//              ├─────▶ Outcome, Drawers     the verdict; the settings and the history
//              └─────▶ Addresses            links, a reload, and the browser's Back button
//
// A browser loads no modules from a folder on disk, so the build joins these into one script (see ScriptModules.java).
import {Addresses} from './playground/addresses.js';
import {Board} from './playground/board.js';
import {findAll} from './playground/dom.js';
import {Tabs} from './playground/tabs.js';
import {restoreWins} from './playground/wins.js';

/**
 * All boards share the page's address and its brokers, so what one finds out about the brokers is shown on each.
 * @type {import('./playground/board.js').Page}
 */
const page = {
  showMine: names => boards.forEach(board => board.showMine(names)),
  showOnlySolutions: () => boards.forEach(board => board.showOnlySolution()),
  keepGame: board => addresses.keepGame(board),
  showAddress: board => addresses.show(board),
};
const boards = findAll(document, '.challenge').map(root => new Board(root, page));
const groups = findAll(document, '.challenges').map(root => new Tabs(root, boards.filter(board => root.contains(board.root))));
const addresses = new Addresses(boards, groups);

restoreWins(boards.map(board => board.name));
addresses.open();
addEventListener('hashchange', () => addresses.open());
if (['127.0.0.1', 'localhost'].includes(location.hostname)) {      // only the answer of `lab book` says whose code runs
  boards.find(board => !board.root.hidden)?.game.wake();
}
