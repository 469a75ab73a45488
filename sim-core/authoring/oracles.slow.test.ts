/** Runs, steps, searches and traces of the same protocols must agree with each other. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical } from '../base/json.ts';
import { shrink } from '../explore/shrink/shrink.ts';
import { searchStates } from '../explore/exhaustive/search.ts';
import { mergeShards, toShardResult } from '../explore/exhaustive/shards.ts';
import { referenceStepper } from '../kernel/parts/stepper.ts';
import { extractSteps } from '../run/steps/extract-steps.ts';
import type { RunResult } from '../run/run.ts';
import { withSteps } from '../spec/steps.ts';
import { byDepth, chooseShare } from '../testing/depth.ts';
import {
  getRunTrace,
  getVerdict,
  listEvents,
  loadBody,
} from '../testing/authoring/user-protocol.ts';
import {
  loadSource,
  replayLink,
  toLink,
  toSource,
  unwrap,
} from '../testing/authoring/user-protocol.ts';
import { lightCone, relation } from '../trace/causality.ts';

/** A leader picks a value for two followers. The claim `outcome` fails with the final state. */
const toBody = (faults: string, names: string, outcomes: readonly string[] = []) => `
  const [first, ...others] = ${names};
  const leader = sim.role(first, { state: { acks: 0, tries: 0 }, durable: ['tries'] });
  const followers = sim.role('follower', { names: others, state: { value: 0 },
    durable: ['value'] });
  leader.run((me) => {
    if (me.state.tries++ > 0) return;
    me.mark('start');
    const value = me.choose([1, 2]);
    me.state.acks = me.callMany(followers, 'set', { value }, { reply: 'ack', timeout: 12 }).length;
    me.mark('end');
  });
  followers.on('set', (me, { value }) => {
    if (me.chance(0.2)) return;
    me.mark('set');
    me.reply('ack');
    me.state.value = value;
    me.sync();
  });
  ${faults};
  const values = () => followers.states.map(({ value }) => value);
  const outcome = () => [leader.state.acks, ...values()].join('');
  sim.always('stored', () => values().filter(Boolean).length >= leader.state.acks);
  sim.atEnd('agree', () => values()[0] === values()[1]);
  sim.everyStep('grows', followers, (before, after) => after.value > before.value);
  sim.forAllPairs('ordered', (a, b) =>
    a.label !== 'set' || b.label !== 'end' || sim.happensBefore(a, b));
  for (const one of ${JSON.stringify(outcomes)}) sim.atEnd('not ' + one, () => outcome() !== one);`;

/** Two followers each ask the leader for a number. It serves both at once, and calls each back. */
const toServedBody: typeof toBody = (faults, names, outcomes = []) => `
  const [first, ...others] = ${names};
  const leader = sim.role(first, { state: { acks: 0, isBusy: false }, durable: ['acks'] });
  const followers = sim.role('follower', { names: others, state: { value: 0 } });
  followers.onStart((me) => me.send(leader, 'add', { locks: me.chance(0.5) }));
  leader.serve('add', (me, { locks }, { from }) => {
    if (locks) me.waitUntil(() => !me.state.isBusy);
    me.state.isBusy = true;
    const value = me.state.acks + 1;
    const ack = me.call(from, 'set', { value }, { reply: 'ack', timeout: 12 });
    me.state.isBusy = false;
    if (ack) me.state.acks = value;
  });
  followers.on('set', (me, { value }) => {
    me.state.value = value;
    me.reply('ack');
  });
  ${faults};
  const values = () => followers.states.map(({ value }) => value);
  const outcome = () => [leader.state.acks, ...values()].join('');
  sim.always('distinct', () => !values()[0] || values()[0] !== values()[1]);
  sim.everyStep('grows', leader, (before, after) => after.acks >= before.acks);
  for (const one of ${JSON.stringify(outcomes)}) sim.atEnd('not ' + one, () => outcome() !== one);`;

/** Each follower's child machine picks a value and stores it, unless its parent gives up first. */
const toInvokingBody: typeof toBody = (faults, names, outcomes = []) => `
  const [first, ...others] = ${names};
  const leader = sim.role(first, { state: { acks: 0 } });
  leader.on('store', (me, body) => { me.state.acks++; me.reply('done', body); });
  const keep = x.assign({ value: ({ event }) => event.output.value });
  const child = x.createMachine({ initial: 'a', output: ({ context }) => context, states: {
    a: { invoke: { src: 'pick', onDone: { target: 'b', actions: keep }, onError: 'c' } },
    b: { invoke: { src: 'store', input: ({ context }) => context, onDone: 'c' } },
    c: { type: 'final' } } });
  const followers = sim.machine('follower', x.createMachine({ initial: 'a', states: { b: {},
    a: { invoke: { src: child, onDone: { target: 'b', actions: keep } },
      after: { 20: 'b' } } } }), {
    names: others, durable: true,
    actors: { store: leader, pick: { results: [{ value: 1 }, { value: 2 }], errors: ['no'] } } });
  ${faults};
  const values = () => followers.states.map(({ context }) => context.value ?? 0);
  const outcome = () => [leader.state.acks, ...values()].join('');
  sim.always('at most two', () => leader.state.acks <= 2);
  sim.atEnd('agree', () => values()[0] === values()[1]);
  for (const one of ${JSON.stringify(outcomes)}) sim.atEnd('not ' + one, () => outcome() !== one);`;

