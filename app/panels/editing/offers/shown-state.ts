/**
 * The moment of an action on a node when the run has ended. A fault would have no effect there, so
 * it moves back to when the node entered the state in which the user sees it.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { getLaneValues } from '../../../model/trace-index/lane-values.ts';
import { getTraceIndex, type TraceIndex } from '../../../model/trace-index/trace-index.ts';

export interface EarlierMoment {
  readonly at: Micros;
  /** Names the moment: `just after it became leader in term 2`. */
  readonly words: string;
}

/** Returns null if the run has a future at this time. */
export function findEarlierMoment(run: OpenRun, lane: number, at: Micros): EarlierMoment | null {
  const { trace, spans, lesson } = run;
  const hasFuture = (time: Micros): boolean => trace.lastBefore(time) < trace.length - 1;
  if (hasFuture(at)) return null;
  const traceIndex = getTraceIndex(trace, spans);
  const roles = listRoleChanges(traceIndex, lane);
  const values = getLaneValues(traceIndex, lesson.picture ?? null)
    .stays.filter((one) => one.lane === lane && one.from > 0)
    .map(({ from }) => ({ at: from, words: 'just after its value changed' }));
  const start = Math.max(0, Math.ceil(getFigure(trace)?.window.from ?? 0));
  const moments = [
    { at: start, words: 'at the start of the story' },
    ...(roles.length > 0 ? roles : values),
    ...listOutageEnds(traceIndex, lane),
  ].filter((one) => hasFuture(one.at));
  return moments.sort((a, b) => a.at - b.at).at(-1) ?? null;
}

function listRoleChanges({ trace, states }: TraceIndex, lane: number): EarlierMoment[] {
  const { term: termName = 'term', roles } = trace.data.guide?.words ?? {};
  const own = states.filter((one) => one.lane === lane && one.strand === null && one.term !== null);
  return own
    .filter(({ term, stance }, i) => term !== own[i - 1]?.term || stance !== own[i - 1]?.stance)
    .map(({ from, term, stance }) => {
      const role = stance === 'leads' ? (roles?.leads ?? 'leader') : 'a candidate';
      const change = stance === 'follows' ? 'joined' : `became ${role} in`;
      return { at: from, words: `just after it ${change} ${termName} ${term}` };
    });
}

const OUTAGE_VERBS = { down: ['crashed', 'restarted'], paused: ['paused', 'resumed'] } as const;

function listOutageEnds({ trace, outages }: TraceIndex, lane: number): EarlierMoment[] {
  return outages
    .filter((one) => one.lane === lane)
    .flatMap(({ kind, events }) =>
      events
        .filter((event) => event >= 0)
        .map((event, i) => ({
          at: trace.at(event),
          words: `just after it ${OUTAGE_VERBS[kind][i]}`,
        })),
    );
}
