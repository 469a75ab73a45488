/** Sentences for faults: "You crash S1" for the user's, and "S1 crashes" for the scenario's. */
import { getFields } from '../../base/text/fields.ts';
import type { Fault } from '../../network/faults.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { getDescriptor, readFault, stateFault, wordCrash } from '../../trace/faults/descriptors.ts';
import { describeSeparation } from '../../trace/faults/phrases.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeSkipped } from '../../trace/user-events.ts';
import { toWording, type Wording } from './beat.ts';
import { getTermName } from '../../trace/words/term.ts';

/** Returns null if the event is not a fault. */
export function describeFaultEvent(trace: Trace, event: TraceEvent): Wording | null {
  const { fault, others } = mergeCuts(trace, event);
  if (!fault) return null;
  if (fault.type === 'crash') {
    const role = describeRole(trace, event);
    const verb = wordCrash(event.data);
    const sentence = `${event.node}${role && `${role},`} ${verb}${describeSkipped(event.data)}`;
    return { ...toWording(event.node, verb), sentence };
  }
  const sentence = `${stateFault(fault)}${others}`;
  return { sentence, label: getDescriptor(fault).getLabel?.(fault) ?? sentence };
}

/** "The lesson restarts S3", for a story in which the user injects faults too. */
export function describeScriptedFault(trace: Trace, event: TraceEvent, author: string): string {
  const { fault, others } = mergeCuts(trace, event);
  const action = `${phraseFault(trace, event, fault).sentence}${others}`;
  const conjugated = action.replace(/^\w+/, (verb) => `${verb}${verb.endsWith('sh') ? 'es' : 's'}`);
  return `The ${author} ${conjugated}`;
}

/**
 * Merges the partitions that start now, if each has two sides. Returns the first one, and the sides
 * of the others as the rest of its sentence. Any other fault stands alone.
 */
function mergeCuts(trace: Trace, event: TraceEvent): { fault: Fault | null; others: string } {
  const faults = event.kind === 'partition' ? listSimultaneous(trace, event).map(readFault) : [];
  const cuts = faults.map((one) => one?.type === 'partition' && describeSeparation(one.wall));
  const [fault] = faults;
  if (!fault || !cuts.every(Boolean)) return { fault: readFault(event), others: '' };
  return { fault, others: ['', ...cuts.slice(1)].join(', and ') };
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

/**
 * Reads the fault from its event where possible, because the edit may have a placeholder for a node
 * or a partition that is drawn at random.
 */
export function describeFaultEdit(trace: Trace, event: TraceEvent, asked: Fault | null): Wording {
  const recorded = readFault(event);
  const isRecorded = asked === null || asked.type === recorded?.type;
  const { sentence, label } = phraseFault(trace, event, isRecorded ? recorded : asked);
  return { sentence: `You ${sentence}`, label: `You ${label}` };
}

function phraseFault(trace: Trace, event: TraceEvent, known: Fault | null): Wording {
  const fault = known ?? { type: 'crash', node: event.node };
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
