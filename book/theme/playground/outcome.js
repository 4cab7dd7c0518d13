// The verdict of a game, and the ways on from there.
import {button, element, fill, withNames} from './dom.js';

/** @import {Verdict} from './answer.js' */

class Outcome {
  /** It grows with each move, while the words of a win stay the same. */
  replayAddress = '';

  /**
   * @param {HTMLElement} root
   * @param {HTMLElement} links to the next challenge, and to the chapter
   * @param {(address: string) => void} onReplay
   */
  constructor(root, links, onReplay) {
    this.root = root;
    this.links = links;
    this.onReplay = onReplay;
  }

  /** @param {?Verdict} verdict */
  show(verdict) {
    this.replayAddress = verdict?.replay?.address ?? '';
    this.root.className = `outcome ${verdict?.kind ?? ''}`;
    if (verdict) {
      fill(this.root, [verdict.title, verdict.text, verdict.inKafka], () => [...paragraphsOf(verdict), this.waysOn(verdict)]);
    } else {
      fill(this.root, null, () => []);
    }
  }

  /** @param {Verdict} verdict */
  waysOn({kind, replay}) {
    const onwards = element('div', 'onwards');
    if (replay) {
      onwards.append(button(replay.label, () => this.onReplay(this.replayAddress)));
    }
    if (kind !== 'missed') {
      onwards.append(...this.links.cloneNode(true).childNodes);
    }
    return onwards;
  }
}

/** @param {Verdict} verdict */
function paragraphsOf({title, text, inKafka}) {
  const paragraphs = [element('p', '', element('b', '', title), ' ', ...withNames(text))];
  if (inKafka) {
    paragraphs.push(element('p', 'kafka', element('b', '', 'In Kafka:'), ' ', ...withNames(inKafka)));
  }
  return paragraphs;
}

export {Outcome};
