/** Keys without call ids merge only states that behave alike, and make pollers finite. */
import { describe, expect, it } from 'vitest';
import { dropExact } from '../../conventions/exact.ts';
import { searchBothWays } from '../../testing/reference-search.ts';
import { loadBody } from '../../testing/authoring/user-protocol.ts';
import { describeScript } from '../../trace/words/user-script.ts';
import { searchStates } from '../exhaustive/search.ts';

const toPoller = (server, more = '', count = 1) => `
  const client = sim.role('client', { ${count > 1 ? `count: ${count},` : ''} state: { seen: 0 } });
  const server = sim.role('server', { state: { value: 0, held: [], byName: new Map() } });
  client.repeat((me) => {
    me.sleep(100);
    me.state.seen = me.call(server, 'get', {}, { reply: 'value' }).body.value;
  });
  server.on('get', (me, body, request) => { ${server} });
  sim.always('zero', () => client.states.every(({ seen }) => seen === 0));
  ${more}`;

const REPLY = `me.reply('value', { value: me.state.value });`;

it('a poller has three states', () => {
  const { reach, states, findings } = loadBody(toPoller(REPLY)).search();
  expect({ reach, states }).toEqual({ reach: 'all', states: 3 });
  expect(findings.map(({ outcome }) => outcome)).toEqual(['holds', 'holds']);
});

it('symmetric pollers have one state for each multiset of their three situations', () => {
  const protocol = loadBody(toPoller(REPLY, '', 3));
  expect(protocol.search()).toMatchObject({ reach: 'all', states: 10, isSymmetric: true });
  expect(protocol.search({ symmetry: false })).toMatchObject({ reach: 'all', states: 27 });
});

const FLUSH = (requests) => `server.repeat((me) => {
  me.sleep(50);
  for (const one of ${requests}) me.replyTo(one, 'value', { value: 0 });
  me.state.held = []; me.state.byName.clear();
});`;

it.each([
  ['a list', 'me.state.held.push(request);', FLUSH('me.state.held')],
  ['a map', 'me.state.byName.set(request.from, request);', FLUSH('me.state.byName.values()')],
  [
    'a message',
    `me.send(me.name, 'later', { request });`,
    `server.on('later', (me, { request }) => me.replyTo(request, 'value', { value: 0 }));`,
  ],
])('check stays finite if the server keeps a request in %s', (_, server, more) => {
  const [, { search }] = loadBody(toPoller(server, more, 2)).check(1, 2000);
  expect(search).toMatchObject({ outcome: 'holds', isComplete: true });
});

const replyIf = (condition) => `me.reply('value', { value: ${condition} ? 1 : 0 });`;

it.each([
  ['a handler', replyIf(`request.callId.endsWith('#5')`)],
  ['JSON.stringify', replyIf(`JSON.stringify(request).includes('#5')`)],
  ['a copy', replyIf(`Object.values({ ...request }).includes('client#5')`)],
  [
    'a later step',
    `${replyIf(`me.state.held[0]?.['call' + 'Id'] === 'client#4'`)} me.state.held = [request];`,
  ],
  [
    'a forged reply',
    `me.replyTo({ from: 'client', callId: 'client#5' }, 'value', { value: 1 }); ${REPLY}`,
  ],
])('a bug in the fifth call is found if %s depends on the id', (_, server) => {
  const search = searchStates(loadBody(toPoller(server)).model, { claims: ['zero'] });
  search.advance(50);
  expect(search.report().findings[0].outcome).toBe('violated');
});

it('the search starts again if the first read comes after states were merged', () => {
  const server = `const isArmed = me.state.value === 1;
    if (isArmed) me.state.value = 2;
    ${replyIf(`isArmed && request.callId === 'client#9'`)}`;
  const arm = `server.run((me) => { me.sleep(1); me.sleep(1); me.sleep(1); me.state.value = 1; });`;
  const options = { claims: ['zero'], endsAtViolation: true };
  expect(loadBody(toPoller(server, arm)).find('zero', options).outcome).toBe('violated');
});

