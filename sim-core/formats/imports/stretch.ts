/**
 * Selection of a stretch of time from a draft that is too long or too large to show whole. An
 * operation or a message that overlaps the stretch is kept whole, so no duration changes. The
 * verdicts still cover the whole file.
 */
import { countLarge, formatNumber } from '../../base/text/format.ts';
import { ok, err, type Result } from '../../base/result.ts';
import { formatTime, seconds } from '../../base/time.ts';
import { MAX_DURATION, MAX_EVENTS } from '../exchange/recording/recording.ts';
import { STEP } from '../../trace/annotations.ts';
import type { Draft, DraftEvent } from './draft.ts';
import { renumberEvent, renumberVerdict } from './renumber.ts';
import type { Choices, ImportOptions } from './source.ts';

export interface Stretch {
  readonly draft: Draft;
  /** The time that the page shows as 0. */
  readonly begins: number;
  readonly choice?: NonNullable<Choices['stretch']>;
}

/** The page offers a stretch for a draft with more events than this. */
const MANY_EVENTS = 100_000;
/** The size and the length of a default stretch. The rest of the limits is left for overlaps. */
const DEFAULT_EVENTS = 300_000;
const MAX_LENGTH = seconds(3600);

export function selectStretch(draft: Draft, options: ImportOptions): Result<Stretch> {
  const { events, isLogical } = draft;
  const first = findFirstTime(events);
  const origin = isLogical ? 0 : first;
  const total = events.reduce((last, { at }) => Math.max(last, at), first) - origin;
  const fits = events.length <= MAX_EVENTS && total <= MAX_DURATION;
  const isAsked = options.from !== undefined || options.until !== undefined;
  const asked = { from: options.from ?? 0, until: Math.min(options.until ?? total, total) };
  if (fits && asked.from <= 0 && asked.until >= total) {
    const isOffered = isAsked || events.length > MANY_EVENTS;
    return ok({ draft, begins: origin, ...(isOffered && { choice: { ...asked, total } }) });
  }
  const { from, until } = isAsked ? asked : chooseStretch(draft, origin);
  const format = (at: number): string => (isLogical ? `step ${at / STEP}` : formatTime(at));
  const range = `from ${format(from)} to ${format(until)}`;
  if (until - from > MAX_LENGTH)
    return err(`The stretch ${range} is longer than the limit of ${format(MAX_LENGTH)}.`);
  const { kept, omitted } = cutDraft(draft, { from: origin + from, until: origin + until });
  if (from > until || kept.events.length === 0) {
    return err(
      `The stretch from ${format(from)} to ${format(options.until ?? until)} has no events. ` +
        `The file ends at ${format(total)}.`,
    );
  }
  if (kept.events.length > MAX_EVENTS) {
    const size = `${formatNumber(kept.events.length)} events`;
    return err(`The stretch ${range} has ${size}. The limit is ${formatNumber(MAX_EVENTS)}.`);
  }
  const begins = findFirstTime(kept.events);
  const shown =
    `Only the stretch ${range} of ${format(total)} is shown, ` +
    `and its times count from ${format(begins - origin)}.`;
  const verdicts = kept.verdicts.map((verdict, index) => {
    const culprit = events[draft.verdicts[index]?.culprit ?? -1];
    if (!culprit || verdict.culprit !== undefined) return verdict;
    const { evidence: _, sentence, ...others } = verdict;
    const where = `This happens at ${format(culprit.at - origin)}, outside the stretch shown.`;
    const title = `${verdict.title ?? verdict.claim} (outside this stretch)`;
    return { ...others, title, sentence: `${sentence} ${where}`, witness: [] };
  });
  const summary = [draft.summary, shown, ...omitted].join(' ');
  return ok({ draft: { ...kept, summary, verdicts }, begins, choice: { from, until, total } });
}

interface Range {
  readonly from: number;
  readonly until: number;
}

function findFirstTime(events: readonly DraftEvent[]): number {
  return events.reduce((first, { at }) => Math.min(first, at), events[0]?.at ?? 0);
}

