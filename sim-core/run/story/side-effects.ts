/** Effects of edits that are not milestones: crashes, and the fates of messages. */
import { formatList } from '../../base/format.ts';
import { isInTransit, readCrash } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { toBeat, type LocatedBeat } from './beat.ts';
import { describeShift } from './consequences.ts';
import { findSend, type LocatedEdit } from './edits.ts';
import { describeEvent, describeFate } from './event-sentences.ts';
import { getMessageKey, isSameEvent } from './unchanged.ts';

export interface Comparison {
  readonly trace: Trace;
  readonly unedited: Trace;
  readonly edits: readonly LocatedEdit[];
  /** "your edit" or "your edits" */
  readonly yours: string;
}

/** Tells the first new exit, or crash of a node that otherwise stays up. */
export function tellNewCrash({ trace, unedited, edits, yours }: Comparison): LocatedBeat | null {
  const former = listCrashes(unedited).map((event) => unedited.lane(event));
  const own = listCrashes(trace).filter((event) => !edits.some((edit) => edit.event === event));
  const unpaired = [...former];
  const crash = own.find((event) => {
    const pair = unpaired.indexOf(trace.lane(event));
    if (pair >= 0) unpaired.splice(pair, 1);
    const isExit = readCrash(trace.event(event).data).exit !== undefined;
    return pair < 0 && (isExit || !former.includes(trace.lane(event)));
  });
  const wording = crash === undefined ? null : describeEvent(trace, crash);
  if (crash === undefined || !wording) return null;
  const contrast = former.includes(trace.lane(crash)) ? '' : `; without ${yours} it does not`;
  const others = own
    .filter((event) => event > crash && trace.lane(event) !== trace.lane(crash))
    .filter((event) => !former.includes(trace.lane(event)))
    .map((event) => trace.event(event).node);
  const also = others.length > 0 ? ` (${formatList([...new Set(others)])} will go down too)` : '';
  return toBeat(crash, { ...wording, sentence: `${wording.sentence}${also}${contrast}` });
}

function listCrashes(trace: Trace): number[] {
  const events = Array.from({ length: trace.length }, (_, event) => event);
  return events.filter((event) => trace.kind(event) === 'crash');
}

/**
 * Says in a clause that an edited message is lost in the unedited run too, or arrives only with the
 * edit. Returns '' otherwise.
 */
export function describeFormerFate(runs: Comparison, { edit, event }: LocatedEdit): string {
  const { trace, unedited, yours } = runs;
  if (!['drop', 'delay', 'deliver', 'last'].includes(edit.do)) return '';
  if (!isInTransit(trace.kind(event)) && trace.kind(event) !== 'deliver') return '';
  const key = getMessageKey(trace, event) ?? '';
  const [now, was] = [listEnds(trace).get(key), listEnds(unedited).get(key)];
  if (now === undefined || was === undefined) return '';
  if (!isSameEvent(trace.event(findSend(trace, now)), unedited.event(findSend(unedited, was))))
    return '';
  if (unedited.kind(was) !== 'lose') {
    const isLost = edit.do !== 'drop' && edit.do !== 'deliver' && trace.kind(now) === 'lose';
    return isLost ? `, and it is then ${describeFate(trace.event(now))}` : '';
  }
  const fate = describeFate(unedited.event(was));
  return trace.kind(now) === 'lose'
    ? `; even without ${yours}, it is ${fate}`
    : `, and it arrives; without ${yours} it is ${fate}`;
}

/**
 * Tells the first message, apart from the edited ones, that is lost in only one run, or arrives at
 * another time.
 */
export function tellChangedMessage(runs: Comparison): LocatedBeat | null {
  const { trace, unedited, edits, yours } = runs;
  const former = listEnds(unedited);
  const edited = new Set(edits.map(({ event }) => getMessageKey(trace, event)));
  const transport = trace.data.guide?.transport ?? [];
  const describeSend = (run: Trace, end: number) =>
    describeEvent(run, findSend(run, end))?.sentence;
  const isRepeated = (run: Trace, end: number): boolean =>
    [...listEnds(run).values()].some((other) => other !== end && run.type(other) === run.type(end));
  for (const [key, now] of listEnds(trace)) {
    const was = former.get(key);
    if (was === undefined || edited.has(key) || transport.includes(trace.type(now))) continue;
    const [isLost, wasLost] = [trace.kind(now) === 'lose', unedited.kind(was) === 'lose'];
    const by = trace.at(now) - unedited.at(was);
    if (isLost === wasLost && (isLost || by === 0)) continue;
    const wording = describeEvent(trace, now);
    // After the first difference, a number may belong to another message.
    if (!wording || describeSend(trace, now) !== describeSend(unedited, was)) return null;
    // Only its number pairs a message of a recurring type that is sent at another time.
    const isSentAlike = trace.at(findSend(trace, now)) === unedited.at(findSend(unedited, was));
    if (!isSentAlike && (isRepeated(trace, now) || isRepeated(unedited, was))) return null;
    const fate = wasLost ? `is ${describeFate(unedited.event(was))}` : 'arrives';
    const without = `without ${yours}`;
    const contrast = isLost === wasLost ? describeShift(by, without) : `; ${without} it ${fate}`;
    return toBeat(now, { ...wording, sentence: `${wording.sentence}${contrast}` });
  }
  return null;
}

/** Returns the delivery or loss of each original message, in the order of those events. */
function listEnds(trace: Trace): ReadonlyMap<string, number> {
  const ends = new Map<string, number>();
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if ((kind !== 'deliver' && kind !== 'lose') || trace.copy(event) > 0) continue;
    ends.set(getMessageKey(trace, event) ?? '', event);
  }
  return ends;
}
