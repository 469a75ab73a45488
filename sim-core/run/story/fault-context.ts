/**
 * The scenario's faults in an edited run. A story tells the fault that an edit repairs,
 * the repair that undoes an edit, and the end of any fault that is over before the last step.
 */
import { capitalise, formatList } from '../../base/text/format.ts';
import { formatRoundedTime } from '../../base/time.ts';
import { readCrash } from '../../trace/event.ts';
import { wordCrash } from '../../trace/faults/descriptors.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { nameMessage } from '../../trace/words/messages.ts';
import { toBeat, toClause, type LocatedBeat } from './beat.ts';
import type { Comparison } from './comparison.ts';
import { MAX_STEPS, type StoryDraft } from './draft.ts';
import { describeEvent } from './event-sentences.ts';
import { describeScriptedFault } from './fault-sentences.ts';

const SPANS = [
  { start: 'crash', end: 'restart' },
  { start: 'pause', end: 'resume' },
  { start: 'partition', end: 'heal' },
] as const;

/** @param causes events that may explain a step; the faults among them are told */
export function addFaultContext(
  runs: Comparison,
  draft: StoryDraft,
  causes: readonly number[],
): void {
  const { trace } = runs;
  const offer = (event: number): void => {
    if (event >= 0 && draft.length < MAX_STEPS) tellCausingFault(runs, draft, event);
  };
  for (const { event, isEdit } of draft.list()) {
    const span = SPANS.find(({ end }) => end === trace.kind(event));
    if (!span) continue;
    // One heal ends all partitions, so it is told with the first.
    const first = findOnLane(trace, event, span.end, -1) + 1;
    const starts = Array.from({ length: event - first }, (_, offset) => first + offset);
    offer(
      starts.find(
        (one) => trace.kind(one) === span.start && trace.lane(one) === trace.lane(event),
      ) ?? -1,
    );
    // A node that the user restarts would otherwise seem to stay up.
    if (isEdit && span.start === 'crash') offer(findOnLane(trace, event, 'crash', 1));
  }
  for (const event of causes)
    if (SPANS.some(({ start }) => start === trace.kind(event)) && !isExit(trace, event))
      offer(event);
  const told = draft.list().filter(({ claim }) => claim === undefined);
  for (const beat of told) tellEnd(runs, draft, beat);
}

/** Tells a fault that has no step yet, even if the story is full. */
export function tellCausingFault(runs: Comparison, draft: StoryDraft, event: number): void {
  if (!isTold(runs.trace, draft, event)) draft.add(tellFault(runs, event));
}

/** Lists the last fault before each election and, with random faults, before every step. */
export function listPrecedingFaults({ trace, edits }: Comparison, draft: StoryDraft): number[] {
  const isRandom = edits.some(({ edit }) => edit.do === 'swarm');
  const events = Array.from({ length: trace.length }, (_, event) => event);
  const faults = events.filter((event) => SPANS.some(({ start }) => start === trace.kind(event)));
  return draft
    .list()
    .filter(({ isEdit, event }) => !isEdit && (isRandom || trace.type(event) === 'stands'))
    .flatMap(({ event }) => faults.findLast((fault) => fault < event) ?? []);
}

/** Tells the first process that exits only in the edited run. */
export function tellNewExit({ trace, unedited }: Comparison): LocatedBeat | null {
  const listExits = (run: Trace) =>
    Array.from({ length: run.length }, (_, event) => event)
      .filter((event) => isExit(run, event))
      .map((event) => run.event(event));
  const former = new Set(listExits(unedited).map(({ node }) => node));
  const exits = listExits(trace).filter(({ node }) => !former.has(node));
  const [first] = exits;
  if (!first) return null;
  const others = [...new Set(exits.map(({ node }) => node))].slice(1);
  const verb = wordCrash(first.data);
  const rest =
    others.length > 0 ? `; ${formatList(others)} ${others.length > 1 ? 'exit' : verb} too` : '';
  const sentence = `${first.node} ${verb}${explainExit(trace, first)}${rest}`;
  return toBeat(first.index, { sentence, label: capitalise(verb) });
}

function explainExit(trace: Trace, { index }: DisplayEvent): string {
  for (let one = index; one >= 0 && trace.lane(one) === trace.lane(index); one = trace.cause(one)) {
    const event = trace.event(one);
    if (event.kind === 'linkDown') return ` after it loses its connection to ${event.peer}`;
    if (event.kind === 'deliver' && event.peer !== event.node)
      return ` after it receives ${nameMessage(trace, event)} from ${event.peer}`;
    if (event.kind === 'timerFired') break;
  }
  return '';
}

/** An author may tell a fault at another event of the same moment. */
function isTold(trace: Trace, draft: StoryDraft, fault: number): boolean {
  return draft.list().some(({ event, authored, isAboutClaim }) => {
    if (trace.at(event) !== trace.at(fault) || trace.lane(event) !== trace.lane(fault))
      return false;
    return authored !== undefined || (!isAboutClaim && trace.kind(event) === trace.kind(fault));
  });
}

function isExit(trace: Trace, event: number): boolean {
  return (
    event >= 0 &&
    trace.kind(event) === 'crash' &&
    readCrash(trace.event(event).data).exit !== undefined
  );
}

/** Says that a fault is scripted, unless a process, its supervisor or an edit may be its source. */
function tellFault({ trace, edits, author }: Comparison, event: number): LocatedBeat {
  const crash = trace.kind(event) === 'restart' ? findOnLane(trace, event, 'crash', -1) : event;
  const mayBeYours = edits.some(
    ({ edit }) => edit.do === 'swarm' || (edit.do === 'when' && (edit.times ?? 1) > 1),
  );
  const { sentence = '', label = '' } = describeEvent(trace, event) ?? {};
  const isScripted = !mayBeYours && !isExit(trace, crash);
  return toBeat(event, {
    sentence: isScripted ? describeScriptedFault(trace, trace.event(event), author) : sentence,
    label,
  });
}

/** If the story is full, the step of the fault's start tells its end too. */
function tellEnd(runs: Comparison, draft: StoryDraft, beat: LocatedBeat): void {
  const { trace } = runs;
  const span = SPANS.find(({ start }) => start === trace.kind(beat.event));
  const end = span ? findOnLane(trace, beat.event, span.end, 1) : -1;
  if (end < 0 || isTold(trace, draft, end)) return;
  const isNeeded = draft.list().some(({ event }) => event > end);
  if (!isNeeded && !beat.isEdit && !isExit(trace, beat.event)) return;
  const told = tellFault(runs, end);
  if (draft.length < MAX_STEPS) draft.add(told);
  else draft.append(beat, `; ${toClause(told.text)} at ${formatRoundedTime(trace.at(end))}`);
}

function findOnLane(trace: Trace, from: number, kind: string, direction: 1 | -1): number {
  for (let event = from + direction; event >= 0 && event < trace.length; event += direction) {
    if (trace.kind(event) === kind && trace.lane(event) === trace.lane(from)) return event;
  }
  return -1;
}
