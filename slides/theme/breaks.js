// Shows when a break ends. It counts from the moment at which its slide appears, because no day runs exactly to plan.
// The tab's storage keeps that moment, so neither a reload nor a look at another slide moves the end. A click on the time does.
(() => {
  'use strict';

  /** A presenter who leaves a break sooner was only paging through the deck. */
  const SHORTEST_BREAK_MS = 30_000;

  /** A reload keeps the end of a break that has overrun by up to this much. An older one was a rehearsal. */
  const LONGEST_OVERRUN_MS = 30 * 60_000;

  /** @type {?Element} */
  let shown = null;

  if (location.search.includes('receiver')) {
    return;                                                // the notes window shows the projector's time; see mirror.js
  }
  document.addEventListener('ready', update);
  document.addEventListener('slidechanged', update);
  for (const slide of document.querySelectorAll('section.pause')) {
    slide.querySelector('time')?.addEventListener('click', () => setStart(slide, Date.now()));
  }
  if (document.querySelector('.reveal.ready')) {           // this script may load after that event
    update();
  }

  /** @param {Event} [event] */
  function update(event) {
    const slide = document.querySelector('section.pause.present');
    if (slide === shown) {
      return;
    }
    if (shown && Date.now() - startOf(shown) < SHORTEST_BREAK_MS) {
      setStart(shown, 0);
    }
    shown = slide;
    if (slide) {
      const isReload = !event || !Reflect.get(event, 'previousSlide');
      const start = startOf(slide);
      const goesOn = Date.now() < start + lengthMs(slide) + (isReload ? LONGEST_OVERRUN_MS : 0);
      setStart(slide, goesOn ? start : Date.now());
    }
  }

  /** @param {Element} slide */
  function lengthMs(slide) {
    return 1000 * Number(slide.getAttribute('data-timing'));
  }

  /** @param {Element} slide */
  function keyOf(slide) {
    return `break-start ${location.pathname}#${slide.id}`;
  }

  /**
   * Returns when the break began, in milliseconds since 1970, or 0.
   * @param {Element} slide
   */
  function startOf(slide) {
    try {
      return Number(sessionStorage.getItem(keyOf(slide)));
    } catch {
      return 0;
    }
  }

  /**
   * @param {Element} slide
   * @param {number} start 0 if the break hasn't begun
   */
  function setStart(slide, start) {
    const end = new Date(start + lengthMs(slide)).toLocaleTimeString([], {timeStyle: 'short'});
    slide.querySelector('time')?.replaceChildren(start > 0 ? `, until ${end}` : '');
    try {
      sessionStorage.setItem(keyOf(slide), String(start));
    } catch {
      // the browser denies access to its storage, so the break begins again whenever its slide appears
    }
  }
})();
