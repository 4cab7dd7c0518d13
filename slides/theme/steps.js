// Keeps the step of a slide through a reload. reveal.js could put it into the address, but then each step would be an entry of the
// browser's history, and Back couldn't leave a recording.
(() => {
  'use strict';

  /**
   * @typedef {object} Steps the part of reveal.js that this script uses
   * @property {(event: string, listener: () => void) => void} on
   * @property {() => boolean} isReady
   * @property {() => {f?: number}} getIndices
   * @property {(step: number) => void} navigateFragment
   */
  const steps = /** @type {Steps} */ (Reflect.get(window, 'Reveal'));
  const KEY = `step ${location.pathname}`;
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));

  addEventListener('pagehide', save);
  if (navigation?.type === 'reload') {
    steps.on('ready', restore);
    if (steps.isReady()) {                                 // this script may load after that event
      restore();
    }
  }

  function save() {
    try {
      sessionStorage.setItem(KEY, JSON.stringify([location.hash, steps.getIndices().f ?? -1]));
    } catch {
      // the browser denies access to its storage, so the slide begins again
    }
  }

  function restore() {
    try {
      const [slide, step] = JSON.parse(sessionStorage.getItem(KEY) ?? '[]');
      if (slide === location.hash && step >= 0) {
        steps.navigateFragment(step);
      }
    } catch {
      // the same
    }
  }
})();