/** Centres the stretch on the culprit, or else on a failed span or first operation that fits. */
function chooseStretch({ events, verdicts, content }: Draft, origin: number): Range {
  const times = Float64Array.from(events, ({ at }) => at - origin).sort();
  const culprit = events[verdicts.find((verdict) => verdict.culprit !== undefined)?.culprit ?? -1];
  const ends = events.filter(({ kind, at, cause = -1 }) => {
    return kind === 'end' && at - (events[cause]?.at ?? at) <= MAX_LENGTH / 2;
  });
  const failure = content === 'spans' ? ends.find(({ outcome }) => outcome === 'fail') : null;
  const centre =
    ((culprit ?? failure)?.at ?? findFirstTime(ends.length > 0 ? ends : events)) - origin;
  const start = Math.max(0, times.indexOf(centre) - DEFAULT_EVENTS / 2);
  const from = Math.max(times[start]!, centre - MAX_LENGTH / 2);
  return {
    from,
    until: Math.min(times[start + DEFAULT_EVENTS] ?? times.at(-1)!, from + MAX_LENGTH),
  };
}

function cutDraft(
  draft: Draft,
  { from, until }: Range,
): { kept: Draft; omitted: readonly string[] } {
  const { events } = draft;
  const starts = events.map(({ kind, cause = -1 }, event) => {
    return cause >= 0 && (kind === 'end' || kind === 'deliver' || kind === 'lose') ? cause : event;
  });
  const ends = events.map(({ at }) => at);
  starts.forEach((start, event) => (ends[start] = Math.max(ends[start]!, events[event]!.at)));
  const margin = (MAX_DURATION - (until - from)) / 2;
  const lasting = findLastingFaults(events, from);
  const positions = new Int32Array(events.length).fill(-1);
  let length = 0;
  const tooLong: DraftEvent[] = [];
  starts.forEach((start, event) => {
    const begun = events[start]!.at;
    const ended = ends[start]!;
    if (!lasting.has(event) && (ended < from || begun > until)) return;
    const isDrawable = lasting.has(event) || (begun >= from - margin && ended <= until + margin);
    if (isDrawable) positions[event] = length++;
    else if (events[event]!.kind === 'end') tooLong.push(events[event]!);
  });
  const kept = events.flatMap((event, index) => {
    if (positions[index]! < 0) return [];
    const moved = lasting.has(index) && { at: from, details: { began: 'before this stretch' } };
    return renumberEvent({ ...event, ...moved }, positions);
  });
  const notes = tooLong.map((end): DraftEvent => {
    const { at, node = '', type, line = 0, details = {} } = events[end.cause!]!;
    const verb = end.outcome === 'fail' ? 'failed after' : 'lasted';
    const data = `${type} ${verb} ${formatTime(end.at - at)}`;
    const shownAt = Math.min(Math.max(end.at, from), until);
    return { at: shownAt, kind: 'note', node, data, line, details };
  });
  const verdicts = draft.verdicts.map((verdict) => renumberVerdict(verdict, positions));
  const example = notes.find((_, index) => tooLong[index]?.outcome === 'fail') ?? notes[0];
  const omitted = example ? [describeTooLong(notes.length, String(example.data))] : [];
  return { kept: { ...draft, events: kept.concat(notes), verdicts }, omitted };
}

function describeTooLong(total: number, example: string): string {
  const operations = countLarge(total, 'operation');
  return `Too long for a bar, and listed as notes: ${operations}, such as “${example}”.`;
}

/** Returns the partitions, crashes and pauses that began before a time and still last then. */
function findLastingFaults(events: readonly DraftEvent[], time: number): ReadonlySet<number> {
  const lasting = new Map<string, number[]>();
  events.forEach(({ at, kind, node = '' }, event) => {
    if (at >= time) return;
    if (kind === 'heal' || kind === 'restart' || kind === 'resume') lasting.delete(node);
    if (kind !== 'partition' && kind !== 'crash' && kind !== 'pause') return;
    lasting.set(node, [...(lasting.get(node) ?? []), event]);
  });
  return new Set([...lasting.values()].flat());
}
