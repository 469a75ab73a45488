import { describe, expect, it } from 'vitest';
import { holds, violated } from '../../checkers/claims/claim.ts';
import { defineMachine, fact, send, update } from '../../kernel/parts/machine.ts';
import { defineNode, definePart } from '../../kernel/parts/part.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import { searchBothWays } from '../../testing/reference-search.ts';
import { searchAll } from '../exhaustive/search.ts';

/** Each sender sends two letters to C. It reports a broken connection and then sends one more. */
function letters(senders, more = {}) {
  const letter = (n) => send(() => ({ to: 'C/counter', type: 'letter', payload: { n } }));
  const report = fact(() => ({ fact: 'believes', about: 'down', value: true }));
  const sender = defineMachine()().createMachine({
    context: {},
    entry: [letter(0), letter(1)],
    on: { 'link.down': { actions: [report, letter(2)] } },
  });
  const counter = defineMachine()().createMachine({
    context: { count: 0 },
    on: { letter: { actions: update(({ count }) => ({ count: count + 1 })) } },
  });
  const node = (name, part, machine) =>
    defineNode(name, '', [definePart({ name: part, machine, timers: {}, durable: [] })]);
  return {
    nodes: [node('C', 'counter', counter), ...senders.map((name) => node(name, 'sender', sender))],
    network: { links: 'ordered', rules: [] },
    script: [],
    claims: [],
    disabled: [],
    ...more,
  };
}

/** A claim that fewer than `limit` events of these kinds occur. It remembers their order. */
function fewerThan(limit, eventKinds) {
  const monitor = () => {
    let seen = 0;
    return {
      see: ({ kind, type }) =>
        void (seen += eventKinds.includes(kind) || eventKinds.includes(type) ? 1 : 0),
      verdict: () => (seen < limit ? holds('', 1) : violated('', [])),
    };
  };
  return { name: 'few', kind: 'always', sentence: '', source: '', monitor, memory: { eventKinds } };
}

const DATAGRAMS = { network: { links: 'unordered', rules: [] } };

function replay(config, steps) {
  const spec = { scenario: '', variant: '', parameters: {}, seed: 0, interventions: [] };
  const { verdicts, notApplied } = runCluster(config, withSteps(spec, steps), {});
  return { outcome: verdicts[0].outcome, notApplied };
}

describe('split steps give the states of the reference search', () => {
  const capacity = { type: 'capacity', messages: 1, whenFull: 'block sender' };
  const reset = { type: 'reset', between: ['A', 'C'] };

  it.each([
    ['a crash', { crashes: 1 }, { claims: [fewerThan(9, ['believes', 'linkDown'])] }],
    ['observed losses', { crashes: 1, losses: 1 }, { claims: [fewerThan(9, ['lose'])] }],
    ['a partition', { partitions: 1 }, {}],
    ['a partition of datagrams', { partitions: 1 }, DATAGRAMS],
    ['a scripted reset', {}, { script: [{ at: 0, fault: reset }] }],
    ['a trigger on a loss', { crashes: 1 }, { script: [{ when: { kind: 'lose' }, fault: reset }] }],
    ['full links', { losses: 1 }, { network: { links: 'ordered', rules: [capacity] } }],
  ])('with %s', (_, budgets, more) => {
    const { memoized, reference } = searchBothWays(letters(['A', 'B'], more), { budgets }, 150);
    expect(memoized.report.states).toBeGreaterThan(20);
    expect(memoized).toEqual(reference);
  });
});

describe('a budget of partitions', () => {
  it('loses any number of datagrams across the cut', () => {
    const config = letters(['A', 'B'], { ...DATAGRAMS, claims: [fewerThan(4, ['lose'])] });
    expect(searchAll(config, { budgets: { losses: 3 } }).findings[0].outcome).toBe('holds');
    const [{ steps }] = searchAll(config, { budgets: { partitions: 1 } }).findings;
    expect(steps).toHaveLength(5);
    expect(steps[0].fault.wall).toEqual({ type: 'groups', groups: [['A', 'B'], ['C']] });
    expect(replay(config, steps)).toEqual({ outcome: 'violated', notApplied: [] });
  });

  it('lets a stalled connection time out', () => {
    const config = letters(['A'], { claims: [fewerThan(1, ['believes'])] });
    expect(searchAll(config).findings[0].outcome).toBe('holds');
    const [{ steps }] = searchAll(config, { budgets: { partitions: 1 } }).findings;
    expect(steps.map((step) => step.fault?.type)).toEqual(['partition', undefined, 'reset']);
    expect(replay(config, steps)).toEqual({ outcome: 'violated', notApplied: [] });
  });

  it('allows that many partitions, and each can heal', () => {
    const outcome = (limit, kind) => {
      const config = letters(['A'], { claims: [fewerThan(limit, [kind])] });
      return searchAll(config, { budgets: { partitions: 2 } }).findings[0].outcome;
    };
    expect([outcome(2, 'heal'), outcome(3, 'partition')]).toEqual(['violated', 'holds']);
  });

  it('does not heal a scripted partition', () => {
    const script = [{ at: 0, fault: { type: 'partition', wall: { type: 'isolate', node: 'A' } } }];
    const config = letters(['A'], { script, claims: [fewerThan(2, ['heal'])] });
    expect(searchAll(config, { budgets: { partitions: 1 } }).findings[0].outcome).toBe('holds');
  });

  it('keeps the symmetry of nodes', () => {
    const config = letters(['A', 'B'], { ...DATAGRAMS, symmetric: [['A', 'B']] });
    const search = (symmetry) => searchAll(config, { symmetry, budgets: { partitions: 1 } });
    expect(search(true)).toMatchObject({ isSymmetric: true });
    expect(search(true).states).toBeLessThan(search(false).states);
  });
});
