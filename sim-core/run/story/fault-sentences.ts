/** Sentences for faults: "You crash S1" for the user's, and "S1 crashes" for the scenario's. */
import { getFields } from '../../base/fields.ts';
import { capitalise } from '../../base/format.ts';
import { describeFault, stateFault } from '../../lesson/describe-fault.ts';
import type { Fault } from '../../network/faults.ts';
import { readCrash, type TraceEvent } from '../../trace/event.ts';
import { getDescriptor, readFault } from '../../trace/faults/descriptors.ts';
import { describeSeparation } from '../../trace/faults/phrases.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeSkipped } from '../../trace/user-events.ts';
import { toWording, type Wording } from './beat.ts';
import { getTermName } from '../../trace/words/term.ts';

/** Returns null if the event is not a fault. */
export function describeFaultEvent(trace: Trace, event: TraceEvent): Wording | null {
  const fault = readFault(event);
  if (!fault) return null;
  if (fault.type === 'crash') {
    const verb = readCrash(event.data).exit === undefined ? 'crashes' : 'exits';
    const role = describeRole(trace, event);
    const sentence = `${event.node}${role && `${role},`} ${verb}${describeSkipped(event.data)}`;
    return { ...toWording(event.node, verb), sentence };
  }
  if (fault.type === 'partition') {
    const sides = describeCuts(trace, event);
    const sentence = sides ? `a partition separates ${sides}` : `${describeFault(fault)} starts`;
    return { sentence: capitalise(sentence), label: 'Partition' };
  }
  const told = getDescriptor(fault).tell?.(fault);
  const sentence = told?.sentence ?? stateFault(fault);
  return { sentence, label: told?.label ?? sentence };
}

/** "The lesson restarts S3", for a story in which the user injects faults too. */
export function describeScriptedFault(trace: Trace, event: TraceEvent, author: string): string {
  const sides = event.kind === 'partition' ? describeCuts(trace, event) : null;
  const action = sides ? `separate ${sides}` : phraseFault(trace, event, null).sentence;
  const conjugated = action.replace(/^\w+/, (verb) => `${verb}${verb.endsWith('sh') ? 'es' : 's'}`);
  return `The ${author} ${conjugated}`;
}

/** Returns the sides of all partitions that start now, or null unless each has two. */
function describeCuts(trace: Trace, event: TraceEvent): string | null {
  const cuts = listSimultaneous(trace, event).map((one) => {
    const fault = readFault(one);
    return fault?.type === 'partition' ? describeSeparation(fault.wall) : null;
  });
  return cuts.includes(null) ? null : cuts.join(', and ');
}

/** Returns the event, with the adjacent events of its kind at the same time. */
function listSimultaneous(trace: Trace, { index, kind, at }: TraceEvent): TraceEvent[] {
  const isAlike = (one: number): boolean =>
    one >= 0 && one < trace.length && trace.kind(one) === kind && trace.at(one) === at;
  const events: TraceEvent[] = [];
  let first = index;
  while (isAlike(first - 1)) first--;
  while (isAlike(first)) events.push(trace.event(first++));
  return events;
}

export function describeFaultEdit(trace: Trace, event: TraceEvent, asked: Fault | null): Wording {
  const { sentence, label } = phraseFault(trace, event, asked);
  return { sentence: `You ${sentence}`, label: `You ${label}` };
}

/**
 * Reads the fault from its event where possible, because the edit may have a placeholder for a node
 * or a partition that is drawn at random.
 */
function phraseFault(trace: Trace, event: TraceEvent, asked: Fault | null): Wording {
  const recorded = readFault(event);
  const isRecorded = asked === null || asked.type === recorded?.type;
  const fault = (isRecorded ? recorded : asked) ?? { type: 'crash', node: event.node };
  const { action, details = '', label, namesRole } = getDescriptor(fault).describeAction(fault);
  const role = namesRole ? describeRole(trace, event) : '';
  return { sentence: `${action}${role}${details}`, label: label ?? action };
}

/** Returns ", the leader in term 2" if the node leads at this event, and otherwise ''. */
function describeRole(trace: Trace, { index, node }: TraceEvent): string {
  for (let event = index - 1; event >= 0; event--) {
    if (trace.lane(event) !== trace.lane(index)) continue;
    const type = trace.kind(event) === 'fact' ? trace.type(event) : '';
    if (trace.kind(event) === 'crash' || type === 'resigns' || type === 'stands') break;
    if (type !== 'leads') continue;
    const { term } = getFields(trace.event(event).data);
    return `, the leader in ${getTermName(trace.data.guide, node)} ${String(term)}`;
  }
  return '';
}
