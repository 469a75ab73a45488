/**
 * Short descriptions of faults, interventions and timers, for lists, tables and error messages.
 * They have no full stop, and only those of the `state` functions have an initial capital.
 */
import { unreachable } from '../../base/assert.ts';
import { capitalise, count } from '../../base/text/format.ts';
import type { NodeId } from '../../base/names.ts';
import { formatTime } from '../../base/time.ts';
import type { Intervention, Step, Steps, TimerName } from '../../kernel/schedule/interventions.ts';
import type { ScriptedFault } from '../../kernel/schedule/script.ts';
import { THAT_NODE, THAT_PEER, toCommandFault, type Fault } from '../../network/faults.ts';
import { describeMessage } from '../../network/interventions.ts';
import { interventionKey, type NotApplied } from '../../spec/intervention-key.ts';
import { getDescriptor, wordFault } from '../../trace/faults/descriptors.ts';
import { MESSAGE_VERBS } from '../../trace/faults/message-faults.ts';
import { describeNode, describeUnsynced, joinNodes } from '../../trace/faults/phrases.ts';
import type { DisplayNames } from '../../trace/guide.ts';
import { displayTimer } from '../../trace/display-message.ts';
import { describePattern } from './describe-pattern.ts';
import { formatRatio } from '../../network/describe-rule.ts';

/** "S1 crashes", "a partition between {S1, S2} and {S3, S4, S5}" */
export function describeFault(fault: Fault): string {
  return getDescriptor(fault).name?.(fault) ?? wordFault(fault);
}

/** "drop put 1 from A to server", "S1 crashes at 400 ms" */
export function describeIntervention(
  one: Intervention,
  words?: DisplayNames,
  nameMessage = describeMessage,
): string {
  switch (one.do) {
    case 'drop':
    case 'duplicate':
      return `${MESSAGE_VERBS[one.do].present} ${nameMessage(one)}`;
    case 'delay':
      return `${MESSAGE_VERBS.delay.present} ${nameMessage(one)} by ${formatTime(one.by)}`;
    case 'deliver':
    case 'dropAt':
    case 'hold':
    case 'release':
      return `${MESSAGE_VERBS[one.do].present} ${nameMessage(one)} at ${formatTime(one.at)}`;
    case 'command':
      return describeScripted({ at: one.at, fault: toCommandFault(one) });
    case 'last':
      return `deliver ${nameMessage(one)} last`;
    case 'loseReplies': {
      const replies = `every reply${one.to === undefined ? '' : ` to ${one.to}`}`;
      const interval = `from ${formatTime(one.from)} to ${formatTime(one.until)}`;
      return `${MESSAGE_VERBS[one.do].present} ${replies} ${interval}`;
    }
    case 'hurry':
      return `${describeTimer(one, words)} fires at ${formatTime(one.at)}`;
    case 'collide':
      return (
        `${one.timers.map((timer) => describeTimer(timer, words)).join(' and ')} fire at the ` +
        'same time'
      );
    case 'draws':
      return 'some random draws are chosen, within their declared ranges';
    case 'noFaults':
      return 'the declared faults are off';
    case 'swarm':
      return describeRandomFaults(one);
    case 'steps':
      return describeStepList(one);
    case 'fault':
    case 'when':
    case 'crashAfter':
      return describeScripted(one);
    default:
      return unreachable(one);
  }
}

/** "S1 crashes at 400 ms", "that node crashes 1 ms after the 2nd fact leads" */
export function describeScripted(scripted: ScriptedFault): string {
  if ('at' in scripted) return `${describeFault(scripted.fault)} at ${formatTime(scripted.at)}`;
  if ('crashAfter' in scripted) {
    const { node, part, effect, n } = scripted.crashAfter;
    const when = `just after effect “${effect}” ${n + 1} of its ${part}`;
    return `${wordFault({ type: 'crash', node })} ${when}${describeUnsynced(scripted.unsynced)}`;
  }
  const { when, fault, after = 0, chance, times = 1 } = scripted;
  const later = after === 0 ? 'at' : `${formatTime(after)} after`;
  const probability = chance ? `, with probability ${formatRatio(chance)}` : '';
  const repeats = times > 1 ? `, up to ${times} times` : '';
  return `${describeFault(fault)} ${later} ${describePattern(when)}${probability}${repeats}`;
}

