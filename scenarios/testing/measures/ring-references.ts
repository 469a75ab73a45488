/** A second computation of the measures of the ring's lessons. */
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  findAfter,
  findBefore,
  isDown,
  NOTHING,
  read,
  select,
  total,
  untilAll,
  type References,
  type Span,
  type Transcript,
} from './transcript.ts';

export const RING_REFERENCES: References = {
  'ring/resize': { 'stood-still': computeStoppedTime },
  'ring/jobs': { 'stood-still': computeStoppedTime },
  'ring/job-under-lock': { 'resize-waits': computeLockWait },
  'ring/member-dies': {
    'time-to-detect': computeDetectionTime,
    'false-suspicions': (run) =>
      listDrops(run).filter((drop) => !isDown(run, String(read(drop, 'data.value')), drop)).length,
  },
};

/** Takes the union of each member's stops, which overlap if it is told to stop again. */
function computeStoppedTime(run: Transcript): number | string {
  const spans = select(run, 'start').flatMap(({ node }) => {
    const [firstJob] = select(run, 'fact', { node, part: 'member', type: 'holds' });
    const own = run.events.filter((event) => event.node === node);
    const facts = own.filter(
      ({ kind, index }) => kind === 'fact' && index > (firstJob?.index ?? Infinity),
    );
    const stops = facts.filter(({ text }) => text.includes('stands still'));
    const ends = own.filter(({ kind, text }) => kind === 'crash' || text.includes('is at work'));
    return joinSpans(stops, ends);
  });
  return spans.length === 0 ? 'no working member stopped' : total(run, spans);
}

function joinSpans(starts: readonly TraceEvent[], ends: readonly TraceEvent[]): Span[] {
  const firsts = starts.filter((start, n) => {
    const earlier = starts[n - 1];
    return !earlier || findAfter(ends, earlier) !== findAfter(ends, start);
  });
  return firsts.map((start) => ({ from: start.at, until: findAfter(ends, start)?.at ?? null }));
}

function computeLockWait(run: Transcript): number | string {
  const facts = select(run, 'fact', { node: 'B', part: 'list' });
  const writer = facts.filter((fact) => read(fact, 'data.by') === 'member');
  if (writer.length === 0) return NOTHING;
  const ends = [
    ...writer.filter(({ type }) => type === 'holds'),
    ...select(run, 'crash', { node: 'B' }),
  ];
  const starts = writer.filter(({ type }) => type === 'wants');
  return total(
    run,
    joinSpans(
      starts,
      ends.toSorted((a, b) => a.index - b.index),
    ),
  );
}

function listDrops(run: Transcript): TraceEvent[] {
  return select(run, 'fact', { node: 'Master', type: 'noticed' });
}

function computeDetectionTime(run: Transcript): number | string {
  const crashes = select(run, 'crash', { node: 'A' });
  const drops = listDrops(run).filter((drop) => read(drop, 'data.value') === 'A');
  const detection = drops.find((drop) => isDown(run, 'A', drop));
  if (detection) return untilAll(run, findBefore(crashes, detection), [detection]);
  const last = crashes.at(-1);
  if (!last) return NOTHING;
  if (findAfter(select(run, 'restart', { node: 'A' }), last)) return 'A restarted first';
  return drops.length > 0 ? 'A was dropped before it crashed' : untilAll(run, last, [undefined]);
}
