// What the reader can open below a board: the settings, the history and the legend.
import {button, element, fill, find, findAll, seconds, withNames} from './dom.js';

/** @import {Answer} from './answer.js' */

class Drawers {
  /** @type {Answer['settings']} */
  settings = [];

  /**
   * @param {HTMLElement} root of the challenge
   * @param {(address: string) => void} onSetting gets the same moves with the chosen setting
   * @param {(address: string) => void} onMoment gets the game up to the chosen line of its history
   */
  constructor(root, onSetting, onMoment) {
    this.root = root;
    this.onSetting = onSetting;
    this.onMoment = onMoment;
    findAll(root, '.tools [value]').forEach(tool => tool.addEventListener('click', () => this.toggle(tool)));
  }

  /** @param {HTMLElement} tool a button whose value names its drawer */
  toggle(tool) {
    const drawer = find(this.root, `.drawer.${tool.getAttribute('value')}`);
    tool.ariaExpanded = String(drawer.classList.toggle('open'));
    drawer.firstElementChild?.scrollIntoView({block: 'nearest'});
  }

  /** @param {Answer} answer */
  show({settings, history}) {
    this.settings = settings;
    fill(find(this.root, '.settings'), settings.map(({name}) => name), () => [
      element('p', '', 'If you change a setting, your moves are played again from the start.'),
      ...settings.map((_, row) => this.settingAt(row))]);
    const choices = settings.flatMap(setting => setting.choices);
    for (const [index, each] of findAll(this.root, '.settings button').entries()) {
      each.ariaPressed = String(choices[index].isChosen);
    }
    fill(find(this.root, '.history'), history, () => history.map(moment => this.lineOf(moment)));
  }

  /**
   * Returns the row of a setting. Its buttons stay for the whole game, so they look up their addresses when they are clicked.
   * @param {number} row
   */
  settingAt(row) {
    const {name, meaning, choices} = this.settings[row];
    const buttons = choices.map(({label}, column) => {
      const choice = button(label, () => this.onSetting(this.settings[row].choices[column].address));
      choice.ariaLabel = `${name}: ${label}`;
      return choice;
    });
    const words = element('span', '', element('code', '', name), element('small', '', meaning));
    return element('div', 'setting', words, element('span', 'switch', ...buttons));
  }

  /** @param {Answer['history'][0]} moment */
  lineOf({sentence, ms, address}) {
    const back = button(seconds(ms), () => this.onMoment(address));
    back.ariaLabel = `Go back to ${seconds(ms)}: ${sentence}`;
    return element('li', '', back, element('span', '', ...withNames(sentence)));
  }
}

export {Drawers};
