// The playground. It sends the address of a game to the brokers (see engine.js), and shows their answer (see Answer.java).
// It does not know what the moves or the pictures mean. The pictures are moved by player.js, which must be loaded first.
'use strict';

/**
 * @typedef {object} Frame
 * @property {string} picture an SVG
 * @property {string} sentence with names between backticks
 * @property {boolean} isMajor false for what happens to every record
 * @property {number} ms the virtual time
 *
 * @typedef {{label: string, name: string, move: string, isPossible: boolean, isRepair?: boolean, prompt?: string}} Offer
 * @typedef {{label: string, address: string, isChosen?: boolean}} Replay
 * @typedef {{kind: string, title: string, text: string, replay?: Replay}} Verdict
 *
 * @typedef {object} Game
 * @property {string} address a move is made by appending a comma and its word
 * @property {string} hash of all that has happened in the simulation
 * @property {boolean} isNews false if only time has passed since the sentence
 * @property {boolean} isQuiet true if nothing more happens without a move
 * @property {boolean} isGuided true if there is only one button
 * @property {?string} undo the address before the last move
 * @property {string} limit empty, or why the game cannot go on
 * @property {string} setup the settings in one line
 * @property {?Offer} main
 * @property {{title: string, isColumn: boolean, buttons: Offer[]}[]} groups
 * @property {{name: string, meaning: string, choices: Replay[]}[]} settings
 * @property {?Verdict} verdict
 * @property {{sentence: string, ms: number, address: string}[]} history
 * @property {Frame[]} film empty unless the request begins with "film&"
 *
 * @typedef {Frame & Game & {error?: string}} Answer
 */

/** How long a step is shown: if only time has passed, at least for a sentence, and for each letter of an important one. */
const PACES = {
  run: {tickMs: 250, sentenceMs: 1100, letterMs: 18},
  slow: {tickMs: 1000, sentenceMs: 3000, letterMs: 30},
  guided: {tickMs: 350, sentenceMs: 1300, letterMs: 22},
  film: {tickMs: 0, sentenceMs: 800, letterMs: 8},
};

const BOARD = `
  <div class="stage"><div class="screen"></div><p class="sentence" aria-live="polite" aria-atomic="true"></p></div>
  <div class="panel">
    <p class="trouble" role="alert"></p>
    <div class="outcome" role="status"></div>
    <p class="prompt" aria-live="polite"></p>
    <div class="first-row"><button class="main"></button><button class="undo">Undo</button></div>
    <div class="moves" role="group" aria-label="Faults and repairs"></div>
    <div class="earlier" aria-hidden="true"></div>
  </div>
  <div class="time" role="group" aria-label="Time">
    <span class="clock"></span>
    <span class="switch"><button value="run">Run</button><button value="slow">Slow</button><button value="stop">Stop</button></span>
    <button class="next-event">Next event</button>
    <p class="setup"></p>
  </div>`;

const TOOLS = `
  <button class="hint">Hint</button>
  <button class="show-solution" aria-expanded="false">Solution</button>
  <button value="settings" aria-expanded="false">Settings</button>
  <button value="history" aria-expanded="false">History</button>
  <button value="legend" aria-expanded="false">Legend</button>
  <button class="share">Copy link</button>
  <button class="restart">Start again</button>`;

/** The classes of a record in the picture, and its meaning. */
const LEGEND = [
  ['entry epoch-0', 'A record on a broker. Its colour shows which leader has stored it first.'],
  ['entry epoch-0 committed', 'The broker knows that the record is committed, so consumers may read it.'],
  ['entry void', 'The producer has no acknowledgement yet; or a broker without power had it only in memory.'],
  ['promised', 'A broker has acknowledged the record: it has told the producer that the record is stored.'],
  ['promised lost struck', 'The record is lost: it was acknowledged or read, but a new consumer does not find it.'],
];
const WORDS = [
  ['leader', 'The broker that takes the writes. The followers copy from it.'],
  ['in sync', 'The brokers that keep up with the leader. Normally, only they may become the next one.'],
  ['controller', 'The broker that chooses the leader. It needs the votes of two of the three.'],
  ['fenced', 'The controller has given up on this broker, so it may not lead.'],
  ['leader epoch', 'A number that grows with each change of the leader.'],
  ['the bar', 'The timeout that will end next, in seconds of the simulated clock.'],
];

