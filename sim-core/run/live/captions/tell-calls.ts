/** Generic captions of commands and calls: their starts, retries, results and races. */
import { getFields, getOwn } from '../../../base/text/fields.ts';
import { formatList, formatTimes } from '../../../base/text/format.ts';
import { formatMargin } from '../../../base/time.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { wordCrash } from '../../../trace/faults/descriptors.ts';
import { formatCommand } from '../../../trace/faults/phrases.ts';
import type { Guide } from '../../../trace/guide.ts';
import { describeOutcome } from '../../../trace/words/outcomes.ts';
import { formatWords } from '../../../trace/words/values.ts';
import { readCommand } from './calls.ts';
import type { Call, Draft, Wording } from './narrator.ts';
import { nameNode } from './node-words.ts';
import { findTrigger } from './tell-nodes.ts';
import type { Telling } from './telling.ts';

/** "A’s put of car" */
export function nameCall(call: Call, { narrator, guide }: Telling): string {
  return narrator.nameCall?.(call) ?? nameCallOf(call.node, call, guide);
}

/** @param actor the node, or its thread */
export function nameCallOf(actor: string, call: Call, guide: Guide): string {
  const { command, key, args } = call;
  const type = command?.name ?? call.name;
  const name = getOwn(guide.steps?.calls ?? {}, type) ?? type;
  const isKeyed = key !== '' && (guide.words?.isLiteral || Object.values(args).includes(key));
  const subject = isKeyed ? key : (args['key'] ?? args['value']);
  const object = formatWords(command ? command.args[0] : subject, MAX_OBJECT_LENGTH);
  return `${nameNode(actor)}’s ${name}${object && ` of ${object}`}`;
}

const MAX_OBJECT_LENGTH = 24;
const MAX_NAMED_COMMANDS = 2;

/** @param burst the commands that were given at the same time, including this one */
export function tellCommand(
  event: TraceEvent,
  burst: readonly TraceEvent[],
  telling: Telling,
): Draft {
  const { scene } = telling;
  const isQueued = (one: TraceEvent) => scene.tracker.listQueued().some((c) => c.event === one);
  const name = (one: TraceEvent): string => {
    const call = scene.findCall(one);
    if (call) return nameCall(call, telling);
    return `${nameNode(one.node)}’s “${formatWords(formatCommand(readCommand(one)))}”`;
  };
  const wasQueued = isQueued(event);
  const started = wasQueued ? [event] : burst.filter((one) => !isQueued(one));
  const describe = (): Wording => {
    if (isQueued(event))
      return { text: `${name(event)} is queued.`, reason: explainQueue(event, telling) };
    const reason = wasQueued ? 'It had been queued.' : '';
    if (started.length === 1) return { text: `${name(event)} has started.`, reason };
    const isFew = started.length <= MAX_NAMED_COMMANDS;
    const names = isFew ? formatList(started.map(name)) : `${started.length} commands`;
    return { text: `${names} start together.`, reason: '' };
  };
  const call = scene.findCall(event);
  const earlier = started.length <= MAX_NAMED_COMMANDS && started.at(-2);
  return {
    kind: 'action',
    ...describe(),
    topic: `command ${event.index}`,
    isMixed: started.some(
      (one) => one.node !== event.node && readCommand(one).name !== readCommand(event).name,
    ),
    ...(earlier && { replaces: earlier.at }),
    ...(call ? { call } : { update: describe }),
  };
}

function explainQueue({ node }: TraceEvent, telling: Telling): string {
  const { scene } = telling;
  const busy = scene.calls.find((call) => call.node === node);
  const paused = `${nameNode(node)} is paused`;
  if (!busy)
    return scene.getStatus(node) === 'paused' ? `${paused}.` : `${nameNode(node)} is still busy.`;
  const turn = `${nameCall(busy, telling)} has to end first.`;
  return scene.getStatus(node) === 'paused' ? `${paused}, and ${turn}` : turn;
}

/** A command that starts its call at once has already told this. */
export function tellBegin(call: Call, telling: Telling): Draft {
  const text = `${nameCall(call, telling)} has started.`;
  const update = () => (call.end ? null : {});
  return { kind: 'progress', text, reason: explainDelay(call, telling), topic: text, call, update };
}

function explainDelay(call: Call, telling: Telling): string {
  if (!call.command) return '';
  const previous = telling.scene.tracker.findPrevious(call);
  if (previous) {
    const name = nameCall(previous, telling);
    const isAlike = name === nameCall(call, telling);
    return `It was queued until ${isAlike ? 'the previous one' : name} ended.`;
  }
  return `It was queued until ${nameNode(call.node)} could send it.`;
}

export function tellRetry(send: TraceEvent, call: Call, telling: Telling): Draft | null {
  if (call.sent !== send || call.attempts < 2) return null;
  return {
    kind: 'progress',
    text: `${nameCall(call, telling)} is sent again.`,
    reason: `${nameNode(call.node)} has no result yet. This is attempt ${call.attempts}.`,
    topic: `retry ${call.begin.index}`,
    call,
    update: () => (call.end ? null : {}),
  };
}

export function tellResult(end: TraceEvent, call: Call, telling: Telling): Draft {
  const name = nameCall(call, telling);
  if (end.why === 'info' && getFields(end.data)['error'] === 'crashed') {
    const crashed = wordCrash(null, { isPast: true });
    const hasLostMore = (telling.scene.tracker.discarded.get(call.node) ?? []).length > 0;
    const queue = hasLostMore ? ' Its queued commands are lost.' : '';
    const reason = `${nameNode(call.node)} will not learn whether the call took effect.${queue}`;
    return {
      kind: 'result',
      text: `${nameNode(call.node)} ${crashed}, so ${name} has no result.`,
      reason,
      call,
    };
  }
  const trace = telling.openTrace();
  const text = `${name} ${describeOutcome(trace, trace.event(end.index))}.`;
  const label = getOwn({ ok: 'returns', fail: 'fails' }, end.why) ?? 'no result';
  // A script may repeat one call without end.
  const place = call.command ? { mark: { event: end.index, label } } : { topic: text };
  const reason = explainResult(end, call, telling);
  return { kind: 'result', text, reason, call, ...place, ...describeRace(call, telling) };
}

function explainResult(end: TraceEvent, { attempts, begin }: Call, { scene }: Telling): string {
  const node = nameNode(end.node);
  if (end.why === 'info') return `${node} cannot tell whether the call took effect.`;
  if (attempts > 1) return `${node} sent the request ${formatTimes(attempts)}.`;
  if (end.at === begin.at) return `${node} waited for no other node.`;
  const trigger = findTrigger(end, scene);
  const last =
    trigger?.kind === 'deliver' && trigger.peer !== end.node
      ? `, until ${node} heard from ${nameNode(trigger.peer)}`
      : '';
  return `It took ${formatMargin(end.at - begin.at)}${last}.`;
}

/** Either call of a race may end last, so both tell it. */
function describeRace(call: Call, telling: Telling): Pick<Draft, 'reason' | 'race'> | null {
  const second = call.rival ? call : telling.scene.tracker.findOvertaken(call);
  const first = second?.rival;
  if (!second || !first) return null;
  const early = nameCall(first, telling);
  const late = nameCall(second, telling);
  return {
    reason: `${early} overlapped with ${late}, and was executed first.`,
    race: { first: first.begin.request, second: second.begin.request },
  };
}
