/** Edits in a story: the event at which each one took effect, and a sentence that says so. */
import { canonical } from '../../base/json.ts';
import { formatRoundedTime } from '../../base/time.ts';
import type { Intervention, TimerName } from '../../kernel/schedule/interventions.ts';
import { THAT_NODE, THAT_PEER, toCommandFault, type Fault } from '../../network/faults.ts';
import type { MessageName } from '../../network/interventions.ts';
import { isInTransit, readCrash, type TraceEvent } from '../../trace/event.ts';
import { getDescriptor, readFault } from '../../trace/faults/descriptors.ts';
import { MESSAGE_VERBS } from '../../trace/faults/message-faults.ts';
import type { Trace } from '../../trace/trace.ts';
import { toBeat, toClause, type LocatedBeat, type Wording } from './beat.ts';
import { describeRoute, describeEvent } from './event-sentences.ts';
import { describeFaultEdit } from './fault-sentences.ts';
import { findSameEvent } from './unchanged.ts';
import { findSend, nameEditedTimer, nameMessage } from '../../trace/words/messages.ts';

export interface LocatedEdit {
  readonly edit: Intervention;
  readonly event: number;
}

/**
 * Returns the first event at which each edit took effect, in the order of those events.
 * @param edits the interventions that applied
 * @param unedited null for a live run
 */
export function locateEdits(
  trace: Trace,
  edits: readonly Intervention[],
  unedited: Trace | null,
): LocatedEdit[] {
  if (trace.length === 0) return [];
  const taken = new Set<number>();
  const find: Finder = (test, since) => {
    for (let index = trace.lastBefore(since - 1) + 1; index < trace.length; index++) {
      if (!taken.has(index) && test(trace.event(index))) return index;
    }
    return undefined;
  };
  // A fault of the scenario's own script is in both runs.
  const isNew = (event: TraceEvent): boolean =>
    unedited === null || findSameEvent(unedited, event) === undefined;
  // Random faults would otherwise claim the event of another edit.
  const ordered = edits.toSorted((a, b) => Number(a.do === 'swarm') - Number(b.do === 'swarm'));
  const located = ordered.map((edit) => {
    const since = 'at' in edit ? edit.at : 0;
    const tests = listTests(trace, edit, isNew);
    const event = tests.reduce<number | undefined>((found, test) => {
      return found ?? find(test, since);
    }, undefined);
    if (event !== undefined) taken.add(event);
    // An edit may leave no event, like random faults of which none was drawn.
    return { edit, event: event ?? Math.max(0, trace.lastBefore(since)) };
  });
  return located.sort((a, b) => a.event - b.event);
}

export function tellEdit(trace: Trace, { edit, event }: LocatedEdit): LocatedBeat {
  return { ...toBeat(event, describeEdit(trace, edit, trace.event(event))), isEdit: true };
}

type Test = (event: TraceEvent) => boolean;
type Finder = (test: Test, since: number) => number | undefined;

/** Returns tests for the edit's event, the best first. */
function listTests(trace: Trace, edit: Intervention, isNew: Test): Test[] {
  const preferNew = (test: Test): Test[] => [(event) => test(event) && isNew(event), test];
  switch (edit.do) {
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'last':
      return [
        (event) => event.why === 'you' && isEditOf(edit, event),
        (event) => isArrivalOf(edit, event),
      ];
    case 'deliver':
    case 'dropAt':
      return [(event) => isArrivalOf(edit, event)];
    case 'hold':
    case 'release':
      return [(event) => event.kind === 'delay' && event.why === 'you' && isMessage(edit, event)];
    case 'command':
      return [(event) => isFault(toCommandFault(edit), event)];
    case 'loseReplies':
      return [
        ({ kind, why, at, node }) =>
          kind === 'lose' && why === 'you' && at >= edit.from && node === (edit.to ?? node),
      ];
    case 'draws':
    case 'noFaults':
      return [];
    case 'hurry':
      return [(event) => isFiringOf(trace, edit, event)];
    case 'collide':
      return [
        (event) => edit.timers.some((timer) => isFiringOf(trace, timer, event)),
        (event) => event.kind === 'timerSet' && edit.timers.some((one) => isSetting(one, event)),
      ];
    case 'fault':
      return preferNew((event) => isFault(edit.fault, event));
    case 'when':
      return preferNew((event) => {
        if (event.cause < 0 || !isFault(edit.fault, event)) return false;
        const { kind, node, type } = trace.event(event.cause);
        const { when } = edit;
        return kind === when.kind && node === (when.node ?? node) && type === (when.type ?? type);
      });
    case 'crashAfter':
      return preferNew(({ kind, node, data }) => {
        return kind === 'crash' && node === edit.crashAfter.node && 'after' in readCrash(data);
      });
    default:
      return [(event) => isRandomFault(event) && isNew(event)];
  }
}

const EDIT_KINDS = { drop: 'lose', delay: 'delay', last: 'delay', duplicate: 'duplicate' } as const;

function isEditOf(edit: MessageName & { do: keyof typeof EDIT_KINDS }, event: TraceEvent): boolean {
  // A duplicate has a number of its own.
  const copy = edit.do === 'duplicate' ? event.copy : edit.copy;
  return event.kind === EDIT_KINDS[edit.do] && isMessage({ ...edit, copy }, event);
}

function isArrivalOf(name: MessageName, event: TraceEvent): boolean {
  return (event.kind === 'deliver' || event.kind === 'lose') && isMessage(name, event);
}

