/** The margin of an episode's latest race. A verdict would only have the run's first one. */
import type { Race } from '../../../../sim-core/run/live/captions/caption.ts';
import { line } from '../../../model/canvas/geometry.ts';
import { findRace, type RaceMargin } from '../../../model/figure/race-margin.ts';
import { commitsUpTo } from '../../../model/trace-index/store-facts.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { MarginMark } from '../../../timeline/marks/lane/margin.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';
import type { LiveStep } from './steps.ts';

export function findLiveRace(
  traceIndex: TraceIndex,
  steps: readonly LiveStep[],
): RaceMargin | undefined {
  const { trace } = traceIndex;
  for (const { caption, event } of steps.toReversed()) {
    const { race, tone, claim = '' } = caption;
    const found = race
      ? findArrivals(traceIndex, race)
      : tone === 'observed' && findLateRead(traceIndex, event);
    // Two calls may overlap without their order mattering. The first then has no step.
    const isTold = (arrival: number): boolean =>
      steps.some((step) => trace.at(step.event) === trace.at(arrival));
    if (found && (!race || isTold(found.first))) return { ...found, claim, tone: tone ?? 'holds' };
  }
  return undefined;
}

const BRACKET_HEIGHT = 6;

/** The bracket has no text, because the step at the second arrival gives the margin. */
export function layOutBracket(
  { plot, placer }: Drawing,
  { first, second, tone }: RaceMargin,
): MarginMark | null {
  const row = plot.rowOf(second);
  if (!row) return null;
  const left = plot.xOf(first);
  const right = plot.xOf(second);
  const top = row.ceiling - BRACKET_HEIGHT;
  placer.block({ left, right, top, bottom: row.ceiling });
  const path = [...line(left, row.ceiling, left, top), ...line(right, top, right, row.ceiling)];
  return { path, tone, label: { text: '', x: right, y: top, align: 'left' } };
}

/** Returns null if a request arrived more than once, because any arrival may have decided. */
function findArrivals({ trace, spans, replies }: TraceIndex, race: Race) {
  const [first = -1, second = -1] = [race.first, race.second].map((request) => {
    const tries = spans.messages.filter(({ sent, fate }, number) => {
      return fate === 'delivered' && replies[number] === 0 && trace.event(sent).request === request;
    });
    return tries.length === 1 ? tries[0]?.until : undefined;
  });
  const isRace = first >= 0 && first < second && trace.lane(first) === trace.lane(second);
  return isRace ? ({ first, second, kind: 'later' } as const) : null;
}

/** Finds the margin by which the reply behind an event missed the first value of its key. */
function findLateRead(traceIndex: TraceIndex, event: number) {
  const commits = commitsUpTo(traceIndex.trace, event).map((commit) => commit.event);
  const race = findRace(traceIndex, [...commits, event]);
  return race?.kind === 'too late' ? race : null;
}
