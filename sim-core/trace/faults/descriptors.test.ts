/** The descriptors must agree with the kernel, which does not read them. */
import { expect, it } from 'vitest';
import type { Fault } from '../../network/faults.ts';
import { sampleRun, SAMPLES, script } from '../../testing/fault-samples.ts';
import { FAULT_EVENTS, FAULTS, getDescriptor, getFaultDuration, readFault } from './descriptors.ts';

const { events } = sampleRun;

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