function isMessage({ from, to, type, n, copy }: MessageName, event: TraceEvent): boolean {
  const isOnLink = event.peer === from && event.node === to;
  return isOnLink && event.type === type && event.n === n && event.copy === copy;
}

function isFiringOf(trace: Trace, timer: TimerName, { kind, cause }: TraceEvent): boolean {
  return kind === 'timerFired' && cause >= 0 && isSetting(timer, trace.event(cause));
}

function isSetting({ node, part, timer, key, n }: TimerName, event: TraceEvent): boolean {
  const isInPart = event.node === node && event.part === part;
  return isInPart && event.type === timer && event.peerPart === key && event.n === n;
}

function isFault(fault: Fault, event: TraceEvent): boolean {
  if (event.kind !== getDescriptor(fault).event.kind) return false;
  if (fault.type === 'reset') {
    return fault.between.every((node) => isNode(node, event.node) || isNode(node, event.peer));
  }
  if (!('node' in fault)) return true;
  return readFault(event)?.type === fault.type && isNode(fault.node, event.node);
}

function isNode(wanted: string, node: string): boolean {
  return wanted === node || wanted === THAT_NODE || wanted === THAT_PEER;
}

function isRandomFault(event: TraceEvent): boolean {
  const { kind, why } = event;
  if (isInTransit(kind)) return why === 'loss' || why === 'retransmission' || why === '';
  return kind !== 'weather' && kind !== 'command' && event.cause < 0 && readFault(event) !== null;
}

function describeEdit(trace: Trace, edit: Intervention, event: TraceEvent): Wording {
  const nameTimer = (timer: TimerName): string => nameEditedTimer(timer, trace.data.guide?.words);
  switch (edit.do) {
    case 'hurry':
      return {
        sentence: `You set ${nameTimer(edit)} to fire at ${formatRoundedTime(edit.at)}`,
        label: 'You fire the timer',
      };
    case 'collide': {
      const [first, second] = edit.timers.map(nameTimer);
      const [one, other] = edit.timers.map((timer) => canonical({ ...timer }));
      if (one === other)
        return { sentence: `You align ${first} with itself`, label: 'You align a timer' };
      const timers = first === second ? `two of ${first}s` : `${first} and ${second}`;
      return {
        sentence: `You set ${timers} to fire at the same time`,
        label: 'You align two timers',
      };
    }
    case 'fault':
    case 'when':
      return describeFaultEdit(trace, event, edit.fault);
    case 'command':
      return describeFaultEdit(trace, event, toCommandFault(edit));
    case 'crashAfter': {
      const { sentence, label } = describeFaultEdit(trace, event, null);
      return { sentence: `${sentence}, in the middle of a step`, label };
    }
    case 'draws':
      return { sentence: 'A search has chosen some random draws', label: 'Chosen draws' };
    case 'noFaults':
      return { sentence: 'You turn the declared faults off', label: 'You turn faults off' };
    case 'swarm':
    case 'steps': {
      // A slow disk or a wrong clock says little by itself.
      const isTelling = isRandomFault(event) && !['slowSync', 'clock'].includes(event.kind);
      const first = isTelling ? describeEvent(trace, event.index) : null;
      const details = first ? `, such as this one: ${toClause(first.sentence)}` : '';
      const sentence = `You add random faults${details}`;
      return { sentence, label: 'You add random faults' };
    }
    default:
      return describeMessageEdit(trace, edit, event);
  }
}

type MessageEdit = Extract<Intervention, { readonly from: unknown }>;

function describeMessageEdit(trace: Trace, edit: MessageEdit, event: TraceEvent): Wording {
  const send = trace.event(findSend(trace, event.index));
  const name = nameMessage(trace, send);
  const isCopy = edit.do !== 'loseReplies' && edit.copy > 0;
  const message = `${isCopy ? 'a duplicate of ' : ''}${describeRoute(trace, send)}`;
  const say = (verb: string, rest = ''): Wording => ({
    sentence: `You ${verb} ${message}${rest}`,
    label: `You ${verb} ${name}`,
  });
  const next = event.index + 1;
  const breaks = next < trace.length && trace.kind(next) === 'linkDown';
  const broken = breaks ? ', which breaks their connection' : '';
  switch (edit.do) {
    case 'drop':
    case 'dropAt':
      return say(MESSAGE_VERBS[edit.do].present, broken);
    case 'duplicate':
    case 'hold':
    case 'release':
      return say(MESSAGE_VERBS[edit.do].present);
    case 'delay':
      return say(MESSAGE_VERBS.delay.present, ` by ${formatRoundedTime(edit.by)}`);
    case 'deliver':
      return event.kind === 'lose'
        ? say('hurry', ', but it is lost')
        : say(MESSAGE_VERBS.deliver.present, ` at ${formatRoundedTime(edit.at)}`);
    case 'last':
      return event.kind === 'delay'
        ? say('hold', ` behind the messages that are already on their way to ${send.peer}`)
        : say('reorder', ', which does not delay it');
    case 'loseReplies': {
      const verb = MESSAGE_VERBS[edit.do].present;
      const until = formatRoundedTime(edit.until);
      const replies = `every reply${edit.to === undefined ? '' : ` to ${edit.to}`}`;
      return {
        sentence: `You ${verb} ${replies} until ${until}, first ${message}${broken}`,
        label: `You ${verb} the replies`,
      };
    }
  }
}
