// Turns what the server sends (Console.View, RecordFeed.Newest, Topics.Setting) into elements.
import {h} from './dom.js';

const PARTITIONS_ON_A_PAGE = 24;
const POSITIONS_OF_A_GROUP = 100;
const BUTTONS = {
  kill: 'End the process immediately, as in a crash',
  pause: 'Freeze the process; its connections stay open',
  resume: 'Let the process continue',
  stop: 'Shut down cleanly: the broker hands over its partitions first',
  start: 'Start it again, with its data',
};

const MARKS = {
  OPEN: () => [h('span.badge.waiting', {title: 'A transaction that began here or earlier is still open, so a consumer with '
    + 'read_committed waits before this record'}, 'uncommitted'), ' '],
  ABORTED: () => [h('span.badge.waiting', {title: 'A consumer with read_committed skips this record'}, 'aborted'), ' '],
};

const BEYOND_THE_END = 'The committed offset is higher than the log\'s end, as after an unclean election. '
  + 'The group may skip the records that get the offsets in between';

const digits = new Intl.NumberFormat('en');
const number = value => value == null ? '–' : digits.format(value);
const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;
const seconds = ms => `${(ms / 1000).toFixed(1)} s`;
const clock = ms => new Date(ms).toTimeString().slice(0, 8);
const note = text => h('p.note', text);
// A topic's name can have 249 characters. Its end stays visible, because the number of the partition follows there.
const shortened = text => h('span', {title: text}, text.replace(/([\w.-]{22})[\w.-]{8,}([\w.-]{12})/g, '$1…$2'));
const table = (titles, rows) => h('table',
  h('thead', h('tr', titles.map(title => h('th', title)))),
  h('tbody', rows.map(cells => h('tr', cells.map((cell, i) => h('td', {'data-title': titles[i]}, cell))))));

const answers = ({nodes}, broker) => nodes.some(node => node.id === broker && node.answers);
const isCertain = (view, broker) => view.isKnown && answers(view, broker);

export function controller({controller}) {
  return controller ? `Controller: node ${controller.id}${controller.epoch == null ? '' : `, epoch ${controller.epoch}`}`
    : h('b.warm', 'No controller answers');
}

export function traffic({traffic}, topic) {
  return traffic && (traffic.topic === topic ? `${number(traffic.acknowledged)} acknowledged` : `writing to ${traffic.topic}`);
}

export function lost({lost}, topic) {
  return Object.hasOwn(lost, topic) && `${number(lost[topic])} acknowledged and lost`;
}

export function doubt({isKnown}, topic, exists) {
  if (!isKnown) {
    return 'No broker has recent metadata, so this page shows the last state that it knew.';
  }
  return topic && !exists && `There is no topic ${topic}. Choose another one above.`;
}

export function whoseCode({whoseCode}) {
  return whoseCode.map(line => line.startsWith('Yours') ? h('b', `${line}. `) : `${line} `);
}

export function brokers(view) {
  return view.nodes.map(node => {
    const process = view.processes[node.id];
    const state = process && process.state !== 'running' ? process.state : node.answers ? 'running' : 'no answer';
    const up = state === 'running';
    return h(`article.broker.${up ? '' : 'down'}`, {id: `broker-${node.id}`},
      h('div.row', h('h2', `Broker ${node.id}`), up && view.controller?.id === node.id && h('span.badge', 'controller'),
        h('b.state', `${up ? '●' : '✕'} ${state}`)),
      h('p.soft', `${node.address} · ${isCertain(view, node.id) || !node.leads ? 'leads' : 'led'} ${count(node.leads, 'partition')}`),
      process && h('div.buttons', ['kill', state === 'paused' ? 'resume' : 'pause', 'stop', 'start'].map(button =>
        h('button', {'data-action': 'broker', 'data-id': node.id, 'data-button': button, title: BUTTONS[button],
          'aria-label': `${button} broker ${node.id}`, disabled: !process.buttons.includes(button)}, button))));
  });
}

