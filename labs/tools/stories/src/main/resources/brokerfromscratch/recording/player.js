// The player of recordings. The build has put a picture and a sentence for each step into the page (see PlayerHtml.java).
// This shows one step at a time, and moves what two pictures have in common. It does not know what the pictures mean.
'use strict';

/**
 * @typedef {object} Step
 * @property {SVGSVGElement} picture
 * @property {HTMLElement} sentence
 * @property {{text: string, isRight: boolean, why: HTMLElement}[]} choices empty unless the step is a question
 *
 * @typedef {{rule: string, steps: Step[]}} Run
 */

const MOVE_MS = 600;
const READING_MS_PER_LETTER = 45;
const PLAY_ICON = 'M5 3l8 5-8 5z';
const PAUSE_ICON = 'M4 3h1.5v10H4zM10.5 3H12v10h-1.5z';

const PLAYER = `
  <div class="caption" aria-hidden="true"></div>
  <div class="rules" role="group" aria-label="The rule"></div>
  <div class="screen"></div>
  <div class="controls">
    <button class="play"><svg viewBox="0 0 16 16" aria-hidden="true"><path/></svg></button>
    <input type="range" min="0" value="0" aria-label="Step" autocomplete="off" data-prevent-swipe>
    <button class="back" aria-label="Back"><svg viewBox="0 0 16 16" aria-hidden="true"><path d="M10 3L5 8l5 5"/></svg></button>
    <button class="next">Next<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M6 3l5 5-5 5"/></svg></button>
  </div>
  <div class="status" aria-hidden="true"><span class="count"></span></div>
  <div class="words"></div>
  <div class="spoken" aria-live="polite"></div>`;

class Player {
  run = 0;
  step = 0;
  /** The timer of the next step while it plays, or 0. */
  timer = 0;

  /** @param {HTMLElement} figure */
  constructor(figure) {
    this.figure = figure;
    this.runs = [...figure.querySelectorAll('.run')].map(readRun);
    this.last = this.runs[0].steps.length - 1;
    /** The first step at which the runs differ. */
    this.fork = Number(figure.dataset.fork);
    this.root = element('div', 'player');
    this.root.innerHTML = PLAYER;
    this.slider = /** @type {HTMLInputElement} */ (this.part('input'));
    this.slider.max = String(this.last);
    this.part('.caption').textContent = find(figure, 'figcaption').textContent;
    this.root.role = 'group';
    this.root.ariaLabel = `Recording: ${this.part('.caption').textContent}. The arrow keys go back and forth.`;
    this.root.tabIndex = 0;

    this.switches = this.runs.length < 2 ? [] : this.runs.map(({rule}, run) => button(rule, () => this.go(this.step, run)));
    this.part('.rules').append(...this.switches);
    this.words = this.runs.map(({steps}, run) => steps.map((_, step) => this.wordsOf(run, step)));
    this.part('.words').append(...this.words.flat());
    this.listen();
    this.show(Number(figure.dataset.start), 0);
    this.pause();
  }

  /** @param {string} selector */
  part(selector) {
    return find(this.root, selector);
  }

  /**
   * Returns the sentence of a step, with the choices of a question, or at the end with the way to the next rule.
   * @param {number} run
   * @param {number} step
   */
  wordsOf(run, step) {
    const {sentence, choices} = this.runs[run].steps[step];
    const buttons = choices.map(choice => this.buttonOf(choice, run, step + 1));
    if (step === this.last && run + 1 < this.runs.length) {
      buttons.push(button('Now with the other rule', () => this.go(Math.max(0, this.fork - 1), run + 1), 'again'));
    }
    return element('div', choices.length > 0 ? 'question' : '', sentence.cloneNode(true), element('div', 'choices', ...buttons));
  }