it('a record of a request tells its id apart', () => {
  const claim = `sim.always('few', ({ marks }) => marks.length < 5);`;
  const protocol = loadBody(toPoller(`me.record('served', request); ${REPLY}`, claim));
  const { model } = protocol;
  searchStates(model, { claims: ['few'] }).advance(5);
  expect([...model.derived.exactCallers]).toEqual(['client']);
});

it('the field that grows is named, and not the count of calls', () => {
  const [{ search }] = loadBody(
    toPoller(
      `me.state.held = [++me.state.value]; ${REPLY}`.replace('value: me.state.value', 'value: 0'),
    ),
  ).check(1, 100);
  expect(search.varying.field).toMatch(/^server\./);
});

it('a claim that reads an id sees every id', () => {
  const claim = `sim.always('few', () => server.state.held[0]?.callId !== 'client#5');`;
  const protocol = loadBody(toPoller(`me.state.held = [request]; ${REPLY}`, claim));
  const finding = protocol.find('few', { claims: ['few'], endsAtViolation: true });
  expect(finding.outcome).toBe('violated');
});

it.each(['id', 'callId'])('the protocol’s own text in the field %s is no id', (field) => {
  const server = `
    me.state.${field} = 'client#' + (Number(me.state.${field}.slice(7)) + 1);
    ${replyIf(`me.state.${field} === 'client#15'`)}`;
  const body = toPoller(server).replace('held: []', `${field}: 'client#10'`);
  const options = { claims: ['zero'], endsAtViolation: true };
  expect(loadBody(body).find('zero', options).outcome).toBe('violated');
});

const toPinger = (faults) => `
  const nodes = sim.role('n', { count: 2, state: { acked: -1, misses: 0, value: 0 } });
  const beat = sim.role('beat', { state: { on: false } });
  nodes.repeat((me) => {
    me.sleep(100);
    const reply = me.call(me.peers[0], 'ping', {}, { reply: 'ack', timeout: 30 });
    if (reply) me.state.acked = reply.body.value;
    else me.state.misses = 1;
  });
  nodes.on('ping', (me) => {
    me.state.value = 1 - me.state.value;
    me.reply('ack', { value: me.state.value });
  });
  beat.repeat((me) => { me.sleep(70); me.state.on = !me.state.on; });
  ${faults};`;

/** Each poll is a served request, which calls a third node. A late reply has the wrong name. */
const toServedPoller = (count, more = '', timeout = '') => `
  const client = sim.role('client', { count: ${count} });
  const api = sim.role('api', { state: { isWrong: false } });
  const db = sim.role('db');
  client.repeat((me) => void me.call(api, 'get', {}, { reply: 'value' }));
  api.serve('get', (me, body, { from }) => {
    const row = me.call(db, 'read', { from }, { reply: 'row', ${timeout} });
    if (row && row.body.from !== from) me.state.isWrong = true;
    me.reply('value');
  });
  db.on('read', (me, body) => me.reply('row', body));
  sim.always('right', () => !api.state.isWrong);
  ${more}`;

it('symmetric pollers of a served role have one state for each multiset of situations', () => {
  const protocol = loadBody(toServedPoller(3));
  expect(protocol.search()).toMatchObject({ reach: 'all', states: 20, isSymmetric: true });
  expect(protocol.search({ symmetry: false })).toMatchObject({ reach: 'all', states: 64 });
});

it('a key says which request awaits a reply', () => {
  const protocol = loadBody(`
    const api = sim.role('api', { state: { isSwapped: false } });
    const db = sim.role('db', { state: { n: 0 } });
    db.onStart((me) => ['x', 'y'].forEach((type) => me.send(api, type)));
    for (const type of ['x', 'y']) api.serve(type, (me) => {
      const { n } = me.call(db, 'next', {}, { reply: 'number' }).body;
      me.record(type + n);
    });
    db.on('next', (me) => me.reply('number', { n: me.state.n++ }));
    for (const label of ['x1', 'y1']) sim.possible(label, ({ marks }) =>
      marks.length === 1 && marks[0].label === label);`);
  expect(protocol.search().findings.map(({ outcome }) => outcome)).toEqual(
    protocol.search({ depth: 1000 }).findings.map(({ outcome }) => outcome),
  );
});