const NAMES = `['leader', 'F1', 'F2']`;
const CASES = [
  ['', NAMES],
  ['sim.network({ lossRate: 0.3 }); sim.explore({ maxLosses: 4 })', NAMES],
  [`sim.network({ to: 'F2', lossRate: 0.3, duplicationRate: 0.1 })`, NAMES],
  [`sim.network({ link: 'fifo' }); sim.crash(followers, { at: [0, 15], for: 3, count: 1 })`, NAMES],
  [`sim.network({ link: 'tcp' }); sim.crash(leader, { midStep: true, for: 3 })`, NAMES],
  [`sim.network({ link: 'tcp' }); sim.crash(followers, { at: [0, 9], for: 1, count: 1 })`, NAMES],
  [`sim.disk({ syncLatency: [1, 3] }); sim.crash([leader, 'F1'], { midStep: true })`, NAMES],
  [`sim.pause(followers, { at: [0, 5], for: 6 }); sim.crash(leader, { at: 9, for: 1 })`, NAMES],
  [
    `sim.crash(followers, { afterSending: 'ack', probability: 0.4 })`,
    `['start here', 'ack', 'set']`,
  ],
  [`sim.crash(followers, { at: [0, 9], count: 1 })`, `['główny', 'é', 'é 2']`],
];

const SERVED_CASES = [
  '',
  `sim.network({ to: 'leader', lossRate: 0.3 }); sim.explore({ maxLosses: 4 })`,
  `sim.network({ from: 'F2', duplicationRate: 0.02 })`,
  `sim.network({ link: 'fifo' }); sim.crash(leader, { at: [0, 25], for: 3 })`,
  `sim.disk({ syncLatency: [1, 3] }); sim.crash(leader, { midStep: true, for: 3 })`,
];

const INVOKING_CASES = [
  `sim.network({ to: 'leader', duplicationRate: 0.05 })`,
  `sim.disk({ syncLatency: [1, 3] }); sim.crash(followers, { at: [0, 20], for: 3, count: 1 })`,
];

function load(body: string) {
  return loadSource(`import * as x from 'xstate'; ${toSource(body)}`);
}

const OUTCOMES = [0, 1, 2].flatMap((acks) =>
  ['00', '01', '10', '11', '02', '20', '22', '12', '21'].map((values) => `${acks}${values}`),
);

function listOutcomes(all: readonly { claim: string; outcome: string }[]): string[] {
  return all.map(({ claim, outcome }) => `${claim} ${outcome}`);
}

function replayAsSteps(result: RunResult): RunResult {
  const steps = extractSteps(getRunTrace(result)).map(({ step }) => step);
  return replayLink(toLink(withSteps(result.spec, steps)));
}

describe.each([
  ...chooseShare('handlers', CASES).map(([faults, names]) => ['handlers', faults, names, toBody]),
  ...chooseShare('served requests', SERVED_CASES).map((faults) => [
    'served requests',
    faults,
    NAMES,
    toServedBody,
  ]),
  ...chooseShare('invocations', INVOKING_CASES).map((faults) => [
    'invocations',
    faults,
    NAMES,
    toInvokingBody,
  ]),
])('%s with “%s” and %s', (_, faults, names, createBody) => {
  const protocol = load(createBody(faults, names));

  it('the search finds every final state and violation that a seed finds', () => {
    const all = load(createBody(faults, names, OUTCOMES));
    const seeded = all
      .runSeeds(byDepth(200, 1000), { skipFingerprint: true })
      .flatMap(({ verdicts }) => verdicts);
    const violations = new Set(listOutcomes(seeded).filter((one) => one.endsWith('violated')));
    expect(violations.size).toBeGreaterThan(5);
    expect(violations).not.toContain('no-errors violated');
    const found = listOutcomes(all.search().findings);
    expect([...violations].filter((one) => !found.includes(one))).toEqual([]);
  });

  it('symmetry changes no verdict, and each counterexample replays from its link', () => {
    const { findings } = protocol.search();
    expect(listOutcomes(findings)).toEqual(
      listOutcomes(protocol.search({ symmetry: false }).findings),
    );
    for (const finding of findings.filter(({ outcome }) => outcome === 'violated')) {
      const replayed = protocol.replayCounterexample(finding.claim, finding);
      expect(getVerdict(replayed, finding.claim).outcome).toBe('violated');
    }
  });

  it('shards agree with one search', () => {
    const options = { depth: 40, symmetry: false };
    const parts = [1, 2].map((part) => {
      const search = searchStates(protocol.model, { ...options, shard: { part, of: 2 } });
      search.advance(Infinity);
      return toShardResult(search);
    });
    const merged = mergeShards(parts);
    const { states, findings } = protocol.search(options);
    expect(merged).toMatchObject({ states, findings });
  });

  it('each run repeats as steps, and with the reference stepper', () => {
    for (const result of protocol.runSeeds(20, { record: true })) {
      const replayed = replayAsSteps(result);
      expect(replayed.notApplied).toEqual([]);
      expect(listOutcomes(replayed.verdicts)).toEqual(listOutcomes(result.verdicts));
      const reference = protocol.run(result.spec.seed, { stepper: referenceStepper() });
      expect(reference.fingerprint).toBe(result.fingerprint);
    }
  });

  it('the order of marks is the causality of the trace', () => {
    for (const result of protocol.runSeeds(30, { record: true })) {
      const trace = getRunTrace(result);
      const marks = listEvents(result, 'fact').filter(({ type }) => type === 'marked');
      const resets = listEvents(result, 'linkDown');
      for (const later of marks) {
        const cone = lightCone(trace, later.index);
        for (const { index, node, data } of marks.filter((one) => one !== later)) {
          const isBefore = data.past[node] <= (later.data.past[node] ?? 0);
          const isInCone = relation(trace, cone, later.index, index) === 'past';
          // The trace also links a crash to the peer's broken connection, which no protocol sees.
          const hasReset = resets.some((one) => index < one.index && one.index < later.index);
          if (isBefore || !hasReset) expect(isBefore).toBe(isInCone);
        }
      }
    }
  });
});

