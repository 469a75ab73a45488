/** Distributed traces for tests, and the fixtures of their marks. */
import { assert } from '../../../sim-core/base/assert.ts';
import { buildRecording } from '../../../sim-core/formats/imports/build-recording.ts';
import { ALL_PARTS } from '../../../sim-core/formats/imports/source.ts';
import { readSpans } from '../../../sim-core/formats/imports/spans/read.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { defaultArrangement, type Arrangement } from '../../model/run/arrangement.ts';
import type { Fixture } from './fixtures.ts';

const ORIGIN = 1_000_000;

const OVERLAPPING = buildSpans([...createChain(8), 'bad - web SERVER 9 2 failed']);

export const spanFixtures: readonly Fixture[] = [
  {
    name: 'spans-nested',
    trace: buildSpans([
      'checkout - web SERVER 0 40 event',
      'charge checkout web CLIENT 4 30',
      'authorise charge pay SERVER 2 26 failed',
    ]),
  },
  { name: 'spans-folded', trace: buildSpans(['get - web SERVER 0 9', ...createSiblings(60)]) },
  { name: 'spans-dense', trace: OVERLAPPING, arrangement: collapseLanes(OVERLAPPING) },
];

/** Returns internal spans `s0`, `s1`, … in one service. Each is the child of the one before. */
export function createChain(length: number): string[] {
  return Array.from({ length }, (_, n) => `s${n} s${n - 1} web - ${n} ${2 * (length - n)}`);
}

/** Each span is "name parent service kind start duration", in ms, and then `failed` or `event`. */
export function buildSpans(lines: readonly string[]): Trace {
  const spans = lines.map((line) => {
    const [id, parentId, serviceName, kind, start, duration, flag] = line.split(' ');
    const timestamp = ORIGIN + 1000 * Number(start);
    return {
      traceId: '1',
      id,
      name: id,
      parentId,
      kind,
      localEndpoint: { serviceName },
      timestamp,
      duration: 1000 * Number(duration),
      tags: flag === 'failed' ? { error: 'refused' } : {},
      annotations: flag === 'event' ? [{ timestamp: timestamp + 2000, value: 'retry' }] : [],
    };
  });
  const source = readSpans([{ name: '', text: JSON.stringify(spans), format: 'zipkin' }], () => {});
  const converted = source.ok ? source.value.convert({ part: ALL_PARTS }, () => {}) : source;
  const built = converted.ok ? buildRecording(converted.value.draft, '', ORIGIN) : converted;
  assert(built.ok, 'the spans of a test are valid');
  return openTrace(built.value.trace);
}

/** Returns concurrent internal children of the span `get`. */
function createSiblings(length: number): string[] {
  return Array.from({ length }, (_, n) => `s${n} get web - 1 7`);
}

function collapseLanes(trace: Trace): Arrangement {
  const arrangement = defaultArrangement(trace);
  return { ...arrangement, lanes: arrangement.lanes.map((lane) => ({ ...lane, folded: true })) };
}
