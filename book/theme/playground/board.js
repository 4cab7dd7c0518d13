// One challenge in the page. It adds the game to what ChallengeHtml.java has written, and shows each answer.
import {button, changePicture, element, fill, find, findAll, seconds, showOffer, withNames} from './dom.js';
import {Drawers} from './drawers.js';
import {Game, isWon} from './game.js';
import {Hotspots} from './hotspots.js';
import {Outcome} from './outcome.js';
import {saveOwnGame} from './own-games.js';
import {saveWin} from './wins.js';

/**
 * @import {Answer, Frame} from './answer.js'
 *
 * @typedef {object} Page
 * @property {(names: string) => void} showMine
 * @property {() => void} showOnlySolutions
 * @property {(board: Board) => void} keepGame keeps the board's game for a reload
 * @property {(board: Board) => void} showAddress puts the board into the address bar
 */

/** A board with this many pixels gets the wide picture. */
const WIDE_PX = 620;

const BORROWED_WIN = 'This game from a link reaches the goal. Start again to win it yourself.';

const BOARD = `
  <details class="mine" hidden><summary></summary>The sentences say only what happens, because your reasons may differ from ours.
    All other code is the finished broker, and so is all code in the recorded solution.</details>
  <div class="stage"><div class="table">
    <div class="screen"></div>
    <div class="hotspots" role="group" aria-label="What you can act on"></div>
    <div class="menu" role="menu" hidden></div>
  </div></div>
  <p class="sentence" aria-live="polite" aria-atomic="true"></p>
  <div class="bar">
    <span class="buttons"></span>
    <p class="prompt" aria-live="polite"></p>
    <span class="time" role="group" aria-label="Time">
      <span class="clock"></span>
      <span class="switch"><button class="pause"></button><button class="next-event">Step</button>
        <button class="slow" aria-pressed="false">Slow</button></span>
    </span>
    <button class="skip-ahead" title="Skip ahead to the result">Skip</button>
    <button class="undo">Undo</button>
    <button class="hint">Hint</button>
  </div>
  <p class="trouble" role="alert"></p>
  <p class="advice" aria-live="polite"></p>
  <div class="outcome" role="status"></div>`;

const TOOLS = `
  <button class="show-solution" aria-expanded="false">Solution</button>
  <button value="settings" aria-expanded="false">Settings</button>
  <button value="history" aria-expanded="false">History</button>
  <button value="legend" aria-expanded="false">Legend</button>
  <button class="share">Copy link</button>
  <button class="restart">Start again</button>`;

class Board {
  isWide = false;
  /** A board is first drawn when it's chosen, because measuring all of them would take seconds. */
  drawnWidth = 0;
  hasBrokers = true;
  hintsShown = 0;
  /** The address of a game that waits to be resumed, or an empty text. */
  waitingGame = '';

  /**
   * @param {HTMLElement} root
   * @param {Page} page
   */
  constructor(root, page) {
    this.root = root;
    this.page = page;
    this.name = root.dataset.name ?? '';
    this.series = root.dataset.series ?? '';
    this.title = this.part('.kicker').textContent.trim();
    this.goal = this.part('.goal').textContent;
    /** False in a deck, where the address of the page names the slide. */
    this.hasAddress = root.id !== '';
    this.links = root.removeChild(this.part('.links'));
    this.addParts();

    /** @type {Game} */
    this.game = new Game(JSON.parse(root.dataset.start ?? ''), this);
    this.keptAddress = this.game.start.address;
    this.hotspots = new Hotspots(this.part('.table'), move => this.game.move(move), () => this.game.planStep());
    this.outcome = new Outcome(this.part('.outcome'), this.links, address => this.replay(address));
    this.drawers = new Drawers(root, address => this.replay(address), address => this.game.open(address));
    this.listen();
    this.followWidth();
  }

  /** @param {string} selector */
  part(selector) {
    return find(this.root, selector);
  }

  addParts() {
    const board = Object.assign(element('div', 'board'), {innerHTML: BOARD});
    const tools = Object.assign(element('div', 'tools'), {innerHTML: TOOLS});
    this.part('.kicker').append(element('span', 'setup'));
    board.prepend(this.part('header'));
    this.root.prepend(board, element('p', 'no-engine'), this.part('.solution'), tools,
      element('div', 'drawer settings'), element('ol', 'drawer history'));
    Object.assign(this.root, {role: 'group', ariaLabel: `Challenge: ${this.goal}`, tabIndex: -1});
    this.root.classList.add('is-live');
    this.part('.hint').hidden = !this.root.querySelector('.hints li');
    this.part('.share').hidden = !this.hasAddress;
  }

  // ---- what the reader does ----

