// One game: it asks the brokers for the result of each move, and lets time pass at a pace at which one can read.
import {isOwnGame} from './own-games.js';

/**
 * @import {Answer, Frame} from './answer.js'
 *
 * @typedef {object} View
 * @property {(answer: Answer) => void} show
 * @property {(isBusy: boolean) => void} showBusy
 * @property {(message: string) => void} showTrouble
 * @property {() => void} revealOutcome
 * @property {() => void} onWin
 * @property {(answer: Answer) => void} onResume is called before a resumed game is shown
 * @property {(names: string) => void} onMine the brokers run the reader's own code
 * @property {() => void} onNoBrokers
 * @property {() => boolean} holdsTime true while the reader is not watching, for example because a menu is open
 */

/** How long a step is shown: if only time has passed, at least for a sentence, and for each letter of an important one. */
const PACES = {
  run: {tickMs: 250, sentenceMs: 1400, letterMs: 18},
  slow: {tickMs: 1000, sentenceMs: 3000, letterMs: 30},
  guided: {tickMs: 350, sentenceMs: 1300, letterMs: 22},
  film: {tickMs: 0, sentenceMs: 800, letterMs: 8},
};

/** How long a second is shown in which the reader may have to act, although nothing happens. */
const MAJOR_TICK_MS = 900;

/** Matches the address of a game in which nothing has happened but the passing of time. */
const WITHOUT_MOVES = /&moves=(?:(?:step\d*|wait),?)*$/;

class Game {
  /**
   * A pause at a win lasts only until the next request.
   * @type {'running' | 'paused' | 'paused at win'}
   */
  clock = 'running';
  isSlow = false;
  isInFilm = false;
  /** True from the opening of somebody else's game until it has no moves left. A win in between isn't the reader's. */
  isBorrowed = false;
  /** The timer of the next step, or of a film's next frame. */
  timer = 0;
  /** Requests are made one after the other, because each continues the answer to the one before. */
  queue = Promise.resolve();

  /**
   * @param {Answer} start
   * @param {View} view
   */
  constructor(start, view) {
    this.start = start;
    this.answer = start;
    this.view = view;
  }

  get isPaused() {
    return this.clock !== 'running';
  }

  // ---- what the reader does ----

  /** Starts the brokers when the reader comes near, so that the first move does not have to wait for them. */
  wake() {
    this.enqueue(async () => {
      await this.fetch(this.answer.address);
    });
  }

  /** @param {string} word */
  move(word) {
    this.ask(() => `${this.answer.address},${word}`, answer => this.arrive(answer));
  }

  /** @param {string} address of a game, which is shown step by step */
  replay(address) {
    this.ask(() => `film&${address}`, answer => this.playFilm(answer, 0));
  }

  /** @param {string} address */
  open(address) {
    this.ask(() => address, answer => this.stopAt(answer));
  }

  /** @param {string} address of a game that anybody may have begun */
  openLink(address) {
    this.ask(() => address, answer => {
      this.isBorrowed = !isOwnGame(answer.address);
      this.stopAt(answer);
    });
  }

  /**
   * Like `openLink`, but the reader may be looking elsewhere, so a win isn't announced again.
   * @param {string} address of a game that this board has shown before
   */
  resume(address) {
    this.ask(() => address, answer => {
      this.isBorrowed = !isOwnGame(answer.address);
      this.answer = answer;
      this.view.onResume(answer);
      this.stopAt(answer);
    });
  }

  undo() {
    this.ask(() => this.answer.undo ?? this.start.address, answer => this.stopAt(answer));
  }

  restart() {
    this.open(this.start.address);
  }

  /** @param {boolean} isPaused */
  setPaused(isPaused) {
    this.clock = isPaused ? 'paused' : 'running';
    this.isInFilm = false;
    this.view.show(this.answer);
    this.planStep(0);
  }

  stepToNextEvent() {
    this.setPaused(true);
    this.move('next');
  }

  /** Goes to the end of a film, or else to the verdict. */
  skip() {
    const request = () => {
      const hasResult = this.isInFilm || this.answer.isQuiet || this.clock === 'paused at win';    // a step may have just won
      return hasResult ? this.answer.address : `${this.answer.address},skip`;
    };
    this.ask(request, answer => {
      this.arrive(answer);
      this.view.revealOutcome();
    });
  }

