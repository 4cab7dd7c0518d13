// The notes window shows two more copies of the deck, in frames, and reveal.js tells them only which slide is on. So whatever else
// can change on a slide, a "live part", runs in the projector's window alone, and the frames mirror it:
//
//   frame ── hello, every second ──▶ projector      finds it again after a reload
//   frame ── a click or a key ─────▶ projector      repeats it on the same element
//   frame ◀── a live part's HTML ─── projector      after each change
//
// Messages are the only way between the windows if the deck is opened from a disk.
(() => {
  'use strict';

  /**
   * @typedef {number[]} Path the index of a live part, and then of one child after the other; empty for the rest of the page
   * @typedef {{kind: 'hello', isFirst: boolean}} Hello
   * @typedef {{kind: 'input', type: string, path: Path, init: KeyboardEventInit, value?: string}} Input
   * @typedef {{kind: 'part', index: number, html: string, values: string[]}} Part with the values of its sliders
   * @typedef {{kind: 'focus', path: Path}} Focus
   * @typedef {Hello | Input | Part | Focus} Message
   */

  const HELLO_MS = 1000;
  const EVENT_FIELDS = ['key', 'keyCode', 'detail', 'shiftKey', 'altKey', 'ctrlKey', 'metaKey'];
  const IS_FROM_DISK = location.protocol === 'file:';

  const parts = [...document.querySelectorAll('.challenges, .pause time')];

  if (location.search.includes('receiver') && parent.opener) {
    followProjector(parent.opener);
  } else {
    leadFrames();
  }

  // ---- in the projector's window ----

  function leadFrames() {
    /** @type {Set<Window>} */
    const frames = new Set();
    /** The element whose focus the frames already know of. */
    let focused = document.activeElement;

    /** @param {Element[]} changed */
    const update = changed => {
      for (const frame of frames) {
        if (frame.closed) {
          frames.delete(frame);
          continue;
        }
        changed.forEach(part => send(frame, describe(part)));
        if (focused !== document.activeElement) {
          send(frame, {kind: 'focus', path: pathOf(document.activeElement)});
        }
      }
      focused = document.activeElement;
    };

    for (const part of parts) {
      new MutationObserver(() => update([part])).observe(part, {subtree: true, childList: true, attributes: true});
    }
    listen(source => source.parent?.opener === window, (message, frame) => {
      if (message.kind === 'hello' && (message.isFirst || !frames.has(frame))) {
        frames.add(frame);
        update(parts);
      } else if (message.kind === 'input') {
        const target = elementAt(message.path) ?? document.body;
        if (['click', 'keydown'].includes(message.type)) {
          target.focus({preventScroll: true});
        }
        focused = document.activeElement;
        repeat(message, target);
        queueMicrotask(() => update([]));                  // a key may move only the focus
      }
    });
  }

  /**
   * @param {Element} part
   * @returns {Part}
   */
  function describe(part) {
    const values = [...part.querySelectorAll('input')].map(slider => slider.value);
    return {kind: 'part', index: parts.indexOf(part), html: part.innerHTML, values};
  }

  /**
   * @param {Input} input
   * @param {Element} target
   */
  function repeat({type, init, value}, target) {
    if (type === 'input' && target instanceof HTMLInputElement) {
      target.value = value ?? '';
    }
    const options = {...init, bubbles: true, cancelable: true};
    target.dispatchEvent(type === 'keydown' ? new KeyboardEvent(type, options) : new MouseEvent(type, options));
  }

  // ---- in a frame of the notes window ----

  /** @param {Window} projector */
  function followProjector(projector) {
    const isPreview = !location.search.includes('postMessageEvents');      // of the next slide
    for (const part of parts) {
      part.replaceChildren(...part.cloneNode(true).childNodes);            // the copies have no listeners
      part.toggleAttribute('inert', isPreview);
    }
    for (const type of ['pointerdown', 'click', 'input', 'keydown']) {
      document.addEventListener(type, event => forward(event, projector), {capture: true});
    }
    listen(source => source === projector, message => {
      if (message.kind === 'part') {
        show(message);
      } else if (message.kind === 'focus' && document.hasFocus()) {
        /** @type {?HTMLElement} */ (document.activeElement)?.blur();
        elementAt(message.path)?.focus({preventScroll: true});
      }
    });
    send(projector, {kind: 'hello', isFirst: true});
    setInterval(() => send(projector, {kind: 'hello', isFirst: false}), HELLO_MS);
  }

  /**
   * @param {Event} event
   * @param {Window} projector
   */
  function forward(event, projector) {
    const target = /** @type {HTMLInputElement} */ (event.target);
    const path = pathOf(target);
    if (path.length > 0 || event.type === 'pointerdown') {                 // a click anywhere closes a menu
      const init = Object.fromEntries(EVENT_FIELDS.map(field => [field, Reflect.get(event, field)]));
      send(projector, {kind: 'input', type: event.type, path, init, value: target.value});
    }
    if (path.length > 0 && event.type === 'keydown') {
      event.stopPropagation();                             // the projector decides whether this key turns the page
    }
  }

  /** @param {Part} part */
  function show({index, html, values}) {
    const template = Object.assign(document.createElement('template'), {innerHTML: html});
    copyChildren(template.content, parts[index]);
    parts[index].querySelectorAll('input').forEach((slider, i) => Object.assign(slider, {value: values[i]}));
  }

  /**
   * Makes the children of `to` equal to those of `from`. Elements stay where they can, so that no click or focus is lost.
   * @param {Node} from
   * @param {Node} to
   */
  function copyChildren(from, to) {
    const wanted = [...from.childNodes];
    [...to.childNodes].slice(wanted.length).forEach(extra => extra.remove());
    for (const [index, child] of wanted.entries()) {
      const old = to.childNodes[index];
      if (!old) {
        to.appendChild(child);
      } else if (old.isEqualNode(child)) {
        continue;
      } else if (old instanceof Element && child instanceof Element && old.tagName === child.tagName) {
        old.getAttributeNames().filter(name => !child.hasAttribute(name)).forEach(name => old.removeAttribute(name));
        [...child.attributes].forEach(({name, value}) => old.setAttribute(name, value));
        copyChildren(child, old);
      } else {
        old.replaceWith(child);
      }
    }
  }

  // ---- in both ----

  /**
   * @param {?Element} element
   * @returns {Path}
   */
  function pathOf(element) {
    if (!element?.parentElement || !parts.some(part => part.contains(element))) {
      return [];
    }
    const siblings = [...element.parentElement.children];
    return parts.includes(element) ? [parts.indexOf(element)] : [...pathOf(element.parentElement), siblings.indexOf(element)];
  }

  /** @param {Path} path */
  function elementAt([index, ...children]) {
    return /** @type {HTMLElement | undefined} */ (children.reduce((element, child) => element?.children[child], parts[index]));
  }

  /**
   * @param {Window} receiver
   * @param {Message} message
   */
  function send(receiver, message) {
    receiver.postMessage({mirror: message, deck: location.pathname}, IS_FROM_DISK ? '*' : location.origin);
  }

  /**
   * Passes on the messages of this deck in another window. The projector's window may have gone on to a different deck.
   * @param {(source: Window) => boolean} isPartner
   * @param {(message: Message, source: Window) => void} onMessage
   */
  function listen(isPartner, onMessage) {
    addEventListener('message', ({data, origin, source}) => {
      const sender = /** @type {?Window} */ (source);
      const isOfThisDeck = data?.deck === location.pathname && (IS_FROM_DISK || origin === location.origin);
      if (isOfThisDeck && sender && isPartner(sender)) {
        onMessage(data.mirror, sender);
      }
    });
  }
})();