  listen() {
    this.part('.back').addEventListener('click', () => this.go(this.step - 1));
    this.part('.next').addEventListener('click', () => this.go(this.step + 1));
    this.part('.play').addEventListener('click', () => this.playOrPause());
    this.slider.addEventListener('input', () => this.go(this.slider.valueAsNumber));
    this.root.addEventListener('keydown', event => {
      const step = {ArrowLeft: this.step - 1, ArrowRight: this.step + 1, Home: 0, End: this.last}[event.key];
      if (step !== undefined && !event.altKey && !event.ctrlKey && !event.metaKey) {
        event.preventDefault();
        if (this.figure.closest('.challenge') && step >= 0 && step <= this.last) {
          event.stopPropagation();                          // a deck steps only its own recordings, so it would turn the page
        }
        this.go(step);
      } else if (event.key === ' ' && event.target === this.root) {
        event.preventDefault();
        this.playOrPause();
      }
    });
  }

  /**
   * Returns the button of a choice. It leads to the next step, whose words then begin with the choice's explanation.
   * @param {Step['choices'][0]} choice
   * @param {number} run
   * @param {number} next
   */
  buttonOf({text, isRight, why}, run, next) {
    const words = this.wordsOf(run, next);
    const verdict = element('b', '', `“${text}” is ${isRight ? 'right' : 'not right here'}.`);
    words.prepend(element('p', isRight ? 'why right' : 'why', verdict, ' ', ...why.cloneNode(true).childNodes, ' '));
    this.part('.words').append(words);
    return button(text, () => this.go(next, run, words));
  }

  /**
   * Shows the step that the reader has asked for.
   * @param {number} step
   * @param {HTMLElement} [words] in place of those of the step
   */
  go(step, run = this.run, words) {
    this.pause();
    if (step >= 0 && step <= this.last && (step !== this.step || run !== this.run)) {
      this.show(step, run, words);
      this.writeAddress();
    }
  }

  /** The address of a step is `#ID/RUN/STEP`, counted from 1. A solution leaves the address to a game that has begun. */
  writeAddress() {
    if (this.figure.id && !this.figure.closest('.challenge.is-live:not(.is-untouched)')) {
      history.replaceState(history.state, '', `#${this.figure.id}/${this.run + 1}/${this.step + 1}`);
    }
  }

  readAddress() {
    const [, id, run, step] = /^#(.+)\/([1-9])\/([1-9]\d*)$/.exec(location.hash) ?? [];
    if (id === this.figure.id && Number(run) <= this.runs.length) {
      this.go(Number(step) - 1, Number(run) - 1);
      this.figure.scrollIntoView();
    }
  }

  playOrPause() {
    if (this.timer) {
      this.pause();
    } else {
      this.play(this.step === this.last ? 0 : this.step + 1);
    }
  }

  /**
   * Plays from this step on, until a question or the end.
   * @param {number} step
   */
  play(step) {
    this.show(step, this.run);
    this.writeAddress();
    const {sentence, choices} = this.runs[this.run].steps[step];
    if (step === this.last || choices.length > 0) {
      this.pause();
    } else {
      this.timer = setTimeout(() => this.play(step + 1), MOVE_MS + sentence.textContent.length * READING_MS_PER_LETTER);
      this.labelPlayButton('Pause', PAUSE_ICON);
    }
  }

  pause() {
    clearTimeout(this.timer);
    this.timer = 0;
    this.labelPlayButton('Play', PLAY_ICON);
  }

  /**
   * @param {string} label
   * @param {string} icon
   */
  labelPlayButton(label, icon) {
    this.part('.play').ariaLabel = label;
    this.part('.play path').setAttribute('d', icon);
  }

  /**
   * @param {number} step
   * @param {number} run
   */
  show(step, run, words = this.words[run][step]) {
    const {picture} = this.runs[run].steps[step];
    const before = this.root.querySelector('.words > .now') ?? words;
    if (before.contains(document.activeElement)) {
      this.root.focus({preventScroll: true});               // that button is about to be hidden
    }
    before.classList.remove('now');
    words.classList.add('now');
    changePicture(this.part('.screen'), /** @type {SVGSVGElement} */ (picture.cloneNode(true)), step === this.step + 1);
    this.run = run;
    this.step = step;

    this.slider.value = String(step);
    this.slider.ariaValueText = `${step + 1} of ${this.last + 1}`;
    this.part('.count').textContent = this.slider.ariaValueText;
    this.part('.spoken').textContent = [...words.querySelectorAll('p')].map(each => each.textContent).join('');
    this.part('.back').ariaDisabled = String(step === 0);
    this.part('.next').ariaDisabled = String(step === this.last);
    for (const [index, each] of this.switches.entries()) {
      each.ariaPressed = String(index === run);
    }
  }
}

