/** The descriptors must agree with the kernel, which does not read them. */
import { expect, it } from 'vitest';
import type { Fault, FaultOfType } from '../../network/faults.ts';
import { gossips } from '../../testing/gossip.ts';
import { runTiny } from '../../testing/tiny.ts';
import { FAULT_EVENTS, FAULTS, getDescriptor, getFaultDuration, readFault } from './descriptors.ts';

/** In an order in which each fault applies. */
const SAMPLES: { readonly [Type in Fault['type']]: FaultOfType<Type> } = {
  reset: { type: 'reset', between: ['A', 'B'] },
  partition: { type: 'partition', wall: { type: 'isolate', node: 'A' } },
  heal: { type: 'heal' },
  clog: { type: 'clog', from: 'A' },
  unclog: { type: 'unclog', from: 'A' },
  swizzle: { type: 'swizzle', nodes: ['A'], over: 4 },
  weather: { type: 'weather', rules: [{ type: 'bandwidth', bytesPerSecond: 9000, to: 'B' }] },
  crash: { type: 'crash', node: 'A', unsynced: 'torn' },
  restart: { type: 'restart', node: 'A', disk: 'empty' },
  pause: { type: 'pause', node: 'A' },
  resume: { type: 'resume', node: 'A' },
  clockStep: { type: 'clockStep', node: 'A', by: 5 },
  clockDrift: { type: 'clockDrift', node: 'A', ppm: 5 },
  slowSync: { type: 'slowSync', node: 'A', range: { low: 1, high: 2 } },
  command: { type: 'command', node: 'A', name: 'say', args: ['a word'] },
  liveness: { type: 'liveness', core: ['A', 'B'] },
};

const script = Object.values(SAMPLES).map((fault, n) => ({ at: 1000 + 10 * n, fault }));
const commands = { say: { about: 'Says a word', args: [{ name: 'word' }] } };
const { events } = runTiny({
  nodes: gossips(['A', 'B'], 2).map((node) => {
    return { ...node, parts: node.parts.map((part) => ({ ...part, commands })) };
  }),
  network: { links: 'ordered', rules: [] },
  script,
});

it('every fault has a sample', () => {
  expect(Object.keys(SAMPLES).sort()).toEqual(Object.keys(FAULTS).sort());
});

it.each(script)('$fault.type is read back from the event that records it', ({ at, fault }) => {
  const { event } = getDescriptor(fault);
  const recorded = events.filter((one) => one.at === at && one.kind === event.kind);
  // A swizzle is recorded as the clogs that it consists of.
  expect(recorded.map(readFault)).toContainEqual(fault.type === 'swizzle' ? SAMPLES.clog : fault);
  expect(Object.values(FAULT_EVENTS)).toContain(event);
});

it.each(script)('$fault.type lists the nodes that it names', ({ fault }) => {
  const named = JSON.stringify(fault).match(/\b[AB]\b/g) ?? [];
  expect(getDescriptor(fault).listNodes(fault)).toEqual(named);
});

it.each(script)('$fault.type records its last event when its duration is over', ({ at, fault }) => {
  const own = events.filter((one) => one.at >= at && one.at < at + 10 && readFault(one));
  expect(own.at(-1)?.at).toBe(at + getFaultDuration(fault));
});

it('a lasting fault ends with its repair or its replacement', () => {
  const faults = Object.values(SAMPLES);
  const pairs = faults.flatMap((fault) =>
    faults.filter((later) => isEndedBy(fault, later)).map(({ type }) => `${fault.type}: ${type}`),
  );
  expect(pairs).toEqual([
    'partition: heal',
    'clog: unclog',
    'weather: weather',
    'crash: restart',
    'pause: crash',
    'pause: resume',
    'clockDrift: clockDrift',
    'slowSync: slowSync',
  ]);
});

it('a repair must be for the same node or links, or for all links', () => {
  expect(isEndedBy(SAMPLES.crash, { type: 'restart', node: 'B' })).toBe(false);
  expect(isEndedBy(SAMPLES.clog, { type: 'unclog', from: 'A', to: 'B' })).toBe(false);
  expect(isEndedBy(SAMPLES.clog, { type: 'unclog' })).toBe(true);
});

function isEndedBy(fault: Fault, later: Fault): boolean | undefined {
  return getDescriptor(fault).isEndedBy?.(fault, later);
}