  // ---- requests ----

  /**
   * @param {() => string} request is called when its turn has come
   * @param {(answer: Answer) => void} onAnswer
   */
  ask(request, onAnswer) {
    if (this.clock === 'paused at win') {
      this.clock = 'running';
    }
    clearTimeout(this.timer);
    this.view.showBusy(true);
    this.enqueue(async () => {
      clearTimeout(this.timer);
      const answer = await this.fetch(request());
      this.view.showBusy(false);
      if (answer?.error) {
        this.view.showTrouble(answer.error);
      } else if (answer) {
        onAnswer(answer);
      }
    });
  }

  /** @param {() => Promise<void>} work */
  enqueue(work) {
    this.queue = this.queue.then(work);
  }

  /**
   * Returns the answer, or nothing if this site has no brokers.
   * @param {string} request
   * @returns {Promise<Answer | undefined>}
   */
  async fetch(request) {
    try {
      const answer = JSON.parse(await Reflect.get(window, 'playgroundEngine')(request));
      if (answer.mine) {
        this.view.onMine(answer.mine);
      }
      return answer;
    } catch {
      this.view.onNoBrokers();
      return undefined;
    }
  }

  // ---- answers ----

  /**
   * Shows an answer, and lets time go on, unless the goal has just been reached.
   * @param {Answer} answer
   */
  arrive(answer) {
    const isJustWon = isWon(answer) && !isWon(this.answer);
    if (isJustWon && !answer.isQuiet && !this.isPaused) {
      this.clock = 'paused at win';
    }
    this.answer = answer;
    this.isBorrowed &&= !WITHOUT_MOVES.test(answer.address);
    this.isInFilm = false;
    this.view.show(answer);
    if (isJustWon) {
      this.view.onWin();
    } else {
      this.planStep(this.viewingMs());
    }
  }

  /**
   * Shows an answer. If more would happen from there, time is stopped.
   * @param {Answer} answer
   */
  stopAt(answer) {
    this.clock = answer.isQuiet ? 'running' : 'paused';
    this.arrive(answer);
  }

  /**
   * Shows the film of an answer from this frame on, and then the answer.
   * @param {Answer} answer
   * @param {number} index
   */
  playFilm(answer, index) {
    if (index >= answer.film.length - 1) {
      this.arrive(answer);
      this.view.revealOutcome();
      return;
    }
    const frame = answer.film[index];
    this.answer = answer;
    this.isInFilm = true;
    this.view.show({...answer, ...frame, verdict: null, things: [], prompt: 'Your moves are played again.'});
    this.timer = setTimeout(() => this.playFilm(answer, index + 1), readingMs(frame, PACES.film));
  }

  // ---- time ----

  /** Plans the next step, or cancels it if time must wait. A guided game has no button to end a pause, so it never pauses. */
  planStep(afterMs = PACES.run.sentenceMs) {
    clearTimeout(this.timer);
    const isRunning = !this.isPaused || this.answer.isGuided;
    if (isRunning && !this.answer.isQuiet && !this.view.holdsTime()) {
      this.timer = setTimeout(() => this.move('step'), afterMs);
    }
  }

  /** Returns how long the current answer is shown. */
  viewingMs() {
    const pace = this.pace();
    if (this.answer.isNews) {
      return readingMs(this.answer, pace);
    }
    return this.answer.isMajor ? Math.max(pace.tickMs, MAJOR_TICK_MS) : pace.tickMs;
  }

  pace() {
    if (this.answer.isGuided) {
      return PACES.guided;
    }
    return this.isSlow ? PACES.slow : PACES.run;
  }
}

/** @param {Answer} answer */
function isWon(answer) {
  return answer.verdict?.kind === 'won';
}

/**
 * @param {Frame} frame
 * @param {typeof PACES.run} pace
 */
function readingMs({sentence, isMajor}, pace) {
  return pace.sentenceMs + (isMajor ? sentence.length * pace.letterMs : 0);
}

export {Game, isWon};
