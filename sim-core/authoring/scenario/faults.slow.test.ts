/** Each declared fault takes effect, in seeded runs and in the search. */
import { describe, expect, it } from 'vitest';
import { getVerdict, listEvents, loadBody } from '../../testing/authoring/user-protocol.ts';
import type { TraceEvent } from '../../trace/event.ts';

function listFaults(body: string, seed = 1): string[] {
  const kinds = ['crash', 'restart', 'pause', 'resume', 'partition', 'heal'] as const;
  const describeEvent = ({ at, kind, node }: TraceEvent) => `${at / 1000} ${kind} ${node}`.trim();
  return listEvents(loadBody(body).run(seed), ...kinds).map(describeEvent);
}

describe('crashes and pauses', () => {
  const BOOTS = `
    const node = sim.role('node', { state: { boots: 0 }, durable: ['boots'] });
    node.onRestart((me) => { me.state.boots++; });
    sim.crash(node, { at: 10, for: 5 });
    sim.crash(node, { at: 50, for: 5 });
    sim.always('once', () => node.state.boots <= 1);
    sim.always('twice', () => node.state.boots <= 2);`;

  it('restarts a node after each of its crashes, and no more often', () => {
    const protocol = loadBody(BOOTS);
    expect(protocol.countViolations('once', 3)).toBe(3);
    expect(protocol.find('once').outcome).toBe('violated');
    expect(protocol.find('twice')).toEqual({ claim: 'twice', outcome: 'holds' });
  });

  it('makes a fault wait for the end of an earlier one on its node', () => {
    const faults = listFaults(`
      const a = sim.role('a');
      sim.crash(a, { at: 10, for: 20 });
      sim.pause(a, { at: 15, for: 5 });
      sim.crash(a, { at: 20, for: 1 });`);
    expect(faults).toEqual([
      ...['10 crash a', '30 restart a', '30.001 pause a', '35.001 resume a'],
      ...['35.002 crash a', '36.002 restart a'],
    ]);
  });

  it('extends the run to a late fault', () => {
    const faults = listFaults(`sim.crash(sim.role('a'), { at: 5000, for: 100 });`);
    expect(faults).toEqual(['5000 crash a', '5100 restart a']);
  });

  it('keeps a node down if the crash has no end', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { back: false } });
      a.onRestart((me) => { me.state.back = true; });
      sim.crash(a, { at: 1 });
      sim.always('gone', () => !a.state.back);
      sim.atEnd('up', () => a.nodes[0].isUp);`);
    expect(protocol.search().findings.map(({ outcome }) => outcome)).toEqual([
      ...['holds', 'holds', 'violated'],
    ]);
    expect(getVerdict(protocol.run(), 'up').sentence).toMatch(/a is down/);
  });

  it('picks `count` nodes in a run, and crashes no more in the search', () => {
    const protocol = loadBody(`
      const servers = sim.role('server', { count: 3 });
      sim.crash(servers, { at: 1, count: 2 });
      const down = () => servers.nodes.filter(({ isUp }) => !isUp).length;
      sim.always('one', () => down() <= 1);
      sim.always('two', () => down() <= 2);`);
    const picks = protocol.runSeeds(30, { record: true }).map((result) => {
      return listEvents(result, 'crash').reduce((names, { node }) => names + node, '');
    });
    expect([...new Set(picks)].sort()).toEqual(['S1S2', 'S1S3', 'S2S3']);
    expect(protocol.find('one').outcome).toBe('violated');
    expect(protocol.find('two').outcome).toBe('holds');
  });

  it('keeps only the durable fields', () => {
    const notes = loadBody(`
      const a = sim.role('a', { state: { kept: new Set(), lost: 0 }, durable: ['kept'] });
      a.onStart((me) => { me.state.kept.add(1); me.state.lost = 1; });
      a.onRestart((me) => console.log(me.state));
      sim.crash(a, { at: 5, for: 5 });`).listNotes();
    expect(notes).toEqual(['{kept: {1}, lost: 0}']);
  });
});

describe('a crash within a step', () => {
  const twoSends = (crash: string) => `
    const a = sim.role('a');
    const b = sim.role('b', { count: 2, state: { heard: false } });
    a.onStart((me) => me.send(b, 'news'));
    b.on('news', (me) => { me.state.heard = true; });
    sim.crash(a, ${crash});
    sim.atEnd('safe', () => b.states[0].heard === b.states[1].heard);`;

  const vote = (handler: string, crash: string, disk = '') => `
    const a = sim.role('a', { state: { voted: false }, durable: ['voted'] });
    const b = sim.role('b', { state: { heard: false } });
    b.onStart((me) => me.send(a, 'ask'));
    a.on('ask', (me) => { ${handler} });
    b.on('vote', (me) => { me.state.heard = true; });
    sim.crash(a, ${crash}); ${disk}
    sim.always('safe', () => a.state.voted || !b.state.heard);
    sim.atEnd('told', () => b.state.heard || !a.state.voted);`;

  const LATE_WRITE = `me.reply('vote'); me.state.voted = true; me.sync();`;
  const EARLY_WRITE = `me.reply('vote'); me.state.voted = true;`;
  const MID_STEP = '{ midStep: true, probability: 1, for: 50 }';
  const DISK = 'sim.disk({ syncLatency: 2 });';

  it.each([
    ['two sends', 'safe', twoSends('{ midStep: true, probability: 1 }')],
    ['two sends of a named type', 'safe', twoSends(`{ afterSending: 'news' }`)],
    ['a send and a later write', 'safe', vote(LATE_WRITE, MID_STEP)],
    ['a named send and a write', 'safe', vote(LATE_WRITE, `{ afterSending: 'vote', for: 50 }`)],
    ['a write and a send', 'told', vote(EARLY_WRITE, MID_STEP)],
    ['a slow write and a send', 'told', vote(EARLY_WRITE, MID_STEP, DISK)],
  ])('falls between %s', (_, claim, body) => {
    const protocol = loadBody(body);
    expect(protocol.countViolations(claim, 5)).toBe(5);
    const replayed = protocol.replayCounterexample(claim);
    expect(getVerdict(replayed, claim).outcome).toBe('violated');
    expect(replayed.notApplied).toEqual([]);
    expect(listEvents(replayed, 'crash')).toMatchObject([{ data: { crashPoint: 1 } }]);
  });

  it('is tried by the search for a crash that is declared with a time', () => {
    const protocol = loadBody(twoSends('{ at: 5 }'));
    expect(protocol.countViolations('safe', 5)).toBe(0);
    expect(protocol.find('safe').outcome).toBe('violated');
  });

  it.each(['', DISK])('cannot separate a message from the write that precedes it: %s', (disk) => {
    const protocol = loadBody(vote(EARLY_WRITE, MID_STEP, disk));
    expect(protocol.countViolations('safe', 5)).toBe(0);
    expect(protocol.find('safe').outcome).toBe('holds');
  });

  it('has the declared probability', () => {
    const violations = loadBody(twoSends('{ midStep: true }')).countViolations('safe', 400);
    expect(violations / 400).toBeCloseTo(0.2, 1);
  });
});

describe('partitions', () => {
  it('lets each of two overlapping partitions last for its own time', () => {
    const notes = loadBody(`
      const [a, b, c] = ['a', 'b', 'c'].map((name) => sim.role(name));
      a.run((me) => {
        for (const n of [1, 2, 3, 4, 5]) { me.send([b, c], 'ping', { n }); me.sleep(10); }
      });
      for (const role of [b, c]) role.on('ping', (me, { n }) => me.note(me.name + n));
      sim.network({ latency: 1 });
      sim.partition(b, { at: 5, for: 20 });
      sim.partition(c, { at: 15, for: 20 });`).listNotes();
    expect(notes).toEqual(['b1', 'c1', 'c2', 'b4', 'b5', 'c5']);
  });

  it('cuts only the links to the side that `from` names', () => {
    const notes = loadBody(`
      const nodes = sim.role('node', { names: ['a', 'b', 'c'] });
      nodes.onStart((me) => me.broadcast('ping'));
      nodes.on('ping', (me, _, { from }) => me.note(from + me.name));
      sim.partition('a', { at: 0, from: 'b' });`).listNotes();
    expect(notes.sort()).toEqual(['ac', 'bc', 'ca', 'cb']);
  });
});

describe('links', () => {
  const stream = (network: string) => `
    const a = sim.role('a');
    const b = sim.role('b', { count: 2, state: { got: [] } });
    a.onStart((me) => [1, 2].forEach((n) => me.send(b, 'item', { n })));
    b.on('item', (me, { n }) => { me.state.got.push(n); });
    ${network};
    const got = (index) => b.states[index].got.join('');
    sim.always('order', () => !got(0).includes('21'));
    sim.always('gap', () => !got(0).startsWith('2'));
    sim.always('once', () => !/1.*1|2.*2/.test(got(0)));
    sim.atEnd('first', () => got(0).length >= 2);
    sim.atEnd('second', () => got(1).length >= 2);`;

  it.each([
    ['', ['order', 'gap']],
    [`sim.network({ duplicationRate: 0.3 })`, ['order', 'gap', 'once']],
    [`sim.network({ link: 'fifo' })`, []],
    [`sim.network({ link: 'tcp' })`, []],
    [`sim.network({ link: 'fifo', lossRate: 0.3 })`, ['gap', 'first', 'second']],
    [`sim.network({ link: 'fifo' }); sim.network({ to: 'B2', lossRate: 0.3 })`, ['second']],
    [
      `sim.network({ lossRate: 0.3 }); sim.network({ to: 'B2', lossRate: 0 })`,
      ['order', 'gap', 'first'],
    ],
    [`sim.network({ link: 'tcp' }); sim.partition(a, { at: 0, for: 50 })`, []],
  ])('violate the same claims in runs and in the search: %s', (network, expected) => {
    const protocol = loadBody(stream(network));
    const verdicts = protocol.runSeeds(40).flatMap((result) => result.verdicts);
    const listViolated = (all: readonly { claim: string; outcome: string }[]) =>
      new Set(all.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim));
    expect(listViolated(verdicts)).toEqual(new Set(expected));
    expect(listViolated(protocol.search().findings)).toEqual(new Set(expected));
  });

  it('have their own latencies', () => {
    const network = `sim.network({ latency: 3 });
      sim.network({ from: a, to: 'B2', tailLatency: { probability: 1, latency: 70 } })`;
    const deliveries = listEvents(loadBody(stream(network)).run(), 'deliver');
    expect(deliveries.map(({ node, at }) => `${node} ${at / 1000}`)).toEqual([
      ...['B1 3', 'B1 3', 'B2 70', 'B2 70'],
    ]);
  });

  it('carry what a node sends over tcp as soon as it restarts', () => {
    const protocol = loadBody(`
      const a = sim.role('a', { state: { isBack: false } });
      const b = sim.role('b', { state: { knows: false } });
      a.onStart((me) => me.send(b, 'hello', { isBack: false }));
      a.onRestart((me) => { me.state.isBack = true; me.send(b, 'hello', me.state); });
      b.on('hello', (me, { isBack }) => { me.state.knows = isBack; });
      sim.network({ link: 'tcp' });
      sim.crash(a, { at: [1, 20], for: 5 });
      sim.atEnd('knows', () => b.state.knows === a.state.isBack);`);
    expect(protocol.countViolations('knows', 10)).toBe(0);
    expect(protocol.find('knows').outcome).toBe('holds');
  });

  it('do not wake a script when a tcp connection breaks', () => {
    const notes = loadBody(`
      const [a, b] = [sim.role('a'), sim.role('b')];
      a.run((me) => { me.send(b, 'hello'); me.sleep(100); me.note(me.now()); });
      b.on('hello', () => {});
      sim.network({ link: 'tcp' });
      sim.crash(b, { at: 20, for: 5 });`).listNotes();
    expect(notes).toEqual(['100']);
  });
});

describe('clocks', () => {
  const readClock = (fault: string) =>
    loadBody(`
      const a = sim.role('a');
      a.run((me) => { me.note(me.now()); me.sleep(100); me.note([me.now(), me.trueTime()]); });
      ${fault};`).listNotes();

  it.each([
    ['sim.skew(a, 30)', ['30', '130,100']],
    ['sim.skew(a, -30)', ['-30', '70,100']],
    ['sim.drift(a, 0.25)', ['0', '100,80']],
    ['sim.drift(a, -0.5); sim.skew(a, 7)', ['7', '107,200']],
    ['sim.pause(a, { at: 50, for: 200 })', ['0', '250,250']],
  ])('follow %s', (fault, expected) => {
    expect(readClock(fault)).toEqual(expected);
  });
});