  listen() {
    this.onClick('.undo', () => this.game.undo());
    this.onClick('.restart', () => this.game.restart());
    this.onClick('.pause', () => this.game.setPaused(!this.game.isPaused));
    this.onClick('.next-event', () => this.game.stepToNextEvent());
    this.onClick('.skip-ahead', () => this.game.skip());
    this.onClick('.slow', () => this.toggleSlow());
    this.onClick('.hint', () => this.showHint());
    this.onClick('.show-solution', () => this.toggleSolution());
    this.onClick('.share', () => this.copyLink());
    this.root.addEventListener('pointerenter', () => this.game.wake(), {once: true});
    this.root.addEventListener('focusin', () => this.game.wake(), {once: true});
    this.root.addEventListener('keydown', event => {
      if (event.key === ' ') {
        event.stopPropagation();                           // in a deck, it would also turn the page
      }
    });
  }

  /**
   * @param {string} selector of a button
   * @param {() => void} action
   */
  onClick(selector, action) {
    this.part(selector).addEventListener('click', () => {
      if (this.part(selector).ariaDisabled !== 'true') {
        action();
      }
    });
  }

  /** @param {number} index of a button below the picture */
  pressButton(index) {
    const {move, isPossible} = this.game.answer.buttons[index];
    if (isPossible) {
      this.game.move(move);
    }
  }

  toggleSlow() {
    this.game.isSlow = !this.game.isSlow;
    this.part('.slow').ariaPressed = String(this.game.isSlow);
  }

  /** @param {string} address */
  replay(address) {
    this.part('.board .screen').scrollIntoView({block: 'nearest'});
    this.game.replay(address);
  }

  async copyLink() {
    this.keepGame();
    try {
      await navigator.clipboard.writeText(new URL(`#${this.game.answer.address}`, location.href).href);
      this.part('.share').textContent = 'Copied';
    } catch {
      this.part('.share').textContent = 'Copy it from the address bar';
    }
  }

  showHint() {
    const hints = findAll(this.root, '.hints li');
    const index = this.hintsShown++ % hints.length;
    const advice = this.part('.advice');
    advice.replaceChildren(element('b', '', `Hint ${index + 1} of ${hints.length}. `), ...hints[index].cloneNode(true).childNodes);
    advice.scrollIntoView({block: 'nearest'});
  }

  get showsSolution() {
    return this.root.classList.contains('shows-solution');
  }

  toggleSolution() {
    this.showSolution(!this.showsSolution);
    this.page.showAddress(this);
  }

  /** @param {boolean} isShown */
  showSolution(isShown) {
    this.root.classList.toggle('shows-solution', isShown || !this.hasBrokers);
    this.part('.show-solution').ariaExpanded = String(isShown);
    this.part('.show-solution').textContent = isShown ? 'Back to my game' : 'Solution';
    this.hotspots.show(this.game.answer.things);
    if (!this.game.isInFilm) {                             // a film uses the same timer
      this.game.planStep();
    }
  }

  // ---- what the page tells each board ----

  /** Returns what names this board in the address of the page, with the moves so far. */
  address() {
    return this.waitingGame || (this.game.answer.undo ? this.game.answer.address : this.root.id);
  }

  /**
   * A hidden board waits until it's chosen, because its game would delay that of the board in view.
   * @param {string} address of a game that this board has shown before
   */
  resume(address) {
    this.waitingGame = address;
    if (!this.root.hidden) {
      this.game.resume(address);
    }
  }

  /** @param {boolean} isChosen */
  setChosen(isChosen) {
    const appears = isChosen && this.root.hidden;
    this.root.hidden = !isChosen;
    this.game.planStep();
    if (isChosen) {
      this.fitPicture();
    }
    if (appears && this.waitingGame) {
      this.game.resume(this.waitingGame);
    }
  }

  /** @param {string} names */
  showMine(names) {
    this.part('.mine').hidden = false;
    this.part('.mine summary').textContent = `These brokers run your code: ${names}`;
  }

  showOnlySolution() {
    this.hasBrokers = false;
    this.root.classList.add('shows-solution', 'has-no-engine');
    this.part('.no-engine').replaceChildren(...withNames(
      'This copy of the book was built without its brokers, so here is a recording. With `./lab book`, you can play.'));
    this.part('.solution').append(this.links);
  }

  // ---- the View of the game ----

  holdsTime() {
    return this.root.hidden === true || this.showsSolution || this.hotspots.menu.isOpen;
  }

  onWin() {
    this.part('.advice').replaceChildren();
    this.revealOutcome();
  }

  /** @param {Answer} answer */
  onResume(answer) {
    this.waitingGame = '';
    this.keptAddress = answer.address;
  }

  /** @param {string} names */
  onMine(names) {
    this.page.showMine(names);
  }

  onNoBrokers() {
    this.page.showOnlySolutions();
  }

