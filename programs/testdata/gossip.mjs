// A set, a counter and a log that nodes gossip in full. Each argument is a setting, as in `every=20`.
//   every      seconds between two rounds of gossip. Without it, a node tells its peers only once.
//   heartbeat  seconds between two messages that carry nothing
//   pull       a read makes the node ask its peers afterwards, if that many seconds have passed
//   invents    reads have a value that nobody wrote
//   uncommitted  the log forgets each committed offset
//   start      seconds before the reply to `init`
//   warm-up    seconds, by the clock, in which every request is refused
//   delay      seconds before each reply
import { setTimeout as sleep } from 'node:timers/promises';
import { self, send, serve } from './node.mjs';

const settings = Object.fromEntries(process.argv.slice(2).map((arg) => arg.split('=')));
const getMillis = (name) => 1000 * settings[name];
const items = new Map();
const started = Date.now();
let added = 0;

const tellAll = (body) => self.peers.forEach((peer) => send(peer, body));
const describe = () => ({ type: 'tell', entries: [...items] });

if ('every' in settings) setInterval(() => tellAll(describe()), getMillis('every'));
if ('heartbeat' in settings) setInterval(() => tellAll({ type: 'ping' }), getMillis('heartbeat'));

const answer = (handle) => async (body) => {
  if ('delay' in settings) await sleep(getMillis('delay'));
  return Date.now() - started < getMillis('warm-up') ? { type: 'error', code: 11 } : handle(body);
};

function add(item) {
  const entry = [`${self.name}-${Date.now()}-${added++}`, item];
  items.set(...entry);
  tellAll({ type: 'tell', entries: [entry] });
  return {};
}

function read() {
  if (Date.now() - started >= getMillis('pull')) tellAll({ type: 'ask' });
  const values = [...items.values(), ...('invents' in settings ? [1000] : [])];
  if ('counter' in settings) return { value: values.reduce((sum, value) => sum + value, 0) };
  return 'g-set' in settings ? { value: values } : { messages: values };
}

// A log is visible only after it was flushed, which takes the place of gossip.
const logs = {};
const committed = {};
let flushed = {};
if ('every' in settings) setInterval(() => (flushed = structuredClone(logs)), getMillis('every'));

function poll({ offsets }) {
  const list = (key) => (flushed[key] ?? []).map((msg, offset) => [offset, msg]);
  const msgs = Object.entries(offsets).map(([key, from]) => [key, list(key).slice(from)]);
  return { msgs: Object.fromEntries(msgs) };
}

serve({
  init: () => ('start' in settings ? sleep(getMillis('start'), {}) : {}),
  add: answer(({ element, delta }) => add(element ?? delta)),
  broadcast: answer(({ message }) => add(message)),
  read: answer(read),
  echo: answer(({ echo }) => ({ echo })),
  generate: answer(() => ({ id: `${self.name}-${added++}` })),
  send: answer(({ key, msg }) => ({ offset: (logs[key] ??= []).push(msg) - 1 })),
  poll: answer(poll),
  commit_offsets({ offsets }) {
    if (!('uncommitted' in settings)) Object.assign(committed, offsets);
    return {};
  },
  list_committed_offsets: () => ({ offsets: committed }),
  ask: (_, peer) => send(peer, describe()),
  tell: ({ entries }) => entries.forEach((entry) => items.set(...entry)),
});
