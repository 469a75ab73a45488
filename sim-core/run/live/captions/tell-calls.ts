/** Generic captions of commands and calls: their starts, retries, results and races. */
import { getFields, getOwn } from '../../../base/fields.ts';
import { formatList, formatTimes } from '../../../base/format.ts';
import { formatMargin } from '../../../base/time.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { formatCommand } from '../../../trace/faults/phrases.ts';
import { describeOutcome } from '../../../trace/words/outcomes.ts';
import { formatWords } from '../../../trace/words/values.ts';
import { readCommand } from './calls.ts';
import type { Call, Draft, Wording } from './narrator.ts';
import type { Telling } from './telling.ts';

/** "A’s put of car" */
export function nameCall(call: Call, { narrator, guide }: Telling): string {
  if (narrator.nameCall) return narrator.nameCall(call);
  const { node, command, key, args } = call;
  const name = command?.name ?? getOwn(guide.steps?.calls ?? {}, call.name) ?? call.name;
  const isKeyed = key !== '' && (guide.words?.isLiteral || Object.values(args).includes(key));
  const subject = isKeyed ? key : (args['key'] ?? args['value']);
  const object = formatWords(command ? command.args[0] : subject, MAX_OBJECT_LENGTH);
  return `${node}’s ${name}${object && ` of ${object}`}`;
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
    return `${one.node}’s “${formatWords(formatCommand(readCommand(one)))}”`;
  };
  const started = isQueued(event) ? [event] : burst.filter((one) => !isQueued(one));
  const describe = (): Wording => {
    if (isQueued(event))
      return { text: `${name(event)} is queued.`, reason: explainQueue(event, telling) };
    if (started.length === 1) return { text: `${name(event)} has started.`, reason: '' };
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
    isMixed: new Set(started.map((one) => readCommand(one).name)).size > 1,
    ...(earlier && { replaces: earlier.at }),
    ...(call ? { call } : { update: describe }),
  };
}

function explainQueue({ node }: TraceEvent, telling: Telling): string {
  const { scene } = telling;
  const busy = scene.calls.find((call) => call.node === node);
  if (!busy || scene.getStatus(node) === 'paused') return `${node} is paused.`;
  return `${nameCall(busy, telling)} has to end first.`;
}

/** A command that starts its call at once has already told this. */
export function tellBegin(call: Call, telling: Telling): Draft {
  const text = `${nameCall(call, telling)} has started.`;
  const update = () => (call.end ? null : {});
  return { kind: 'progress', text, reason: '', topic: text, call, update };
}

export function tellRetry(send: TraceEvent, call: Call, telling: Telling): Draft | null {
  if (call.sent !== send || call.attempts < 2) return null;
  return {
    kind: 'progress',
    text: `${nameCall(call, telling)} is sent again.`,
    reason: `${call.node} has no result yet. This is attempt ${call.attempts}.`,
    topic: `retry ${call.begin.index}`,
    call,
    update: () => (call.end ? null : {}),
  };
}

export function tellResult(end: TraceEvent, call: Call, telling: Telling): Draft {
  const name = nameCall(call, telling);
  if (end.why === 'info' && getFields(end.data)['error'] === 'crashed') {
    const hasLostMore = (telling.scene.tracker.discarded.get(call.node) ?? []).length > 0;
    const queue = hasLostMore ? ' Its queued commands are lost.' : '';
    const reason = `${call.node} will not learn whether the call took effect.${queue}`;
    return {
      kind: 'result',
      text: `${call.node} crashed, so ${name} has no result.`,
      reason,
      call,
    };
  }
  const trace = telling.openTrace();
  const text = `${name} ${describeOutcome(trace, trace.event(end.index))}.`;
  // A script may repeat one call without end.
  const place = call.command ? { mark: { event: end.index, label: '' } } : { topic: text };
  const reason = explainResult(end, call);
  return { kind: 'result', text, reason, call, ...place, ...describeRace(call, telling) };
}

function explainResult(end: TraceEvent, { node, attempts, begin }: Call): string {
  if (end.why === 'info') return `${node} cannot tell whether the call took effect.`;
  if (attempts > 1) return `${node} sent the request ${formatTimes(attempts)}.`;
  return end.at > begin.at ? `It took ${formatMargin(end.at - begin.at)}.` : '';
}

/** Either call of a race may end last, so both tell it. */
function describeRace(call: Call, telling: Telling): Pick<Draft, 'reason' | 'race'> | null {
  const second = call.rival ? call : telling.scene.tracker.findOvertaken(call);
  const first = second?.rival;
  if (!second || !first) return null;
  const [early, late] = [nameCall(first, telling), nameCall(second, telling)];
  return {
    reason: `${early} overlapped with ${late}, and was executed first.`,
    race: { first: first.begin.request, second: second.begin.request },
  };
}