// ---- from one picture to the next ----

/**
 * Replaces the picture. Parts with the same key move and change their colours, new ones appear, and the others fade.
 * @param {HTMLElement} screen
 * @param {SVGSVGElement} picture
 * @param {boolean} isForwards true if new parts come from where the picture says
 */
function changePicture(screen, picture, isForwards) {
  const old = new Map(partsOf(screen).map(part => [part.dataset.key, {part, place: placeOf(part), colours: coloursOf(part)}]));
  screen.replaceChildren(picture);
  if (old.size === 0 || matchMedia('(prefers-reduced-motion: reduce)').matches) {
    return;
  }
  const timing = {duration: MOVE_MS, easing: 'ease-in-out'};
  for (const part of partsOf(picture)) {
    const before = old.get(part.dataset.key);
    const place = placeOf(part);
    old.delete(part.dataset.key);
    if (before) {
      part.animate({transform: [before.place, place]}, timing);
      for (const [kind, {shape, fill, stroke}] of coloursOf(part)) {
        const was = before.colours.get(kind);
        shape.animate(was ? {fill: [was.fill, fill], stroke: [was.stroke, stroke]} : {opacity: [0, 1]}, timing);
      }
    } else {
      const from = isForwards && part.dataset.from ? translation(part.dataset.from) : place;
      part.animate({transform: [from, place]}, timing);
      part.animate({opacity: ['0', getComputedStyle(part).opacity]}, MOVE_MS / 3);
    }
  }
  for (const {part} of old.values()) {
    delete part.dataset.key;
    picture.append(part);
    part.animate({opacity: 0}, MOVE_MS / 3).onfinish = () => part.remove();
  }
}

/** @param {Element} parent */
function partsOf(parent) {
  return /** @type {SVGElement[]} */ ([...parent.querySelectorAll('[data-key]')]);
}

/**
 * Returns where a part is, also in the middle of a move.
 * @param {SVGElement} part
 */
function placeOf(part) {
  return part.getAnimations().length > 0 ? getComputedStyle(part).transform : translation(part.getAttribute('transform') ?? '');
}

/** @param {string} text with two numbers in it */
function translation(text) {
  const [x, y] = text.match(/-?[\d.]+/g) ?? [0, 0];
  return `translate(${x}px, ${y}px)`;
}

/**
 * Returns the shapes of a part with their colours, by their kind.
 * @param {SVGElement} part
 */
function coloursOf(part) {
  return new Map([...part.children].map(shape => {
    const {fill, stroke} = getComputedStyle(shape);
    return [`${shape.tagName} ${shape.getAttribute('class')} ${shape.textContent}`, {shape, fill, stroke}];
  }));
}

// ---- the page ----

/**
 * @param {Element} run
 * @returns {Run}
 */
function readRun(run) {
  const steps = [...run.querySelectorAll(':scope > ol > li')].map(step => ({
    picture: /** @type {SVGSVGElement} */ (step.querySelector('svg')),
    sentence: find(step, 'p'),
    choices: [...step.querySelectorAll('li')].map(li =>
      ({text: find(li, 'b').textContent, isRight: li.hasAttribute('data-right'), why: find(li, 'span')})),
  }));
  return {rule: run.getAttribute('data-rule') ?? '', steps};
}

/**
 * @param {Element} parent
 * @param {string} selector of something that is there
 */
function find(parent, selector) {
  return /** @type {HTMLElement} */ (parent.querySelector(selector));
}

/**
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} children
 */
function element(tag, className, ...children) {
  const created = document.createElement(tag);
  created.className = className;
  created.append(...children);
  return created;
}

/**
 * @param {string} label
 * @param {() => void} onclick
 */
function button(label, onclick, className = '') {
  return Object.assign(element('button', className, label), {onclick});
}

for (const figure of document.querySelectorAll('figure.recording')) {
  const player = new Player(/** @type {HTMLElement} */ (figure));
  figure.append(player.root);
  figure.classList.add('has-player');
  addEventListener('load', () => player.readAddress());
  addEventListener('hashchange', () => player.readAddress());
}