const MODELS = [
  toServedPoller(2, '', 'timeout: 30'),
  toServedPoller(2, `sim.crash(api, { at: 9, for: 1 }); sim.network({ duplicationRate: 0.1 })`),
  toPoller(REPLY, `sim.crash(client, { at: [0, 300], for: 10, count: 1 });`, 2),
  toPoller('me.state.held.push(request);', FLUSH('me.state.held'), 2),
  toPoller(
    `me.state.value = 1 - me.state.value; ${REPLY}`,
    'sim.network({ duplicationRate: 0.1 })',
  ),
  toPinger(''),
  toPinger(`sim.network({ link: 'tcp', lossRate: 0 })`),
  toPinger(`sim.network({ link: 'fifo' }); sim.explore({ maxTimeouts: 2 })`),
];

/** Returns each situation without its call ids, with the depth at which it first occurs. */
function listSituations(model, options, depth) {
  const search = searchStates(model, { ...options, claims: [] });
  while (search.widths.length <= depth + 1 && search.advance(1));
  const { space, rows } = search;
  const depths = search.widths.flatMap((width, at) => Array(width).fill(at));
  const situations = new Map();
  rows.forEach(({ values, length }, n) => {
    const nodes = [...values.subarray(0, space.surroundings)].map((value) => {
      const {
        $ghost: _,
        $runtime,
        ...fields
      } = dropExact(space.stage.nodes.get(value).view.fields);
      return [fields, describeScript($runtime)];
    });
    const messages = [...values.subarray(space.messages, length)]
      .map((value) => JSON.stringify(space.stage.messages.get(value).view))
      .sort();
    const text = JSON.stringify([nodes, messages]).replace(/#\d+/g, '');
    if (depths[n] <= depth && !situations.has(text)) situations.set(text, depths[n]);
  });
  return { situations, states: rows.count };
}

describe.each(MODELS.map((body, index) => [index + 1, body]))('model %i', (_, body) => {
  const protocol = loadBody(`${body}; sim.atEnd('idle', () => sim.inFlight.length === 0);`);

  it('reaches the same situations at the same depths as a search with exact ids', () => {
    const merged = listSituations(protocol.model, {}, 11);
    const exact = listSituations(protocol.model, { depth: 1000 }, 11);
    expect(merged.situations).toEqual(exact.situations);
    expect(merged.states).toBeLessThan(exact.states);
  });

  it('agrees with the search that memoizes no step', () => {
    const { memoized, reference } = searchBothWays(protocol.model, { symmetry: true }, 150);
    expect(memoized).toEqual(reference);
  });
});

it('a late reply is not mistaken for the awaited one, with and without symmetry', () => {
  const protocol = loadBody(`
    const clients = sim.role('client', { count: 2, state: { bit: 0, wrong: false } });
    const server = sim.role('server');
    clients.repeat((me) => {
      me.state.bit = 1 - me.state.bit;
      const reply = me.call(server, 'echo', { bit: me.state.bit }, { reply: 'back', timeout: 9 });
      if (reply && reply.body.bit !== me.state.bit) me.state.wrong = true;
    });
    server.on('echo', (me, body) => me.reply('back', body));
    sim.explore({ maxTimeouts: 1 });
    sim.always('right', () => clients.states.every(({ wrong }) => !wrong));`);
  const reduced = protocol.search();
  const plain = protocol.search({ symmetry: false });
  expect([reduced.reach, reduced.isSymmetric, plain.reach]).toEqual(['all', true, 'all']);
  expect(reduced.findings).toEqual(plain.findings);
  expect(reduced.findings[1].outcome).toBe('holds');
  // One client has n states. Two have n² ordered pairs, and n(n + 1)/2 unordered ones.
  expect(2 * reduced.states).toBe(plain.states + Math.sqrt(plain.states));
});
