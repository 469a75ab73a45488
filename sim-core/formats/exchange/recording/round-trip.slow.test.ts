/** Round-trip property: a run that is written to a file and read back looks exactly the same. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { withCachedBuilds } from '../../../../scenarios/testing/cached-builds.ts';
import { createPicker } from '../../../../scenarios/testing/random/pick.ts';
import { randomSpec } from '../../../../scenarios/testing/random/random-spec.ts';
import { buildCluster, runCluster } from '../../../run/run.ts';
import type { Scenario } from '../../../lesson/scenario.ts';
import type { RunSpec } from '../../../spec/spec.ts';
import { chooseLessons } from '../../../testing/depth.ts';
import { lightCone } from '../../../trace/causality.ts';
import { computeSpans } from '../../../trace/spans.ts';
import { openTrace, type Trace } from '../../../trace/trace.ts';
import { transcript } from '../../../trace/words/transcript.ts';
import { toRecording } from './from-run.ts';
import { readRecording } from './read.ts';
import type { Recording } from './recording.ts';
import { writeRecording } from './write.ts';

const DEEP = chooseLessons(SCENARIOS, ({ lesson }) => lesson.id);

it.each(DEEP.map((scenario) => [scenario.lesson.id, scenario] as const))(
  'a recording of %s survives a round trip unchanged',
  async (_, original) => {
    const scenario = withCachedBuilds(original);
    const spec = fc.nat().map((seed) => randomSpec(scenario, createPicker(seed, 'recording')));
    await fc.assert(
      fc.property(spec, fc.nat(), (one, event) => {
        const recording = recordRun(scenario, one);
        const text = write(recording);
        const again = read(text);
        // A classic is a user's protocol, whose objects keep their order. The reader sorts keys.
        const sort = scenario.lesson.id.startsWith('classics/') ? sortKeys : (same) => same;
        expect(snapshot(again, event, sort)).toEqual(snapshot(recording, event, sort));
        expect(sort(write(again)) === sort(text)).toBe(true);
      }),
      { numRuns: 3 },
    );
  },
);

/** Event limit. Without one, a client with no server retries a million times. */
const MAX_RUN_EVENTS = 6000;

function recordRun(scenario: Scenario, spec: RunSpec): Recording {
  // A recording has no display names.
  const { guide: _, ...cluster } = buildCluster(scenario, spec);
  const bounds = { events: MAX_RUN_EVENTS };
  const { trace, verdicts, measured } = runCluster({ ...cluster, bounds }, spec, { record: true });
  const { links } = cluster.network;
  return toRecording({
    lesson: scenario.lesson,
    spec,
    links,
    trace: trace!,
    verdicts,
    measured,
  });
}

/** Sorts the `key:value` pairs of each line. */
function sortKeys(text: string): string {
  const sortLine = (line: string) => line.split(/[{},]/).toSorted().join();
  return text.split('\n').map(sortLine).join('\n');
}

function write(recording: Recording): string {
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
function snapshot({ trace: data, ...others }: Recording, choice: number, sort) {
  const trace = openTrace(data);
  const numbers = Array.from({ length: trace.length }, (_, index) => index);
  const event = choice % trace.length;
  return {
    ...others,
    nodes: data.nodes,
    ends: trace.ends,
    events: sort(numbers.map((index) => JSON.stringify(trace.event(index))).join('\n')),
    // Includes the state changes of every step.
    transcript: sort(transcript(trace, { all: true })),
    states: trace.nodes.map((_, lane) => sort(listStates(trace, lane).join('\n'))),
    spans: JSON.stringify(computeSpans(trace)),
    cone: lightCone(trace, event),
  };
}

/**
 * Returns a node's state at the end of each instant. A change that is reverted within one instant
 * does not appear in a recording.
 */
function listStates(trace: Trace, lane: number): string[] {
  const found: string[] = [];
  let lastStep = -1;
  let last = '';
  for (let index = 0; index < trace.length; index++) {
    if (index + 1 < trace.length && trace.at(index + 1) === trace.at(index)) continue;
    const state = trace.stateAt(lane, index);
    if (state === null || state.step === lastStep) continue;
    const text = JSON.stringify({ ...state, step: null });
    if (text !== last) found.push(`${trace.at(index)} ${text}`);
    lastStep = state.step;
    last = text;
  }
  return found;
}
