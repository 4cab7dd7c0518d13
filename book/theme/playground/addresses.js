// Connects the boards to the browser's history. The address bar has room for only one game, which a heading, a recording or a
// slide may replace. So each entry of the history also holds the games of all boards in its state, which survives a reload:
//
//   {games: {"1 acks-1": "challenge=acks-1&seed=1&moves=send"}}      by a board's index and name, the last played one last
import {element} from './dom.js';

/**
 * @import {Board} from './board.js'
 * @import {Tabs} from './tabs.js'
 */

const OF_BOARD = /^(?:challenge=|solution-)([\w-]*)/;

class Addresses {
  /** @type {Record<string, string>} */
  games = {};
  /** @type {Set<Board>} those whose game a link has replaced */
  replaced = new Set();
  notice = Object.assign(element('p', 'unknown-link', 'This link names a challenge that this page doesn’t have.'),
    {role: 'alert'});

  /**
   * @param {Board[]} boards
   * @param {Tabs[]} groups
   */
  constructor(boards, groups) {
    this.boards = boards;
    this.groups = groups;
  }

  /** Shows the games of the current entry, and then the game, the solution or the series that its address names. */
  open() {
    const address = location.hash.slice(1).replaceAll(/%2C/gi, ',');
    const board = this.boardAt(address);
    this.notice.remove();
    this.resumeGames(address);
    if (board) {
      this.openBoard(board, address);
    } else if (OF_BOARD.test(address) && !document.getElementById(address)) {
      this.groups[0]?.root.prepend(this.notice);
      this.groups[0]?.root.scrollIntoView();
    }
    if (Object.keys(this.games).length > 0) {
      history.replaceState({games: this.games}, '');       // a new entry has no state yet
    }
  }

  /** @param {Board} board whose game has changed */
  keepGame(board) {
    delete this.games[this.keyOf(board)];
    this.games[this.keyOf(board)] = board.game.answer.address;
    this.replaceEntry(board, board.game.answer.address);
  }

  /** @param {Board} board that the reader has turned to */
  show(board) {
    this.replaceEntry(board, board.address());
  }

  /**
   * @param {Board} board
   * @param {string} address goes into the address bar, unless the board is hidden or on a slide
   */
  replaceEntry(board, address) {
    this.notice.remove();
    history.replaceState({games: this.games}, '', board.hasAddress && !board.root.hidden ? `#${address}` : null);
  }

  /**
   * Gives each board its game from the current entry: after a reload, or after Back from a link.
   * @param {string} address of the page; a game in it is opened anyway
   */
  resumeGames(address) {
    /** @type {[string, string][]} */
    const entries = Object.entries(history.state?.games ?? {});
    const changed = entries.filter(([key, game]) => game !== this.games[key])
      .flatMap(([key, game]) => this.boards.filter(each => this.keyOf(each) === key).map(board => ({key, game, board})));
    const lastPlayed = new Map(changed.filter(({key}) => !(key in this.games)).map(({board}) => [this.groupOf(board), board]));
    lastPlayed.forEach((board, group) => group.choose(board));
    for (const {key, game, board} of changed) {
      if (!(key in this.games) || this.replaced.delete(board)) {
        this.games[key] = game;
        if (game !== address) {
          board.resume(game);
        }
      }
    }
  }

  /**
   * @param {Board} board
   * @param {string} address
   */
  openBoard(board, address) {
    const group = this.groupOf(board);
    group.choose(board);
    group.root.scrollIntoView();
    board.showSolution(address.startsWith('solution-'));
    board.focusOn('.main');                                // a link in the board before, such as "Next", is hidden now
    if (address.includes('&')) {
      if (address !== this.games[this.keyOf(board)]) {
        this.replaced.add(board);
      }
      board.game.openLink(address);
    }
  }

  /** @param {string} address such as `challenge=acks-1&moves=send`, `solution-acks-1` or `consumers` */
  boardAt(address) {
    const name = OF_BOARD.exec(address)?.[1];
    const series = document.getElementById(address)?.dataset.firstOf;
    return this.boards.find(board => board.hasAddress && (board.name === name || board.series === series));
  }

  /** @param {Board} board */
  groupOf(board) {
    return /** @type {Tabs} */ (this.groups.find(group => group.boards.includes(board)));
  }

  /** @param {Board} board whose challenge a workshop's deck may have twice */
  keyOf(board) {
    return `${this.boards.indexOf(board)} ${board.name}`;
  }
}

export {Addresses};
