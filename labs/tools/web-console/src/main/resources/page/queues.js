// Shows share groups: each record from the start offset on, with its state and how often it was delivered.
import {h} from './dom.js';

/**
 * @typedef {{offset: number, state: string, deliveries: number}} Job
 * @typedef {{partition: string, startOffset: number, jobs: Job[], more: number}} Part
 * @typedef {{name: string, state: string, coordinator: number, workers: string[], windows: Part[]}} Queue
 */

/** @type {Record<string, string>} */
const SIGNS = {available: '○', acquired: '●', acknowledged: '✓', archived: '✕'};

/** @param {Queue} queue */
export function queue({name, state, coordinator, workers, windows}) {
  return h('article.group.queue',
    h('div.row', h('h3', name), h('span.badge', `share group, ${state}`), h('span.soft', `coordinator: broker ${coordinator}`)),
    h('p.soft', workers.length > 0 ? `Workers: ${workers.join(', ')}` : 'No workers'),
    windows.map(part),
    h('p.soft', Object.entries(SIGNS).map(([each, sign]) => `${sign}\u00a0${each}`).join(', '), '; ×2: delivered twice'));
}

/** @param {Part} shown */
function part({partition, startOffset, jobs, more}) {
  return [
    h('p', h('b', partition), more < 0 ? h('span.beyond', ` starts at offset ${startOffset}, which is ${-more} beyond the end`)
      : h('span.soft', ` all before offset ${startOffset} are finished`)),
    h('ol.jobs', jobs.map(job), more > 0 && h('li.soft', `and ${more} more`)),
  ];
}

/** @param {Job} shown */
function job({offset, state, deliveries}) {
  const label = `offset ${offset}: ${state}, deliveries: ${deliveries}`;
  return h(`li.${state}`, {title: label, 'aria-label': label}, `${SIGNS[state]} ${offset}`, deliveries > 1 && ` ×${deliveries}`);
}