/**
 * "S2’s electionTimeout", followed by a number if it is not the first time that the timer was set.
 */
export function describeTimer({ node, timer, n }: TimerName, words?: DisplayNames): string {
  return `${describeNode(node)}’s ${displayTimer(timer, words)}${n === 0 ? '' : ` ${n + 1}`}`;
}

/** Describes an intervention at the start of a sentence. */
export function stateIntervention(
  one: Intervention,
  words?: DisplayNames,
  nameMessage = describeMessage,
): string {
  return startSentence(describeIntervention(one, words, nameMessage), findSubject(one));
}

/** A node's name keeps its case. A placeholder reads as ordinary words. */
function startSentence(description: string, subject: NodeId | undefined): string {
  const isName = subject !== undefined && subject !== THAT_NODE && subject !== THAT_PEER;
  return isName ? description : capitalise(description);
}

/** Returns the node with which the description starts, if it starts with one. */
function findSubject(one: Intervention): NodeId | undefined {
  if ('fault' in one) return findFaultSubject(one.fault);
  if (one.do === 'crashAfter') return one.crashAfter.node;
  if (one.do === 'collide') return one.timers[0]?.node;
  return 'node' in one ? one.node : undefined;
}

function findFaultSubject(fault: Fault): NodeId | undefined {
  const descriptor = getDescriptor(fault);
  return descriptor.startsWithWord ? undefined : descriptor.listNodes(fault)[0];
}

export function toNotApplied(one: Intervention): NotApplied {
  return { key: interventionKey(one), sentence: describeNotApplied(one) };
}

/** Describes an intervention that matched nothing in a run. */
export function describeNotApplied(one: Intervention): string {
  const [first, ...more] = one.do === 'steps' ? one.steps : [];
  if (first) {
    const others = more.length > 0 ? ` and ${more.length} more` : '';
    return `The step “${explainStep(first)}”${others} matched nothing in this run.`;
  }
  return `The intervention “${describeIntervention(one)}” matched nothing in this run.`;
}

/** "A>server:put#0~0", "lose A>server:put#0~0", "S1 crashes". Names are spelt as in a run file. */
export function describeStep(step: Step): string {
  if ('fault' in step) return describeFault(step.fault);
  return step.fate ? `${step.fate} ${step.take}` : step.take;
}

/** "deliver put 1 from A to server", "A’s timer fires". It quotes no name of the event queue. */
function explainStep(step: Step): string {
  if ('fault' in step) return describeFault(step.fault);
  const { take, fate = 'deliver' } = step;
  const [, from, to = '', type = '', n, copy] = /^(.+?)>(.+?):(.+)#(\d+)~(\d+)$/.exec(take) ?? [];
  if (from)
    return `${fate} ${describeMessage({ from, to, type, n: Number(n), copy: Number(copy) })}`;
  const [, action, node = ''] =
    /^(?:(served|synced|call|start|connect) )?([^/ ]*)/.exec(take) ?? [];
  if (action === 'connect') return `${node.replace('<>', ' and ')} connect`;
  if (action === 'synced') return `${node}’s disk syncs`;
  if (action === 'start') return `${node} starts`;
  return action === undefined && take.includes('@') ? `${node}’s timer fires` : `${node} goes on`;
}

function describeStepList({ steps, smallest, goesOn }: Steps): string {
  const of = smallest ? ' of the minimal model' : '';
  const then = goesOn ? 'then continue without faults' : 'then stop';
  return `follow ${count(steps.length, 'step')}${of}, ${then}`;
}

function describeRandomFaults({
  kinds,
  nodes,
  until,
}: Extract<Intervention, { do: 'swarm' }>): string {
  const where = nodes === undefined ? '' : ` on ${joinNodes(nodes)}`;
  return `random faults until ${formatTime(until)}${where}: ${kinds.join(', ')}`;
}
