/** Round-trip property: a run that is written to a file and read back looks exactly the same. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { pickWith } from '../../../scripts/soak/pick.ts';
import { randomSpec } from '../../../scripts/soak/random-spec.ts';
import { builtOf, runBuilt } from '../../run/run.ts';
import type { Scenario } from '../../run/scenario.ts';
import type { RunSpec } from '../../run/spec.ts';
import { lightCone } from '../../trace/causality.ts';
import { spansOf } from '../../trace/spans.ts';
import { openTrace, type Trace } from '../../trace/trace.ts';
import { transcript } from '../../trace/transcript.ts';
import { recordingOfRun } from './from-run.ts';
import { readRecording } from './read.ts';
import type { Recording } from './recording.ts';
import { writeRecording } from './write.ts';

it.each(SCENARIOS.map((scenario) => [scenario.lesson.id, scenario] as const))(
  'a recording of %s survives a round trip unchanged',
  (_, scenario) => {
    const spec = fc.nat().map((seed) => randomSpec(scenario, pickWith(seed, 'recording')));
    fc.assert(
      fc.property(spec, fc.nat(), (one, event) => {
        const recording = recorded(scenario, one);
        const text = textOf(recording);
        const again = read(text);
        expect(seenOf(again, event)).toEqual(seenOf(recording, event));
        expect(textOf(again) === text).toBe(true);
      }),
      { numRuns: 3 },
    );
  },
);

/** Event limit. Without one, a client with no server retries a million times. */
const LONGEST = 6000;

function recorded(scenario: Scenario, spec: RunSpec): Recording {
  const built = builtOf(scenario, spec);
  const bounds = { events: LONGEST };
  const { trace, verdicts, measured } = runBuilt({ ...built, bounds }, spec, { record: true });
  const { links } = built.network;
  return recordingOfRun({
    lesson: scenario.lesson,
    spec,
    links,
    trace: trace!,
    verdicts,
    measured,
  });
}

function textOf(recording: Recording): string {
  const text = writeRecording(recording);
  expect(text).toMatchObject({ ok: true });
  return text.ok ? text.value : '';
}

function read(text: string): Recording {
  const found = readRecording(text);
  if (!found.ok) throw new Error(found.error);
  return found.value;
}

/**
 * Returns everything that a user can see. Events are joined into one string, which is faster to
 * compare than thousands of objects.
 */
function seenOf({ trace: data, ...others }: Recording, choice: number) {
  const trace = openTrace(data);
  const numbers = Array.from({ length: trace.length }, (_, index) => index);
  const event = choice % trace.length;
  return {
    ...others,
    nodes: data.nodes,
    ends: trace.ends,
    events: numbers.map((index) => JSON.stringify(trace.event(index))).join('\n'),
    // Includes the state changes of every step.
    transcript: transcript(trace, { all: true }),
    states: trace.nodes.map((_, lane) => statesOf(trace, lane).join('\n')),
    spans: JSON.stringify(spansOf(trace)),
    cone: lightCone(trace, event),
  };
}

/**
 * Returns a node's state at the end of each instant. A change that is reverted within one instant
 * does not appear in a recording.
 */
function statesOf(trace: Trace, lane: number): string[] {
  const found: string[] = [];
  let [left, last] = [-1, ''];
  for (let index = 0; index < trace.length; index++) {
    if (index + 1 < trace.length && trace.at(index + 1) === trace.at(index)) continue;
    const state = trace.stateAt(lane, index);
    if (state === null || state.step === left) continue;
    const text = JSON.stringify({ ...state, step: null });
    if (text !== last) found.push(`${trace.at(index)} ${text}`);
    [left, last] = [state.step, text];
  }
  return found;
}
