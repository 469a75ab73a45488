/** Engine comparison reports the run and the event at which two engines diverge. */
import { expect, it } from 'vitest';
import { run } from '../../sim-core/run/run.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import { SCENARIOS } from '../../scenarios/all.ts';
import { findDifferingSpecs, describeDivergence } from './agreement.ts';
import type { Engine } from './engine.ts';
import { listVariantRuns } from '../../scenarios/testing/stored/variant-runs.ts';

const scenario = SCENARIOS[0]!;
const specs = listVariantRuns([scenario])[0]!.specs.slice(0, 3);

/** @param alter alters each event */
function createEngine(name: string, alter: (event: TraceEvent) => TraceEvent): Engine {
  return {
    name,
    version: '1',
    fingerprints: async (requested) =>
      requested.map((spec) => {
        const { fingerprint, events } = run(scenario, spec);
        return { spec, fingerprint, events };
      }),
    events: async (spec) => listEvents(spec).map(alter),
    close: async () => {},
  };
}

function listEvents(spec: RunSpec): TraceEvent[] {
  const events: TraceEvent[] = [];
  run(scenario, spec, { recorder: { event: (event) => void events.push(event) } });
  return events;
}

const reference = createEngine('Node', (event) => event);

it('names the runs that differ', async () => {
  const here = await reference.fingerprints(specs);
  const there = here.map((row, index) => (index === 1 ? { ...row, fingerprint: 'other' } : row));
  expect(findDifferingSpecs(here, here)).toEqual([]);
  expect(findDifferingSpecs(here, there)).toEqual([specs[1]]);
  expect(findDifferingSpecs(here, here.slice(0, 2))).toEqual([specs[2]]);
});

it('names the first event that differs', async () => {
  const first = listEvents(specs[0]!).find(({ kind }) => kind === 'send')!;
  const late = createEngine('Other', (event) =>
    event.index === first.index ? { ...event, at: (event.at + 1) as TraceEvent['at'] } : event,
  );
  const sentence = await describeDivergence(specs[0]!, reference, late);
  expect(sentence).toContain(' runs differently in Other than in Node. In Node, at ');
  expect(sentence).toContain(`${first.node} sends ${first.type} 1 to ${first.peer}`);
});

it('reports a difference in the random draws alone', async () => {
  const sentence = await describeDivergence(
    specs[0]!,
    reference,
    createEngine('Other', (event) => event),
  );
  expect(sentence).toContain('The events are the same, but the random draws differ.');
});