export function replicas(view, topic, page) {
  const all = view.partitions;
  if (!all.length) {
    return !topic && note('There is no topic to show. You can create one under Topics.');
  }
  const last = Math.ceil(all.length / PARTITIONS_ON_A_PAGE) - 1;
  const first = Math.min(page, last) * PARTITIONS_ON_A_PAGE;
  const shown = all.slice(first, first + PARTITIONS_ON_A_PAGE);
  const waitingMs = view.traffic?.topic === topic ? view.traffic.waitingMs : {};
  return [
    last > 0 && h('div.row', h('button', {'data-page': page - 1, disabled: page === 0}, 'Previous'),
      `${first} to ${shown.at(-1).index} of ${number(all.length)}`,
      h('button', {'data-page': page + 1, disabled: page >= last}, 'Next')),
    shown.map(each => partition(each, view, waitingMs[each.index]))];
}

/** Returns the offsets at the two ends of the bars. On a scale from 0, a lag of ten records would soon be invisible. */
function scale({replicas, highWatermark}) {
  const offsets = [highWatermark, ...replicas.map(replica => replica.logEndOffset)].filter(offset => offset != null);
  const from = offsets.length ? Math.max(0, Math.floor((Math.min(...offsets) - 40) / 100) * 100) : 0;
  let length = Math.max(...offsets) <= 15 ? 15 : 150;
  while (from + length < Math.max(...offsets)) {
    length *= 2;
  }
  return {from, at: offset => `--at: ${((offset ?? from) - from) / length}`};
}

function partition(partition, view, waitingMs) {
  const {from, at} = scale(partition);
  const rows = partition.replicas.map(replica => {
    const isKnown = isCertain(view, replica.broker);
    const [kind, role] = replica.broker === partition.leader ? ['leader', isKnown ? '★ leader' : '? was leader']
      : replica.inSync ? ['in-sync', isKnown ? '✓ in sync' : '? was in sync'] : ['behind', '✕ not in sync'];
    const isSilent = !answers(view, replica.broker);
    return h(`div.replica.${kind}.${isSilent ? 'silent' : ''}.${isKnown || kind === 'behind' ? '' : 'unknown'}`,
      h('span.name', `Broker ${replica.broker}`), h('span.role', role),
      h(`div.track.${from ? 'cut' : ''}`, {title: `The bar begins at offset ${number(from)}`},
        h('div.bar', {style: at(replica.logEndOffset)}),
        partition.highWatermark != null && h('div.watermark', {style: at(partition.highWatermark)})),
      h('span.end', {title: isSilent ? 'The last log end offset seen' : 'Log end offset'},
        number(replica.logEndOffset), isSilent && '?'));
  });
  return h('article.partition', {id: `partition-${partition.index}`, style: `--digits: ${number(from * 2 + 1000).length}`},
    h('div.row', h('h3', `Partition ${partition.index}`),
      partition.leader < 0 ? h('b.warm', 'no leader') : !waitingMs && h('span.soft', `leader epoch ${partition.leaderEpoch}`),
      waitingMs && h('span.badge.waiting', `producer waits ${seconds(waitingMs)}`),
      h('span.legend', `high watermark ${number(partition.highWatermark)}`), h('span.soft', 'log end')),
    rows);
}

/** The groups that read this topic come first. */
export function groups(view, topic) {
  const reads = group => group.positions.some(each => each.partition.replace(/-\d+$/, '') === topic);
  return view.groups.length ? [...view.groups].sort((a, b) => reads(b) - reads(a)).map(each => group(each, view.monitors))
    : note('There is no consumer group yet. Add a consumer, and then a second one.');
}

