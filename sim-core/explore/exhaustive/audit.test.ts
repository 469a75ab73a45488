/** A search passes a claim only if it exercised the claim and the claim's memory hides nothing. */
import { describe, expect, it } from 'vitest';
import { holds, violated } from '../../checkers/claims/claim.ts';
import { firstBreach } from '../../checkers/claims/first-breach.ts';
import { defineMachine, fact, send } from '../../kernel/parts/machine.ts';
import { defineNode, definePart } from '../../kernel/parts/part.ts';
import { auditSearch } from './audit.ts';
import { mergeShards, toShardResult } from './shards.ts';
import { searchAll, searchStates } from './search.ts';

const machineSetup = defineMachine()();
const CLAIM_INFO = { name: 'in-order', kind: 'always', sentence: '', source: '' };

/** A sender sends 0, 1, 2 … as datagrams. The receiver emits two facts for each. */
function model(claim, count = 3) {
  const sends = Array.from({ length: count }, (_, n) =>
    send(() => ({ to: 'R/part', type: 'n', payload: { n } })),
  );
  const state = (name) => fact((_, { n }) => ({ fact: name, value: n }));
  const node = (name, config) => {
    const machine = machineSetup.createMachine({ context: {}, ...config });
    return defineNode(name, '', [definePart({ name: 'part', machine, timers: {}, durable: [] })]);
  };
  return {
    nodes: [
      node('R', { on: { n: { actions: [state('received'), state('applied')] } } }),
      node('S', { entry: sends }),
    ],
    network: { links: 'unordered', rules: [] },
    script: [],
    claims: [claim],
    disabled: [],
  };
}

/** Claims that numbers are applied in ascending order, which datagrams do not guarantee. */
function inOrder({ eventKinds = ['applied'], reads = 'applied', premise = reads } = {}) {
  return firstBreach(CLAIM_INFO, 'In order', () => {
    let last = -1;
    const see = ({ type, data }) => {
      if (type !== reads) return type === premise ? 'fine' : null;
      const isLate = data.value < last;
      last = data.value;
      return isLate ? violated('Out of order.', []) : 'fine';
    };
    return { eventKinds, state: () => last, see };
  });
}

const getFinding = (claim) => auditSearch(model(claim), searchAll(model(claim))).findings[0];

it('the search itself finds the violation of a correctly declared claim', () => {
  expect(getFinding(inOrder())).toEqual({
    claim: 'in-order',
    outcome: 'violated',
    steps: [expect.anything(), expect.anything()],
  });
});

describe('a claim is not exercised', () => {
  it.each([
    [
      'its eventKinds has a misspelt name',
      { eventKinds: ['aplied'] },
      'no event',
      'Did you mean “applied”?',
    ],
    [
      'its eventKinds names another fact',
      { eventKinds: ['received'] },
      'no premise',
      'Add “applied”',
    ],
    [
      'one of two names is misspelt',
      { eventKinds: ['received', 'applie'], premise: 'received' },
      'hidden events',
      'Did you mean “applied”?',
    ],
  ])('if %s', (_, mistake, vacuity, hint) => {
    expect(getFinding(inOrder(mistake))).toEqual({
      claim: 'in-order',
      outcome: 'holds',
      vacuity,
      hint: expect.stringContaining(hint),
    });
  });

  it('if its monitor reads a misspelt name', () => {
    expect(getFinding(inOrder({ reads: 'aplied' }))).toMatchObject({ vacuity: 'no premise' });
  });

  it('if it saw no event, even where its monitor reports a premise', () => {
    const monitor = () => ({ see() {}, verdict: () => holds('', 1) });
    const claim = { ...CLAIM_INFO, monitor, memory: { eventKinds: ['crash'] } };
    expect(getFinding(claim)).toMatchObject({ outcome: 'holds', vacuity: 'no event' });
  });

  it('if it has no memory, and no complete run meets its premise', () => {
    const claimWith = (premises) => ({
      ...CLAIM_INFO,
      monitor: () => ({ see() {}, verdict: () => holds('', premises) }),
    });
    expect(getFinding(claimWith(0)).vacuity).toBe('no premise');
    expect(getFinding(claimWith(1))).toEqual({ claim: 'in-order', outcome: 'holds', atRest: true });
  });
});

it('a walk finds the violation that an incomplete state() hides', () => {
  const forgetful = firstBreach(CLAIM_INFO, 'In order', () => {
    const applied = [];
    const see = ({ type, data }) => {
      if (type !== 'applied') return null;
      applied.push(data.value);
      return applied.join() === '2,1,0' ? violated('Reversed.', []) : 'fine';
    };
    return { eventKinds: ['applied'], state: () => applied.length, see };
  });
  expect(searchAll(model(forgetful)).findings[0].outcome).toBe('holds');
  expect(getFinding(forgetful)).toMatchObject({ outcome: 'violated', missedBySearch: true });
});

it('the second search finds a violation that an omitted fact hides, and walks miss', () => {
  // Only one order of the seven datagrams violates the claim, after four of them.
  const rare = firstBreach(CLAIM_INFO, 'In order', () => {
    const applied = [];
    const see = ({ type, data }) => {
      if (type !== 'applied') return type === 'received' ? 'fine' : null;
      applied.push(data.value);
      return applied.join() === '6,5,4,3' ? violated('Reversed.', []) : 'fine';
    };
    return { eventKinds: ['received'], state: () => applied, see };
  });
  const config = model(rare, 7);
  const [finding] = auditSearch(config, searchAll(config)).findings;
  expect(finding).toMatchObject({ outcome: 'violated', missedBySearch: true });
  expect(finding.steps).toHaveLength(4);
});

describe('an invalid model from untyped code is rejected', () => {
  const returnsFalse = firstBreach(CLAIM_INFO, '', () => ({
    eventKinds: ['applied'],
    see: () => false,
  }));
  it.each([
    [{ budgets: { crash: 1 } }, 'there is no budget "crash"'],
    [{ budgets: { mortal: ['Receiver'] } }, 'mortal names "Receiver"'],
    [{ symmetric: [['R', 'T']] }, 'symmetric names "T"'],
    [{ claims: [inOrder({ eventKinds: 'applied' })] }, 'must be a list of names'],
    [{ claims: [returnsFalse] }, "in-order should return 'fine'"],
  ])('for %j', (mistake, message) => {
    expect(() => searchAll({ ...model(inOrder()), ...mistake })).toThrow(message);
  });
});

it('a claim is exercised if any shard exercised it', () => {
  const config = model(inOrder());
  const searchToDepth = (depth) => {
    const search = searchStates(config, { depth });
    search.advance(Infinity);
    return toShardResult(search);
  };
  expect(mergeShards([searchToDepth(0)]).findings[0].vacuity).toBe('no event');
  expect(mergeShards([searchToDepth(0), searchToDepth(1)]).findings[0].vacuity).toBeUndefined();
});