class Board {
  /** @type {'run' | 'slow' | 'stop'} */
  speed = 'run';
  timer = 0;
  /** Requests are made one after the other, because each continues the answer to the one before. */
  queue = Promise.resolve();

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    /** @type {Answer} */
    this.start = JSON.parse(root.dataset.start ?? '');
    this.answer = this.start;
    const board = element('div', 'board');
    board.innerHTML = BOARD;
    board.prepend(this.part('header'));
    const tools = element('div', 'tools');
    tools.innerHTML = TOOLS;
    this.links = this.part('.links');
    this.links.remove();
    root.prepend(board, element('p', 'no-engine'), this.part('.solution'), tools, this.part('.hints'),
      element('div', 'drawer settings'), element('ol', 'drawer history'), legend());
    root.role = 'group';
    root.ariaLabel = `Challenge: ${this.part('.goal').textContent}`;
    root.tabIndex = -1;
    root.classList.add('is-live');
    this.part('.hints').ariaLive = 'polite';
    this.part('.hint').hidden = !root.querySelector('.hints li');
    this.part('.share').hidden = !root.id;
    this.listen();
    this.show(this.start);
  }

  /** @param {string} selector */
  part(selector) {
    return find(this.root, selector);
  }

  listen() {
    /** @type {(selector: string, action: (button: HTMLButtonElement) => void) => void} */
    const on = (selector, action) => this.root.querySelectorAll(selector).forEach(each =>
      each.addEventListener('click', () => each.ariaDisabled !== 'true' && action(/** @type {HTMLButtonElement} */ (each))));
    on('.main', main => this.move(main.value));
    on('.undo', () => this.ask(() => this.answer.undo ?? this.start.address));
    on('.restart', () => this.restart());
    on('.switch button', chosen => this.setSpeed(/** @type {Board['speed']} */ (chosen.value)));
    on('.next-event', () => {
      this.setSpeed('stop');
      this.move('next');
    });
    on('.hint', hint => {
      this.root.querySelector('.hints li:not(.shown)')?.classList.add('shown');
      this.part('.hints').scrollIntoView({block: 'nearest'});
      hint.ariaDisabled = String(!this.root.querySelector('.hints li:not(.shown)'));
    });
    on('.show-solution', () => this.showSolution(!this.root.classList.contains('shows-solution')));
    on('.tools [value]', tool => {
      const drawer = this.part(`.drawer.${tool.value}`);
      tool.ariaExpanded = String(drawer.classList.toggle('open'));
      drawer.firstElementChild?.scrollIntoView({block: 'nearest'});
    });
    on('.share', share => navigator.clipboard?.writeText(new URL(`#${this.answer.address}`, location.href).href)
      .then(() => share.textContent = 'Copied', () => share.textContent = 'Copy it from the address bar'));
    // In a deck, the space bar would also turn the page.
    this.root.addEventListener('keydown', event => event.key === ' ' && event.stopPropagation());
    const wake = () => this.wake();
    this.root.addEventListener('pointerenter', wake, {once: true});
    this.root.addEventListener('focusin', wake, {once: true});
  }

  /** Starts the brokers when the reader comes near, so that the first move does not have to wait for them. */
  wake() {
    this.queue = this.queue.then(() => this.fetch(this.answer.address)).then(() => {});
  }

  // ---- requests ----

  /** @param {string} word */
  move(word) {
    this.ask(() => `${this.answer.address},${word}`);
  }

  /** @param {string} address */
  replay(address) {
    this.part('.board .screen').scrollIntoView({block: 'nearest'});
    this.ask(() => `film&${address}`);
  }

  /**
   * Shows a moment of a game. If more would happen from there, time is stopped.
   * @param {string} address
   */
  open(address) {
    this.ask(() => address, answer => this.speed = answer.isQuiet ? this.speed : 'stop');
  }

  restart() {
    this.showSolution(false);
    this.speed = 'run';
    this.ask(() => this.start.address);
  }

  /**
   * @param {() => string} request is called when its turn has come
   * @param {(answer: Answer) => void} [prepare]
   */
  ask(request, prepare) {
    clearTimeout(this.timer);
    this.root.classList.add('is-busy');
    this.queue = this.queue.then(async () => {
      clearTimeout(this.timer);
      const answer = await this.fetch(request());
      this.root.classList.remove('is-busy');
      if (answer?.error) {
        this.part('.trouble').textContent = answer.error;
      } else if (answer) {
        prepare?.(answer);
        this.showFilm(answer, 0);
      }
      return undefined;
    });
  }

  /**
   * Returns the answer, or nothing if this site has no brokers.
   * @param {string} request
   * @returns {Promise<Answer | undefined>}
   */
  async fetch(request) {
    try {
      return JSON.parse(await Reflect.get(window, 'playgroundEngine')(request));
    } catch {
      this.showOnlySolution();
      return undefined;
    }
  }

  // ---- time ----

  /** @param {Board['speed']} speed */
  setSpeed(speed) {
    this.speed = speed;
    this.show(this.answer);
    this.goOn(0);
  }

  /** @param {number} afterMs */
  goOn(afterMs) {
    clearTimeout(this.timer);
    if (!this.answer.isQuiet && (this.speed !== 'stop' || this.answer.isGuided)) {
      this.timer = setTimeout(() => this.move('step'), afterMs);
    }
  }

  /**
   * Shows the film of an answer from this frame on, and then the answer. Time waits when the goal has just been reached.
   * @param {Answer} answer
   * @param {number} index
   */
  showFilm(answer, index) {
    const frame = answer.film[index];
    const isJustWon = answer.verdict?.kind === 'won' && !this.answer.verdict;
    if (frame && index < answer.film.length - 1) {
      if (index === 0) {
        this.show({...answer, ...frame, verdict: null});
        this.answer = answer;
      }
      this.showFrame(frame, answer.history.slice(0, index));
      this.timer = setTimeout(() => this.showFilm(answer, index + 1), readingMs(frame, PACES.film));
      return;
    }
    this.show(answer);
    const pace = answer.isGuided ? PACES.guided : this.speed === 'slow' ? PACES.slow : PACES.run;
    if (isJustWon) {
      this.root.dispatchEvent(new Event('won'));
      this.part('.outcome').scrollIntoView({block: 'nearest'});
    } else {
      this.goOn(answer.isNews ? readingMs(answer, pace) : pace.tickMs);
    }
  }

  // ---- showing ----

  /** @param {Answer} answer */
  show(answer) {
    const hadFocus = this.root.contains(document.activeElement);
    const hasMoved = answer.address !== this.answer.address;
    this.answer = answer;
    this.showFrame(answer, answer.history.slice(0, -1));
    this.root.classList.toggle('is-guided', answer.isGuided);
    this.root.classList.toggle('is-untouched', !answer.undo);
    this.part('.trouble').textContent = answer.limit;
    this.part('.setup').textContent = answer.setup;
    this.root.classList.toggle('is-quiet', answer.isQuiet);
    this.showOutcome(answer.verdict);
    this.showButtons(answer);
    this.showDrawers(answer);
    if (hasMoved && this.root.id && !this.root.hidden && (answer.isNews || answer.isQuiet)) {
      history.replaceState(null, '', `#${answer.address}`);
      this.part('.share').textContent = 'Copy link';
    }
    if (hadFocus && !(this.root.contains(document.activeElement) && document.activeElement?.checkVisibility())) {
      (this.root.querySelector('.outcome button') ? this.part('.outcome button') : this.root).focus({preventScroll: true});
    }
  }

  /**
   * @param {Frame} frame
   * @param {{sentence: string}[]} before the last of these stay in view, for a reader who was watching the picture
   */
  showFrame({picture, sentence, ms}, before) {
    const template = document.createElement('template');
    template.innerHTML = picture;                          // made by Markup.java, and with nothing from the address in it
    changePicture(this.part('.board .screen'), /** @type {SVGSVGElement} */ (template.content.firstElementChild), true);
    fill(this.part('.sentence'), sentence, () => withNames(sentence));
    this.part('.earlier').replaceChildren(...before.slice(-3).map(line => element('p', '', ...withNames(line.sentence))));
    this.part('.clock').textContent = seconds(ms);
  }

  /** @param {?Verdict} verdict */
  showOutcome(verdict) {
    const outcome = this.part('.outcome');
    outcome.className = `outcome ${verdict?.kind ?? ''}`;
    fill(outcome, verdict && [verdict.title, verdict.text], () => !verdict ? [] : [
      element('p', '', element('b', '', verdict.title), ' ', ...withNames(verdict.text)),
      element('div', 'onwards',
        ...verdict.replay ? [button(verdict.replay.label, () => this.replay(this.answer.verdict?.replay?.address ?? ''))] : [],
        ...this.links.cloneNode(true).childNodes)]);
  }

  /** @param {Answer} answer */
  showButtons({main, groups, undo}) {
    this.part('.main').hidden = !main;
    fill(this.part('.prompt'), main?.prompt, () => [main?.prompt ?? '']);
    if (main) {
      offer(this.part('.main'), main);
    }
    this.part('.undo').ariaDisabled = String(!undo);
    fill(this.part('.moves'), groups.map(group => group.title), () => groups.map(group =>
      element('div', group.isColumn ? 'column' : 'row', element('span', '', group.title), ...group.buttons.map(() => {
        const made = button('', () => made.ariaDisabled !== 'true' && this.move(made.getAttribute('value') ?? ''));
        return made;
      }))));
    const offers = groups.flatMap(group => group.buttons);
    this.root.querySelectorAll('.moves button').forEach((each, index) => offer(each, offers[index]));
    this.root.querySelectorAll('.time .switch button').forEach(each =>
      each.ariaPressed = String(each.getAttribute('value') === this.speed));
  }

  /** @param {Answer} answer */
  showDrawers({settings, history}) {
    fill(this.part('.settings'), 'once', () => [
      element('p', '', 'If you change a setting, your moves are played again from the start.'),
      ...settings.map(({name, meaning, choices}, row) => element('div', 'setting',
        element('span', '', element('code', '', name), element('small', '', meaning)),
        element('span', 'switch', ...choices.map(({label}, column) => Object.assign(
          button(label, () => this.replay(this.answer.settings[row].choices[column].address)), {ariaLabel: `${name}: ${label}`})))))]);
    const choices = settings.flatMap(setting => setting.choices);
    this.root.querySelectorAll('.settings button').forEach((each, index) => each.ariaPressed = String(choices[index].isChosen));
    fill(this.part('.history'), history, () => history.map(({sentence, ms, address}) => element('li', '',
      Object.assign(button(seconds(ms), () => this.open(address)), {ariaLabel: `Go back to ${seconds(ms)}: ${sentence}`}),
      element('span', '', ...withNames(sentence)))));
  }

  /** @param {boolean} isShown */
  showSolution(isShown) {
    this.root.classList.toggle('shows-solution', isShown);
    Object.assign(this.part('.show-solution'), {ariaExpanded: String(isShown), textContent: isShown ? 'Back to my game' : 'Solution'});
  }

  showOnlySolution() {
    for (const board of boards.filter(each => !each.root.classList.contains('has-no-engine'))) {
      board.root.classList.add('shows-solution', 'has-no-engine');
      board.part('.no-engine').append(...withNames(
        'This copy of the book was built without its brokers, so here is a recording. With `./lab book`, you can play.'));
      board.part('.solution').append(board.links);
    }
  }
}

