// Keeps the state of the page, listens to the server, and sends it what the user does. The tab and the topic are in the URL.
import {h, show} from './dom.js';
import {showMarks} from './graphs.js';
import {queue} from './queues.js';
import * as views from './views.js';

const CHANGES = ['write', 'set', 'reset', 'delete', 'traffic'];
const $ = id => document.getElementById(id);
const chosen = name => new URLSearchParams(location.hash.slice(1)).get(name);
const tab = () => ['graphs', 'groups', 'records', 'topics'].find(name => name === chosen('tab')) ?? 'replicas';

let stream;
let view;
const defaults = {};
let topic = '';
let page = 0;
let settingsTimer;

// ---- from the server ----

const isInternal = name => name.startsWith('_');
const topicNames = () => Object.keys(view?.topics ?? {}).sort().sort((a, b) => isInternal(a) - isInternal(b));
const exists = () => topicNames().includes(topic);

/**
 * Until the user chooses a topic, Records shows the quiet one, where a typed line does not scroll away. The page never leaves a
 * topic by itself, even a deleted one, because a form may have been filled for it.
 */
function wantedTopic() {
  const names = topicNames().filter(name => !isInternal(name));
  const kind = tab() === 'records' ? 'greetings' : 'readings';
  defaults[kind] ??= [kind, 'readings', topic, names[0]].find(name => names.includes(name));
  return chosen('topic') ?? defaults[kind] ?? '';
}

/** A hidden page does not listen, because a browser opens only six connections to one server. */
function listen() {
  stream?.close();
  clearInterval(settingsTimer);
  if (document.hidden) {
    return;
  }
  if (topic !== wantedTopic()) {
    topic = wantedTopic();
    page = 0;
    show($('settings'));
  }
  stream = new EventSource('changes?' + new URLSearchParams({topic, records: tab() === 'records'}));
  const on = (name, handle) => stream.addEventListener(name, event => handle(JSON.parse(event.data)));
  show($('records'));
  on('view', latest => {
    forgetWhatIsReplaced(latest);
    view = latest;
    topic === wantedTopic() ? render() : listen();
  });
  let lines = [];
  on('records', update => {
    lines = update.lines.map(line => typeof line === 'number' ? lines[line] : line);      // a number names a line on the page
    show($('records'), views.records({lines, problems: update.problems}));
  });
  stream.onopen = () => $('offline').hidden = true;
  stream.onerror = () => $('offline').hidden = false;
  if (tab() === 'topics' && topic) {
    watchSettings();
  }
}

/**
 * Removes the message and the settings of a cluster or a topic that is gone. On Topics, the message may be about that very change.
 * @param {{clusterId: string, topicId: string}} latest
 */
function forgetWhatIsReplaced(latest) {
  const isOtherCluster = view && view.clusterId !== latest.clusterId;
  const isOtherTopic = view && view.topicId !== latest.topicId;
  if (isOtherTopic) {
    show($('settings'));
  }
  if (isOtherCluster || isOtherTopic && tab() !== 'topics') {
    say('');
  }
}

function render() {
  const list = $('events');
  const wasAtEnd = list.scrollHeight - list.scrollTop < list.clientHeight + 5;
  document.querySelectorAll('[data-tab]').forEach(each => each.setAttribute('aria-current', each.dataset.tab === tab()));
  document.querySelectorAll('[data-panel]').forEach(each => each.hidden = each.dataset.panel !== tab());
  show($('controller'), views.controller(view));
  show($('brokers'), views.brokers(view));
  show($('topic'), !exists() && h('option', {value: topic, disabled: ''}, 'choose one'),
    topicNames().map(name => h('option', {value: name}, name)));
  show($('doubt'), views.doubt(view, topic, exists()));
  document.querySelectorAll('#write fieldset, #acks, [data-action^=add-]').forEach(each => each.disabled = !exists());
  select($('topic'), topic);
  select($('acks'), view.traffic?.topic === topic ? view.traffic.acks : 'off');
  show($('traffic'), views.traffic(view, topic));
  show($('lost'), views.lost(view, topic));
  show($('code'), views.whoseCode(view));
  show($('replicas'), tab() === 'replicas' && views.replicas(view, topic, page));
  show($('groups'), tab() === 'groups' && views.groups(view, topic));
  show($('queues'), tab() === 'groups' && view.queues.map(queue));
  show($('description'), views.description(view, topic));
  $('existing').hidden = !exists();
  propose($('create').elements.replicas, String(Math.min(3, view.nodes.length)));
  const before = list.parentNode.textContent;
  show($('alerts'), views.alerts(view));
  show(list, views.events(view));
  showMarks(view.events.filter(event => event.isMarked).map(event => event.timeMs));
  // beside the graphs, the user may have scrolled back to look up a number
  if (wasAtEnd || tab() !== 'graphs' && list.parentNode.textContent !== before) {
    list.scrollTop = list.scrollHeight;
  }
}

