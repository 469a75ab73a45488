/** Default budgets grow in the searches of a user's protocol. */
import { describe, expect, it } from 'vitest';
import { getVerdict, loadBody, replayLink } from '../../testing/authoring/user-protocol.ts';

/** The cache stays stale if every copy is lost. */
const sent = (copies, more = '') => `
  const cache = sim.role('cache', { state: { isStale: true } });
  sim.role('db').onStart((me) => {
    for (let i = 0; i < ${copies}; i++) me.send(cache, 'm', { i });
  });
  cache.on('m', (me) => void (me.state.isStale = false));
  sim.network({ lossRate: 0.0001 });
  sim.atEnd('fresh', () => !cache.state.isStale); ${more}`;

const ticks = (claim, more = '') => `
  const node = sim.role('node', { state: { n: 0 } });
  node.onStart((me) => me.setTimer('tick', 900_000));
  node.onTimer('tick', (me) => { me.state.n++; me.setTimer('tick', 900_000); });
  sim.duration(100);
  sim.always('few', () => ${claim}); ${more}`;

/** Independent messages that multiply the states by two or more each. */
const noise = (count) => `
  const sink = sim.role('sink');
  sink.on('m', () => {});
  sim.role('source').onStart((me) => {
    for (let i = 0; i < ${count}; i++) me.send(sink, 'm', { i });
  });`;

function check(body, claim, states = 100_000) {
  const { rows } = loadBody(body).runJob('check', { seeds: 5, effort: 0, states, strict: true });
  return rows.find((row) => row.claim === claim);
}

const GROWTH = { states: 100_000, fixed: [] };
const explore = (body, more = {}) =>
  loadBody(body).runJob('explore', { options: {}, growth: GROWTH, ...more });
const find = ({ report }, claim) => report.findings.find((one) => one.claim === claim);

describe('a bug beyond the defaults', () => {
  const counted = `
    const store = sim.role('store', { state: { a: 0, b: 0 } });
    sim.role('client').onStart((me) => { me.send(store, 'a'); me.send(store, 'b'); });
    store.on('a', (me) => void me.state.a++);
    store.on('b', (me) => void me.state.b++);
    sim.network({ lossRate: 0.0001, duplicationRate: 0.0001 });`;

  it.each([
    ['two losses', sent(2), 'fresh', { losses: 2 }],
    ['three losses', sent(3), 'fresh', { losses: 3 }],
    ['two timeouts', ticks('node.state.n < 2'), 'few', { timeouts: { 'node/tick': 2 } }],
    [
      'a loss and two duplicates',
      `${counted} sim.atEnd('close', () => store.state.a - store.state.b < 3);`,
      'close',
      { duplicates: 2 },
    ],
  ])('is found, replayed and shrunk: %s', (_, body, claim, budgets) => {
    const row = check(body, claim);
    expect(row).toMatchObject({ ok: false, violated: 0, search: { outcome: 'violated', budgets } });
    expect(getVerdict(replayLink(row.example.link), claim).outcome).toBe('violated');
    const { report } = loadBody(body).runJob('shrink', {
      spec: { scenario: row.scenario },
      from: 'any',
      effort: 0,
    });
    expect(report).toMatchObject({ claim, isProven: true, steps: { length: row.search.steps } });
  });

  it('counts although its search does not finish, and the smaller proofs stay', () => {
    const body = `${counted} ${noise(3)} sim.always('few', () => store.state.a < 3);`;
    const { states } = explore(body, { growth: { ...GROWTH, states: 0 } }).report;
    const row = (claim) => check(body, claim, 5 * states);
    const budgets = { duplicates: 1 };
    expect(row('few').search).toMatchObject({ budgets, foundWithin: { duplicates: 2 } });
    expect(getVerdict(replayLink(row('few').example.link), 'few').outcome).toBe('violated');
    expect(row('no-errors')).toMatchObject({ ok: true, search: { isComplete: true, budgets } });
  });
});

describe('a larger search whose counterexample ignores the declared times', () => {
  const retry = (more = '') => `
    const client = sim.role('client', { state: { isDone: false } });
    const server = sim.role('server');
    server.on('put', (me) => me.reply('ok'));
    client.run((me) => {
      for (let i = 0; i < 3 && !me.state.isDone; i++)
        me.state.isDone = !!me.call(server, 'put', {}, { reply: 'ok', timeout: 50 });
    });
    sim.network({ lossRate: 0.0001 });
    sim.atEnd('done', () => client.state.isDone); ${more}`;

  it('gives way to a real violation with more losses', () => {
    const { search, example } = check(retry(), 'done');
    expect(search).toMatchObject({ outcome: 'violated', foundWithin: { losses: 3 } });
    expect(example.timing.isPossible).toBe(true);
    expect(getVerdict(replayLink(example.link), 'done').outcome).toBe('violated');
  });

  it('keeps it if a declared budget excludes the real one', () => {
    const { example } = check(retry('sim.explore({ maxLosses: 2 });'), 'done');
    expect(example.timing.isPossible).toBe(false);
  });
});