// ---- parts of a board ----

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

/** @type {WeakMap<HTMLElement, string>} */
const filledWith = new WeakMap();

/**
 * @param {Element} target a button
 * @param {Offer} what
 */
function offer(target, {label, name, move, isPossible, isRepair}) {
  Object.assign(target, {textContent: label, ariaLabel: name, value: move, ariaDisabled: String(!isPossible)});
  target.classList.toggle('repair', Boolean(isRepair));
}

/** @param {string} sentence with names between backticks */
function withNames(sentence) {
  return sentence.split('`').map((text, index) => index % 2 === 0 ? text : element('code', '', text));
}

/** @param {number} ms */
function seconds(ms) {
  return `${(ms / 1000).toFixed(3)} s`;
}

/**
 * @param {Frame} frame
 * @param {typeof PACES.run} pace
 */
function readingMs({sentence, isMajor}, pace) {
  return pace.sentenceMs + (isMajor ? sentence.length * pace.letterMs : 0);
}

function legend() {
  const list = element('dl', 'drawer legend');
  for (const [classes, meaning] of LEGEND) {
    const term = element('dt', '');
    term.innerHTML = `<svg class="scene" viewBox="-1 -1 26 26" role="img" aria-label="${meaning.split(/[.:,;]/)[0]}">
      <g class="${classes}"><rect class="cell" width="24" height="24" rx="5"/><text class="value middle" x="12" y="17">a</text>
      ${classes.endsWith('struck') ? '<path d="M3 21L21 3"/>' : ''}</g></svg>`;
    list.append(term, element('dd', '', meaning));
  }
  list.append(...WORDS.flatMap(([word, meaning]) => [element('dt', '', word), element('dd', '', meaning)]));
  return list;
}

