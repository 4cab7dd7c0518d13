// Several challenges that share one place in the page, and the buttons that choose one of them.
import {button, element} from './dom.js';

/** @import {Board} from './board.js' */

/** If there are more tabs, they show only their numbers, after the name of their series. */
const MOST_WITH_TITLES = 4;

class Tabs {
  /**
   * @param {HTMLElement} root
   * @param {Board[]} boards
   */
  constructor(root, boards) {
    this.root = root;
    this.boards = boards;
    this.areMany = boards.length > MOST_WITH_TITLES;
    this.tabs = boards.map(board => this.tabOf(board));
    if (boards.length > 1) {
      const allSeries = [...new Set(boards.map(board => board.series))];
      root.prepend(element('div', 'tabs', ...allSeries.map(series => this.rowOf(series))));
    }
    this.choose(boards[0]);
  }

  /** @param {string} series */
  rowOf(series) {
    const members = this.boards.filter(board => board.series === series);
    const row = element('div', '', element('div', 'numbers', ...members.map(board => this.tabs[this.boards.indexOf(board)])));
    if (this.areMany) {
      row.prepend(button(series, () => this.onClick(members[0]), 'series'));
    }
    return Object.assign(row, {role: 'group', ariaLabel: series});
  }

  /** @param {Board} board */
  tabOf(board) {
    const [number] = /^\w+/.exec(board.title) ?? [''];
    const tab = button(number, () => this.onClick(board));
    tab.append(element('span', this.areMany ? 'unseen' : '', board.title.slice(number.length)));
    tab.dataset.name = board.name;
    tab.title = `${board.title}: ${board.goal}`;
    return tab;
  }

  /** @param {Board} board */
  onClick(board) {
    this.choose(board);
    board.page.showAddress(board);
  }

  /** @param {Board} chosen */
  choose(chosen) {
    for (const [index, board] of this.boards.entries()) {
      this.tabs[index].ariaPressed = String(board === chosen);
      if (board !== chosen) {
        board.setChosen(false);
      }
    }
    chosen.setChosen(true);                                // last, so that the browser doesn't lay out the others
    const tab = this.tabs[this.boards.indexOf(chosen)];
    const strip = tab.parentElement;                       // it scrolls on a phone
    strip?.scrollTo({left: tab.offsetLeft - (strip.offsetWidth - tab.offsetWidth) / 2});
  }
}

export {Tabs};
