/** Trimming of a figure that is too large for a recording. Messages and operations stay whole. */
import { formatNumber } from '../../sim-core/base/format.ts';
import type { Draft, DraftEvent } from '../../sim-core/formats/imports/draft.ts';
import { renumberEvent, renumberVerdict } from '../../sim-core/formats/imports/renumber.ts';

const MAX_EVENTS = 40_000;
const ENDS = new Set(['deliver', 'lose', 'duplicate', 'end']);
const FREQUENT = new Set([...ENDS, 'send', 'begin', 'note', 'timerFired']);

/** Keeps every fault, and the events around each event of the first verdict's witness. */
export function keepNearWitness(draft: Draft): Draft {
  const { events, verdicts } = draft;
  if (events.length <= MAX_EVENTS) return draft;
  const centres = verdicts[0]?.witness.length ? verdicts[0].witness : [0];
  const radius = Math.ceil(MAX_EVENTS / centres.length / 2);
  const isKept = Uint8Array.from(events, ({ kind }) => Number(!FREQUENT.has(kind)));
  for (const centre of centres) isKept.fill(1, Math.max(0, centre - radius), centre + radius);
  const notice = `The run has ${formatNumber(events.length)} events. Only those near the witness are shown.`;
  return keepEvents(draft, isKept, notice);
}

function keepEvents(draft: Draft, isKept: Uint8Array, notice: string): Draft {
  const { events, verdicts } = draft;
  const getStart = ({ kind, cause = -1 }: DraftEvent) => (ENDS.has(kind) ? cause : -1);
  for (const [index, event] of events.entries())
    if (isKept[index] && getStart(event) >= 0) isKept[getStart(event)] = 1;
  for (const [index, event] of events.entries()) if (isKept[getStart(event)]) isKept[index] = 1;
  let next = 0;
  const positions = Int32Array.from(isKept, (one) => (one ? next++ : -1));
  return {
    ...draft,
    summary: `${draft.summary} ${notice}`,
    events: events.filter((_, index) => isKept[index]).map((one) => renumberEvent(one, positions)),
    verdicts: verdicts.map((verdict) => renumberVerdict(verdict, positions)),
  };
}