describe('the result', () => {
  it('is a strict proof within the largest budget', () => {
    expect(check(sent(4), 'fresh')).toMatchObject({
      ok: true,
      search: { budgets: { losses: 3 }, limit: expect.stringContaining('at most 3 times') },
    });
  });

  it('is a proof where the search sorts a set', () => {
    const body = sent(4)
      .replace('isStale: true', 'isStale: true, seen: new Set()')
      .replace('(me) => void (', '(me, { i }) => void (me.state.seen.add(i), ');
    expect(check(body, 'fresh')).toMatchObject({ ok: true, search: { budgets: { losses: 3 } } });
  });

  it('has no bound once the budget holds back no step', () => {
    const body = ticks('true').replace(/me.state.n\+\+;/, 'if (++me.state.n < 2)');
    const { search } = check(body, 'few');
    expect(search).toMatchObject({ outcome: 'holds', budgets: { timeouts: { 'node/tick': 2 } } });
    expect(search.limit).toBeUndefined();
  });

  it('is a proof at the default if no effort remains', () => {
    const { search, ok } = check(sent(2), 'fresh', 20);
    expect([ok, search.budgets.losses]).toEqual([true, 1]);
  });

  it('proves a client that retries with a backoff', () => {
    const body = `
      const client = sim.role('client', { state: { isDone: false, wait: 10 } });
      const server = sim.role('server');
      const ask = (me) => { me.send(server, 'ask'); me.setTimer('retry', (me.state.wait *= 2)); };
      client.onStart(ask);
      client.onTimer('retry', ask);
      client.on('ok', (me) => { me.state.isDone = true; me.cancelTimer('retry'); });
      server.on('ask', (me) => me.reply('ok'));
      sim.network({ lossRate: 0.01, duplicationRate: 0.01 });
      sim.atEnd('done', () => client.state.isDone);`;
    const budgets = { losses: 3, duplicates: 3, timeouts: { 'client/retry': 3 } };
    expect(check(body, 'done')).toMatchObject({ ok: true, search: { outcome: 'holds', budgets } });
  });

  it('is the same after a stop as it was on the screen', () => {
    const body = sent(4, noise(7));
    const first = explore(body, { growth: { ...GROWTH, states: 0 } });
    const stopped = explore(body, { until: first.expanded + 500 });
    expect(stopped).toEqual({ ...first, expanded: first.expanded + 500 });
  });
});

describe('a budget stays', () => {
  it.each([
    ['is declared', sent(2, 'sim.explore({ maxLosses: 1 });'), {}],
    ['is set by a flag', sent(2), { growth: { ...GROWTH, fixed: ['losses'] } }],
    ['belongs to a stored result', sent(2), { growth: undefined }],
    ['has a depth limit', sent(2), { options: { depth: 9 } }],
  ])('if it %s', (_, body, more) => {
    const request = JSON.parse(JSON.stringify({ options: {}, growth: GROWTH, ...more }));
    const result = loadBody(body).runJob('explore', request);
    expect(result.report.budgets.losses).toBe(1);
    expect(find(result, 'fresh').outcome).not.toBe('violated');
  });

  it('on the node that declares it, and for crashes', () => {
    const body = ticks(
      'true',
      'sim.explore({ maxTimeouts: { N1: 1 } }); sim.crash(node, { at: 5 });',
    );
    const { budgets } = explore(body.replace('{ state', '{ count: 2, state')).report;
    expect(budgets).toMatchObject({ crashes: 2, timeouts: { 'N1/node/tick': 1, 'node/tick': 3 } });
  });

  it('if no claim depends on it', () => {
    const body = sent(4).replace(/sim.atEnd.*/, `sim.always('fine', () => true);`);
    expect(explore(body).report.budgets.losses).toBe(1);
  });

  it('if the next search is not expected to finish', () => {
    const body = sent(2, noise(6));
    const alone = explore(body, { growth: { ...GROWTH, states: 0 } });
    const states = 4 * alone.report.states;
    expect(explore(body, { growth: { ...GROWTH, states } }).expanded).toBe(alone.expanded);
  });
});