/** Setting the same value again would disturb a list that is open. */
function select(list, value) {
  if (list.value !== value) {
    list.value = value;
  }
}

/**
 * Changes what a field shows until the user types into it.
 * @param {HTMLInputElement} field
 * @param {string} value
 */
function propose(field, value) {
  if (field.defaultValue !== value) {
    field.defaultValue = value;
  }
}

/** Asks repeatedly, because a change takes a moment to reach all brokers, and other tools can change settings, too. */
function watchSettings() {
  const asked = topic;
  let pending = false;
  const load = async () => {
    if (!pending && exists()) {
      pending = true;
      const content = await post('settings').then(views.settings, error => h('p.note', error.message));
      pending = false;
      if (asked === topic) {
        show($('settings'), content);
      }
    }
  };
  settingsTimer = setInterval(load, 1500);
  load();
}

// ---- from the user ----

function choose(name, value) {
  const choices = new URLSearchParams(location.hash.slice(1));
  choices.set(name, value);
  location.hash = choices;
  say('');
}

function say(text, kind = '') {
  $('message').textContent = text;
  $('message').className = kind;
}

async function post(action, fields) {
  const response = await fetch(`actions/${action}`, {method: 'POST', body: new URLSearchParams({topic, ...fields})});
  if (!response.ok) {
    throw new Error(await response.text());
  }
  return response.json();
}

/** Sends an action, and shows the error, or the text that `done` returns for the response. */
async function act(action, fields, done = () => '') {
  if (CHANGES.includes(action) && isInternal(topic) && !confirm(`${topic} is an internal topic. A change can break the groups, `
    + 'transactions or schemas that it stores. Change it anyway?')) {
    return render();
  }
  const slow = setTimeout(() => say('Waiting for the cluster …'), 1000);
  try {
    say(done(await post(action, fields)));
  } catch (error) {
    say(error.message, 'error');
    $('message').scrollIntoView({block: 'nearest'});
    render();                                              // the list Producer returns to what is true
  } finally {
    clearTimeout(slow);
  }
}

function onSubmit(action, done) {
  const form = $(action);
  form.onsubmit = async event => {
    event.preventDefault();
    const fields = Object.fromEntries(new FormData(form));
    form.querySelector('button').disabled = true;
    await act(action, fields, response => done(fields, response, form.elements));
    form.querySelector('button').disabled = false;
  };
}

onSubmit('write', (fields, stored, inputs) => {
  if (inputs.line.value === fields.line) {
    inputs.line.value = '';
  }
  return `Acknowledged: partition ${stored.partition}, offset ${stored.offset}.`;
});
onSubmit('create', (fields, response, inputs) => {
  choose('topic', fields.name.trim());
  inputs.name.value = '';
  return 'The topic is created.';
});
onSubmit('set', fields => `${fields.setting} is set.`);

document.onclick = event => {
  const data = event.target.closest('button')?.dataset ?? {};
  if (data.tab) {
    choose('tab', data.tab);
  } else if (data.page) {
    page = Number(data.page);
    render();
  } else if (data.edit) {
    const {setting, value} = $('set').elements;
    [setting.value, value.value] = [data.edit, data.value];
    value.focus();
  } else if (data.action === 'delete') {
    if (confirm(`Delete the topic ${topic} with all its records?`)) {
      act('delete', {}, () => 'The topic is deleted.');
    }
  } else if (data.action === 'elect') {
    act('elect', {}, views.election);
  } else if (data.action === 'reset') {
    act('reset', data, () => `${data.setting} has its default again.`);
  } else if (data.action) {
    act(data.action, data);
  }
};

$('topic').onchange = event => choose('topic', event.target.value);
$('acks').onchange = ({target: {value: acks}}) => {
  const isOwnCluster = Object.keys(view.processes).length > 0;
  if (acks === 'off' || isOwnCluster || confirm(`Write sample readings to the topic ${topic}?`)) {
    act('traffic', {acks});
  } else {
    render();
  }
};

const systemIsDark = matchMedia('(prefers-color-scheme: dark)');
systemIsDark.onchange = () => document.documentElement.classList.toggle('dark', systemIsDark.matches);
systemIsDark.onchange();
$('theme').onclick = () => document.documentElement.classList.toggle('dark');

window.onresize = () => $('events').scrollTop = $('events').scrollHeight;
window.onhashchange = document.onvisibilitychange = listen;
listen();