it('symmetry reduces the states of nodes that behave alike', () => {
  const protocol = loadBody(toBody('', NAMES));
  expect(protocol.search().states).toBeLessThan(protocol.search({ symmetry: false }).states);
});

it('steps repeat what a node reads from a skewed clock when it starts', () => {
  const result = loadBody(`
    const a = sim.role('a', { count: 2 });
    a.run((me) => { me.note(me.now()); me.sleep(5); me.note([me.now(), me.random(0, 999)]); });
    sim.skew(a, [-50, 50]); sim.drift(a, [-0.1, 0.1]);`).run();
  const listNotes = (one: RunResult) => listEvents(one, 'note').map(({ data }) => data);
  expect(listNotes(replayAsSteps(result))).toEqual(listNotes(result));
});

it('shrinking keeps the choices and the crash point that matter', () => {
  const protocol = loadBody(toBody(`sim.crash(followers, { midStep: true })`, NAMES));
  const failing = protocol
    .runSeeds(30)
    .find((one) => getVerdict(one, 'stored').outcome !== 'holds');
  const { spec, steps } = unwrap(shrink(protocol.scenario, failing.spec, { claim: 'stored' }));
  expect(getVerdict(replayLink(toLink(spec)), 'stored').outcome).toBe('violated');
  expect(steps).toContainEqual(expect.objectContaining({ choices: ['no'], crashAt: 1 }));
  expect(steps.length).toBeLessThanOrEqual(5);
});

it('choices follow their weights', () => {
  const protocol = loadBody(`
    const a = sim.role('a', { state: { pick: '' } });
    a.onStart((me) => {
      me.state.pick = me.choose(['x', 'y', 'z', 'x'], { weights: [1, 6, 0, 1] });
    });
    for (const one of 'xz') sim.possible(one, () => a.state.pick === one);`);
  expect(Math.abs(protocol.countViolations('x', 2000) / 2000 - 0.25)).toBeLessThan(0.03);
  expect(protocol.countViolations('z', 200)).toBe(0);
  expect(protocol.find('z').outcome).toBe('holds');
});

it('each event has the line that caused it', () => {
  const protocol = loadBody(`
    const [a, b] = [sim.role('a'), sim.role('b')];
    a.run((me) => {
      me.send(b, 'ping');
      me.receive('pong');
    });
    b.on('ping', (me) => {
      me.reply('pong');
    });`);
  const lines = protocol.scenario.findSourceLines?.(protocol.spec) ?? [];
  const events = listEvents(protocol.run(), 'send', 'deliver');
  expect(events.map(({ index }) => lines[index])).toEqual([3, 6, 7, 4]);
});

it('a script behaves like a plain loop over its inbox', async () => {
  const type = fc.constantFrom('x', 'y', 'z');
  const waits = fc.array(fc.uniqueArray(type, { minLength: 1 }), { maxLength: 8 });
  const property = fc.property(fc.array(type, { maxLength: 8 }), waits, (sent, wanted) => {
    const notes = loadBody(`
      const a = sim.role('a', { mayWaitForever: true });
      a.onStart((me) => ${canonical(sent)}.forEach((type, n) => me.send(a, type, { n })));
      a.run((me) => {
        me.note(${canonical(wanted)}.map((types) =>
          me.receive(types, { timeout: 20 })?.body.n ?? -1));
        me.receive(['x', 'y', 'z'], { where: () => false });
      });
      sim.network({ link: 'fifo' });`).listNotes();
    const inbox: (string | null)[] = [...sent];
    const expected = wanted.map((types) => {
      const index = inbox.findIndex((one) => types.some((wish) => wish === one));
      if (index >= 0) inbox[index] = null;
      return index;
    });
    expect(notes).toEqual([expected.join()]);
  });
  await fc.assert(property);
});
