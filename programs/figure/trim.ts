/** Trimming of a figure. Messages and operations stay whole. */
import { countLarge, formatNumber } from '../../sim-core/base/text/format.ts';
import type { Draft, DraftEvent } from '../../sim-core/formats/imports/draft.ts';
import { renumberEvent, renumberVerdict } from '../../sim-core/formats/imports/renumber.ts';
import { isClient } from '../run/run-state.ts';

const MAX_EVENTS = 40_000;
const FEW_MESSAGES = 30;
/** A time or a message's id in a line of a log. */
const TIME = /\d[\d:./TZ -]{6,}|(?:\b|_)(?:id|reply_to)\W{1,4}\d+/gi;
const ENDS = new Set(['deliver', 'lose', 'duplicate', 'end']);
const FREQUENT = new Set([...ENDS, 'send', 'begin', 'note', 'timerFired']);

/** Of a large run, keeps every fault and the events around the first verdict's witness. */
export function keepNearWitness(draft: Draft, limit = MAX_EVENTS): Draft {
  const { events, verdicts } = draft;
  if (events.length <= limit) return draft;
  const centres = verdicts[0]?.witness.length ? verdicts[0].witness : [0];
  const radius = Math.ceil(limit / centres.length / 2);
  const isKept = Uint8Array.from(events, ({ kind }) => Number(!FREQUENT.has(kind)));
  for (const centre of centres) isKept.fill(1, Math.max(0, centre - radius), centre + radius);
  const notice = `Of ${formatNumber(events.length)} events, only those near the witness are shown.`;
  return keepEvents(draft, isKept, notice);
}

/** A witness that ends before the final requests does not need them, or the wait for them. */
export function omitFinalPhase(draft: Draft, firstFinal: number): Draft {
  const { events, verdicts } = draft;
  const last = Math.max(...(verdicts[0]?.witness ?? []));
  if (last < 0 || last >= firstFinal) return draft;
  const isKept = Uint8Array.from(events, (_, index) => Number(index <= last));
  const shown = { ...draft, verdicts: verdicts.slice(0, 1) };
  return keepEvents(shown, isKept, 'The run goes on after the failure.');
}

/**
 * Shrinking cannot remove periodic gossip. This omits each message and each line of a log that
 * repeats an earlier one since the latest fault or repair, unless it leads to something new.
 */
export function omitRepeats(draft: Draft): Draft {
  const { events, verdicts } = draft;
  const sends = events.filter(({ kind }) => kind === 'send').length;
  if (sends <= FEW_MESSAGES) return draft;
  const lost = new Set(events.flatMap(({ kind, cause }) => (kind === 'lose' ? [cause] : [])));
  const seen = new Set<string>();
  const isKept = Uint8Array.from(events, ({ kind, node = '', peer = '', type, data }, index) => {
    if (!FREQUENT.has(kind)) seen.clear();
    if (kind !== 'send' && kind !== 'note') return Number(!FREQUENT.has(kind) || kind === 'begin');
    const content = kind === 'note' ? String(data).replace(TIME, '') : data;
    const key = JSON.stringify([node, peer, type, content, lost.has(index)]);
    return Number(seen.size < seen.add(key).size || isClient(node) || isClient(peer));
  });
  for (const event of verdicts.flatMap(({ witness }) => witness)) isKept[event] = 1;
  for (let index = events.length - 1; index >= 0; index--) {
    const { cause = -1 } = events[index] ?? {};
    if (isKept[index] && cause >= 0) isKept[cause] = 1;
  }
  const omitted = events.filter(({ kind }, index) => kind === 'send' && !isKept[index]).length;
  if (omitted === 0) return draft;
  return keepEvents(draft, isKept, `The figure omits ${countLarge(omitted, 'repeated message')}.`);
}

function keepEvents(draft: Draft, isKept: Uint8Array, notice: string): Draft {
  const { events, verdicts } = draft;
  const getStart = ({ kind, cause = -1 }: DraftEvent) => (ENDS.has(kind) ? cause : -1);
  for (const [index, event] of events.entries())
    if (isKept[index] && getStart(event) >= 0) isKept[getStart(event)] = 1;
  // A step that stays keeps its log.
  for (const [index, { kind, cause = -1 }] of events.entries())
    if (isKept[cause] && (ENDS.has(kind) || kind === 'note')) isKept[index] = 1;
  let next = 0;
  const positions = Int32Array.from(isKept, (one) => (one ? next++ : -1));
  return {
    ...draft,
    summary: `${draft.summary} ${notice}`,
    events: events.filter((_, index) => isKept[index]).map((one) => renumberEvent(one, positions)),
    verdicts: verdicts.map((verdict) => renumberVerdict(verdict, positions)),
  };
}
