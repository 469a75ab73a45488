import { describe, expect, it } from 'vitest';
import { Swarm } from '../../../explore/swarm/swarm.ts';
import { NO_FAULTS } from '../../../lesson/budgets.ts';
import { loadBody } from '../../../testing/authoring/user-protocol.ts';

/** Two messages and one duplicate make at most three deliveries. */
const DUPLICATE = `
  const client = sim.role('client');
  const server = sim.role('server', { state: { count: 0 }, durable: ['count'] });
  client.onStart((me) => [1, 2].forEach((id) => me.send(server, 'add', { id })));
  client.on('done', () => {});
  server.on('add', (me) => { me.state.count++; me.reply('done'); });
  sim.crash(server, { at: [0, 20], for: 5 });
  sim.explore({ maxDuplicates: 1 });
  sim.always('within', () => server.state.count <= 3);
  sim.always('below', () => server.state.count < 3);`;

const TIMER = `
  const a = sim.role('a', { count: 2, state: { count: 0 }, durable: ['count'] });
  a.onStart((me) => me.setTimer('t', 5));
  a.onTimer('t', (me) => { me.state.count++; me.broadcast('m'); });
  a.on('m', () => {});
  sim.crash(a, { count: 1, at: [0, 20], for: 5 });
  sim.explore({ maxTimeouts: 1 });
  sim.always('within', () => a.states.every(({ count }) => count <= 1));
  sim.always('below', () => a.states.every(({ count }) => count < 1));`;

describe.each([
  ['a duplicate', DUPLICATE],
  ['a timer', TIMER],
])('a step with a crash inside it also pays for %s', (_, body) => {
  const protocol = loadBody(body);

  it.each([true, false])('in the search, with symmetry %s', (symmetry) => {
    expect(protocol.find('within', { symmetry }).outcome).toBe('holds');
    expect(protocol.find('below', { symmetry }).outcome).toBe('violated');
  });

  it('in a swarm', () => {
    const { model } = protocol;
    const budgets = { ...NO_FAULTS, ...model.budgets };
    const claims = ['within', 'below'];
    const options = { seed: 0, swarmSeed: 1, claims, budgets, mostBytes: 1e8, steps: 500 };
    const swarm = new Swarm(model, options);
    const found = [0, 1, 2, 3, 4, 5, 6, 7].flatMap((search) => swarm.search(search).violations);
    expect([...new Set(found.map(({ claim }) => claim))]).toEqual(['below']);
  });
});

it('a node that crashes while it restarts can restart again', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { starts: 0 }, durable: ['starts'] });
    a.onRestart((me) => { me.state.starts++; me.send(a, 'm'); });
    a.on('m', () => {});
    sim.crash(a, { at: 5, for: 1 }); sim.crash(a, { at: 9, for: 1 });
    sim.atEnd('up', () => a.nodes[0].isUp);
    sim.always('twice', () => a.state.starts <= 2);`);
  expect(protocol.search().findings.map(({ outcome }) => outcome)).not.toContain('violated');
});

it('a run does not end while a budget holds back a timer', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { count: 0 } });
    a.onStart((me) => me.setTimer('t', 5));
    a.onTimer('t', (me) => { if (++me.state.count < 2) me.setTimer('t', 5); });
    sim.explore({ maxTimeouts: 1 });
    sim.atEnd('twice', () => a.state.count === 2);`);
  expect(protocol.find('twice')).toMatchObject({ outcome: 'holds', canRecover: true });
  // A search with a depth limit does not go beyond the budgets.
  expect(protocol.find('twice', { depth: 99 })).toMatchObject({
    outcome: 'not judged',
    why: expect.stringContaining('only a timer’s budget stops the run'),
  });
});