// ---- the page ----

/**
 * Shows one challenge of its group.
 * @param {HTMLElement} chosen
 */
function choose(chosen) {
  const group = /** @type {HTMLElement} */ (chosen.parentElement);
  const tabs = group.querySelectorAll('.tabs button');
  boards.filter(board => board.root.parentElement === group).forEach((board, index) => {
    board.root.hidden = board.root !== chosen;
    tabs[index]?.setAttribute('aria-pressed', String(board.root === chosen));
    if (board.root.hidden) {
      clearTimeout(board.timer);
    } else {
      tabs[index]?.parentElement?.scrollTo({left: /** @type {HTMLElement} */ (tabs[index]).offsetLeft - 80});
      board.goOn(PACES.run.sentenceMs);
    }
  });
}

/**
 * Returns the button that chooses a challenge. It gets a mark when that is won.
 * @param {HTMLElement} root
 */
function tabOf(root) {
  const tab = button(find(root, '.kicker').textContent, () => {
    choose(root);
    if (root.id) {
      history.replaceState(null, '', `#${root.id}`);
    }
  });
  tab.title = find(root, '.goal').textContent;
  root.addEventListener('won', () => tab.classList.add('won'));
  return tab;
}

/** Opens the game or the solution that the address of the page names. */
function openAddress() {
  const address = location.hash.slice(1).replaceAll(/%2C/gi, ',');
  const name = /^(?:challenge=|solution-)([\w-]+)/.exec(address)?.[1];
  const board = boards.find(each => each.root.id === `challenge=${name}`);
  if (board) {
    choose(board.root);
    board.root.parentElement?.scrollIntoView({block: 'nearest'});
    board.showSolution(address.startsWith('solution-') || board.root.classList.contains('has-no-engine'));
    if (address.includes('&')) {
      board.open(address);
    }
  }
}

const boards = [...document.querySelectorAll('.challenge')].map(root => new Board(/** @type {HTMLElement} */ (root)));
for (const group of document.querySelectorAll('.challenges')) {
  const members = boards.filter(board => board.root.parentElement === group);
  if (members.length > 1) {
    group.prepend(element('div', 'tabs', ...members.map(({root}) => tabOf(root))));
  }
  choose(members[0].root);
}
openAddress();
addEventListener('hashchange', openAddress);