  /** Scrolls to the verdict, but never so far that the picture, which is its evidence, leaves the window. */
  revealOutcome() {
    if (this.game.answer.verdict) {
      this.root.classList.add('has-fresh-outcome');
      this.outcome.root.scrollIntoView({block: 'nearest'});
      this.part('.board .screen').scrollIntoView({block: 'nearest'});
    }
  }

  /** @param {boolean} isBusy */
  showBusy(isBusy) {
    this.root.classList.toggle('is-busy', isBusy);
    this.root.classList.remove('has-fresh-outcome');
  }

  /** @param {string} message */
  showTrouble(message) {
    this.part('.trouble').textContent = message;
  }

  /** @param {Answer} answer */
  show(answer) {
    const hadFocus = this.hasFocus();
    this.root.classList.toggle('is-guided', answer.isGuided);
    this.root.classList.toggle('is-untouched', !answer.undo);
    this.root.classList.toggle('is-paused', this.game.isPaused);
    this.part('.setup').textContent = answer.setup;
    this.showFrame(answer);
    this.showButtons(answer);
    this.showTrouble(answer.limit);
    this.hotspots.show(answer.things);
    this.showVerdict(answer);
    this.drawers.show(answer);
    if (answer.address !== this.keptAddress && this.isWorthKeeping(answer)) {
      this.keepGame();
    }
    if (hadFocus && !this.hasFocus()) {                    // the button that had it is gone
      this.focusOn('.outcome button', '.is-guided .main', '.is-guided .skip-ahead');
    }
  }

  // ---- the parts of an answer ----

  /** @param {Answer} answer */
  showVerdict(answer) {
    const {verdict, mine} = answer;
    const isOthersWin = verdict && isWon(answer) && this.game.isBorrowed;
    this.outcome.show(isOthersWin ? {...verdict, title: BORROWED_WIN} : verdict);
    if (isWon(answer) && !isOthersWin && !mine) {
      saveWin(this.name);
    }
  }

  /** @param {Frame} frame */
  showFrame({picture, widePicture, sentence, ms}) {
    const template = document.createElement('template');
    template.innerHTML = this.isWide ? widePicture : picture;      // made by Markup.java, with nothing from the address in it
    changePicture(this.part('.board .screen'), /** @type {SVGSVGElement} */ (template.content.firstElementChild), true);
    fill(this.part('.sentence'), sentence, () => withNames(sentence));
    this.part('.clock').textContent = seconds(ms);
  }

  /** @param {Answer} answer */
  showButtons({buttons, prompt, undo, isQuiet, isGuided}) {
    fill(this.part('.buttons'), buttons.length, () => buttons.map((_, index) => button('', () => this.pressButton(index), 'main')));
    findAll(this.root, '.buttons button').forEach((each, index) => showOffer(each, buttons[index]));
    const words = this.game.isPaused && !isQuiet && !isGuided ? 'Time stands still.' : prompt;
    fill(this.part('.prompt'), words, () => withNames(words));
    this.part('.skip-ahead').ariaDisabled = String(isQuiet && !this.game.isInFilm);
    this.part('.undo').ariaDisabled = String(!undo);
    this.part('.pause').textContent = this.game.isPaused ? 'Play' : 'Pause';
  }

  /**
   * Returns false while time merely ticks on, because browsers limit how often a page may change its address.
   * @param {Answer} answer
   */
  isWorthKeeping(answer) {
    return answer.isNews || answer.isQuiet || isWon(answer) || this.game.isPaused;
  }

  keepGame() {
    this.waitingGame = '';
    this.keptAddress = this.game.answer.address;
    if (!this.game.isBorrowed) {
      saveOwnGame(this.keptAddress);
    }
    this.page.keepGame(this);
    this.part('.share').textContent = 'Copy link';
  }

  // ---- focus and size ----

  hasFocus() {
    return this.root.contains(document.activeElement) && document.activeElement?.checkVisibility();
  }

  /** @param {string[]} selectors of buttons; the first one that is visible gets the focus, or else the board itself */
  focusOn(...selectors) {
    const target = selectors.flatMap(selector => findAll(this.root, selector)).find(each => each.checkVisibility()) ?? this.root;
    target.focus({preventScroll: true});
  }

  followWidth() {
    new ResizeObserver(() => {
      if (!this.root.hidden && this.drawnWidth !== this.root.offsetWidth) {
        requestAnimationFrame(() => this.fitPicture());
      }
    }).observe(this.root);
  }

  /** Draws the picture that fits the board's width. A hidden picture cannot be measured, so a board that appears needs this. */
  fitPicture() {
    this.drawnWidth = this.root.offsetWidth;
    this.isWide = this.drawnWidth >= WIDE_PX || !this.hasAddress;      // a preview shows a hidden slide
    this.root.classList.toggle('is-wide', this.isWide);
    this.part('.screen').replaceChildren();
    this.show(this.game.answer);
  }
}

export {Board};
