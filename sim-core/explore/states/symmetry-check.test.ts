/** A `symmetric` declaration is verified, and a wrong one does not change the result. */
import { expect, test } from 'vitest';
import { holds, violated } from '../../checkers/claims/claim.ts';
import { defineMachine, fact, reply, send, update, when } from '../../kernel/parts/machine.ts';
import { defineNode, definePart } from '../../kernel/parts/part.ts';
import { searchAll } from '../exhaustive/search.ts';

const NAMES = ['S1', 'S2', 'S3'];
const machineSetup = defineMachine()('ask');

/** Three senders ask a server for a lock, and the first to arrive gets it. */
function locking({ grants = (_c, _from) => true, sender = (_name) => ({}), ...more } = {}) {
  const isGranted = (context, { from }) => context.owner === null && grants(context, from);
  const server = machineSetup.createMachine({
    context: { owner: null, ...more.server },
    on: {
      ask: [
        {
          guard: when(isGranted),
          actions: [update((_, { from }) => ({ owner: from })), reply(() => ({ type: 'yes' }))],
        },
        { actions: reply((context, { from }) => ({ type: more.answer?.(context, from) ?? 'no' })) },
      ],
      'link.down': { actions: update((context, { peer }) => more.onDown?.(context, peer) ?? {}) },
    },
  });
  const senders = NAMES.map((name) => {
    const { context = {}, value = 1 } = sender(name);
    const machine = machineSetup.createMachine({
      context,
      initial: 'idle',
      states: {
        idle: { after: { ask: 'asked' } },
        asked: { entry: send(() => ({ to: 'C/p', type: 'ask' })), on: { yes: 'owner' } },
        owner: { entry: fact(() => ({ fact: 'believes', about: 'lock', value })) },
      },
    });
    return node(name, machine);
  });
  return {
    nodes: [node('C', server), ...senders],
    network: { links: 'unordered', rules: [] },
    script: [],
    claims: [claim((owners) => Object.keys(owners).length > 1)],
    disabled: [],
    symmetric: [NAMES],
    ...more.config,
  };
}

function node(name, machine) {
  const timers = { ask: { low: 1, high: 1 } };
  return defineNode(name, '', [definePart({ name: 'p', machine, timers, durable: [] })]);
}

function claim(isWrong, memory = { eventKinds: ['believes'] }) {
  const monitor = () => {
    const owners = {};
    return {
      see: ({ type, node, data }) => void (type === 'believes' && (owners[node] = data.value)),
      state: () => owners,
      verdict: () => (isWrong(owners) ? violated('', []) : holds('', 1)),
    };
  };
  return { name: 'safe', kind: 'always', sentence: '', source: '', monitor, memory };
}

const ORDERED = { network: { links: 'ordered', rules: [] } };
const CRASH = { ...ORDERED, budgets: { crashes: 1, timeouts: { '*': 1 } } };
const AT_THE_END = { eventKinds: ['believes'], isAboutTheEnd: true };
const crash = (name) => ({ type: 'crash', node: name });

test.each([
  ['datagrams', { budgets: { losses: 1, duplicates: 1 } }],
  ['connections that break', CRASH],
  ['a script that names a third party', { script: [{ at: 0, fault: crash('C') }] }],
  ['a claim about the end', { claims: [claim((owners) => owners.C, AT_THE_END)] }],
])('symmetry is used with %s', (_, config) => {
  const report = searchAll(locking({ config }), { symmetry: true, depth: 5 });
  expect(report.asymmetry).toBeUndefined();
  expect(report.isSymmetric).toBe(true);
});

test.each([
  [
    'a guard that prefers one node',
    { grants: (_, from) => from !== 'S3' },
    'the result of the delivery of ask from S',
  ],
  [
    // The search itself never lets S3 ask first, and swapping S1 and S2 does not produce such a
    // state either.
    'a rule for one pair of nodes',
    { answer: ({ owner }, from) => (owner === 'S3' && from === 'S2' ? 'yes' : 'no') },
    'differs from that of the delivery of ask from S2/p to C/p',
  ],
  [
    'a tie-break by name',
    { answer: ({ owner }, from) => (from < owner ? 'yes' : 'no') },
    'the result of the delivery of ask',
  ],
  [
    'a different initial state',
    { sender: (name) => ({ context: { isBig: name === 'S3' } }) },
    'S2 and S3 are declared symmetric, but the initial states of S2 and S3 differ.',
  ],
  ['a third party that knows one node', { server: { friend: 'S2' } }, 'initial state of C'],
  [
    'a fact that only a claim sees',
    { sender: (name) => ({ value: name === 'S3' ? 2 : 1 }) },
    'the claims treat the delivery of yes from C/p to S',
  ],
  ['a claim that names a node', { config: { claims: [claim(({ S3 }) => S3)] } }, 'the claims'],
  [
    'a claim about the end that names a node',
    { config: { claims: [claim(({ S3 }) => S3, AT_THE_END)] } },
    'the claim safe gives them different verdicts',
  ],
  [
    'a claim without a memory',
    { config: { claims: [{ ...claim(({ S3 }) => S3), memory: undefined }], disabled: ['>:no'] } },
    'the claim safe declares no memory',
  ],
  [
    'a fault that names a node',
    { config: { script: [{ at: 0, fault: crash('S3') }] } },
    'the script or the network',
  ],
  ['a disabled link', { config: { disabled: ['C>S3'] } }, 'the delivery of ask'],
  [
    'a disabled ordered link',
    { config: { ...ORDERED, disabled: ['C>S3'] } },
    'has no renamed counterpart',
  ],
  [
    'a state constraint on one node',
    { config: { stateConstraint: ({ kind, node }) => kind === 'fact' && node === 'S3' } },
    'the result of the delivery of yes',
  ],
  [
    'a step that is not memoized',
    {
      config: { ...CRASH, disabled: ['>:no'] },
      onDown: (_, peer) => (peer === 'S3' ? { owner: null } : {}),
    },
    'the result of the fault',
  ],
])('symmetry is discarded for %s', (_, options, message) => {
  const config = locking(options);
  const depth = config.budgets ? 4 : undefined;
  const { asymmetry, bytes: _bytes, ...report } = searchAll(config, { symmetry: true, depth });
  expect(asymmetry).toContain(message);
  const { reach, states, steps, widths, findings } = searchAll(config, { depth });
  expect(report).toMatchObject({ isSymmetric: false, reach, states, steps, widths, findings });
});