function group({name, state, coordinator, members, positions}, monitors) {
  const button = (verb, member) => h('button',
    {'data-action': `${verb}-consumer`, 'data-name': member.name, 'aria-label': `${verb} ${member.name}`}, verb);
  const is = (state, member) => name.startsWith('console-') && monitors[state].includes(member.name);
  const lag = value => value < 0 ? h('span.beyond', {title: BEYOND_THE_END}, h('b', number(value)), ' beyond the end')
    : h('span.lag', {style: `--at: ${Math.min(1, value / 50)}`}, number(value));
  const beyond = positions.filter(each => each.lag < 0).length;
  return h('article.group',
    h('div.row', h('h3', shortened(name)), h(`span.badge.${state === 'Stable' ? '' : 'waiting'}`, state),
      beyond > 0 && h('span.badge.alarm', {title: BEYOND_THE_END}, `beyond the end of ${count(beyond, 'partition')}`),
      h('span.soft', `coordinator: broker ${coordinator}`)),
    h('div.members', members.map(member => h(`div.member.${is('killed', member) ? 'down' : ''}`,
      h('div.row', h('b', shortened(member.name)), h('span.soft', count(member.partitions.length, 'partition'))),
      member.epoch != null && member.epoch >= 0 && h('p.soft.epoch', `epoch ${member.epoch}`, member.target && String(member.target) !== String(member.partitions)
        && [', target: ', shortened(member.target.join(' ') || 'nothing')]),
      is('killed', member) && h('p.warm', '✕ killed, still a member'),
      is('running', member) && h('div.buttons', button('kill', member), button('stop', member))))),
    table(['Partition', 'Read by', 'Committed', 'Lag'], positions.slice(0, POSITIONS_OF_A_GROUP)
      .map(each => [shortened(each.partition), each.member == null ? h('i.warm', 'nobody') : shortened(each.member),
        number(each.committed), lag(each.lag)])),
    positions.length > POSITIONS_OF_A_GROUP && note(`and ${count(positions.length - POSITIONS_OF_A_GROUP, 'more partition')}`));
}

const cellsOf = line => [line.partition, number(line.offset), preview(line.key), [MARKS[line.mark]?.(), preview(line.value)]];

/** @param {{lines: object[], problems: string[]}} newest */
export function records({lines, problems}) {
  return [h('div', problems.map(text => h('p.warm', text))),
    lines.length > 0 ? table(['Partition', 'Offset', 'Key', 'Value'], lines.map(cellsOf))
      : problems.length === 0 && note('Waiting for records. They appear here as they arrive, the newest first.')];
}

function preview(field) {
  if (!field?.bytes) {
    return h('i.soft', field ? 'empty' : 'null');
  }
  return [h(field.binary ? 'code.text' : 'span.text', field.text, field.cut && ' …'),
    (field.binary || field.cut) && h('i.soft', field.binary && 'binary, ', count(field.bytes, 'byte'))];
}

export function description({partitions}, topic) {
  return partitions.length > 0 && [h('h3', topic),
    h('span.soft.wide', `${count(partitions.length, 'partition')}, ${count(partitions[0].replicas.length, 'replica')} each`),
    h('button', {'data-action': 'elect'}, 'Elect preferred leaders'), h('button.warm', {'data-action': 'delete'}, 'Delete')];
}

/** @param {{elected: number, problem: string | null}} result */
export function election({elected, problem}) {
  return problem ? `The preferred leader is elected for only ${count(elected, 'partition')}. ${problem}` : '';
}

export function settings(settings) {
  return table(['Setting', 'Value', ''], settings.map(({name, value, own}) => [
    h('button.link', {'data-edit': name, 'data-value': value ?? ''}, name), own ? h('b', value) : value,
    own ? h('button', {'data-action': 'reset', 'data-setting': name}, 'Reset') : h('span.soft', 'default')]));
}

/** An alert is pending until its condition has held for long enough. Without metrics, the list stays empty. */
export function alerts({alerts}) {
  return alerts?.length === 0 ? h('li.soft', 'No alert fires.')
    : alerts?.map(alert => h(`li.${alert.isFiring ? 'firing' : 'soft'}`, {title: alert.summary},
      h('b', alert.name), alert.isFiring ? ' fires' : ' is pending', alert.brokers.length > 0 && `: ${alert.brokers.join(', ')}`));
}

export function events({events}) {
  const marked = events.filter(event => event.isMarked);
  return events.map(event => h(`li.${event.kind.toLowerCase()}`,
    event.kind === 'CLICK' || event.sinceClickMs == null ? h('time.soft', clock(event.timeMs))
      : h('time', `+${seconds(event.sinceClickMs)}`),
    h('p', event.isMarked && h('b.number', {title: 'Its line in the graphs'}, `${marked.indexOf(event) + 1}`),
      shortened(event.text), event.times > 1 && h('i.soft', {title: 'This line shows the last time'}, ` ${event.times} times`))));
}
