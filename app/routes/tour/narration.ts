/** The tour's sentences about what the user did. Each fact in them is read from the run. */
import { lightCone } from '../../../sim-core/trace/causality.ts';
import type { MessageName } from '../../../sim-core/spec/spec.ts';
import { messageAt } from '../../panels/editing/offers/message.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { describeEvent } from '../../model/text/sentences.ts';
import { DOUBLE_BOOKING, FIRST_BOOKING, findSend, SERVER } from './tour-run.ts';

/** Says what a dropped message changed. */
export function describeDrop(run: OpenRun, dropped: MessageName): string {
  const { trace, verdicts } = run;
  const client = getClient(dropped);
  const results = Array.from({ length: trace.length }, (_, index) => trace.event(index)).filter(
    ({ kind, node }) => kind === 'end' && node === client,
  );
  const retried = findRetry(run, dropped) === null ? [] : [`${client} timed out and tried again.`];
  const read = results.findLast(({ type, why }) => type === 'get' && why === 'ok');
  const isBookedTwice = verdicts.some(({ claim, outcome }) => {
    return claim === DOUBLE_BOOKING && outcome === 'violated';
  });
  const outcome = isBookedTwice
    ? 'Both clients had already seen a free seat, so it is still booked twice. Undo, and try an ' +
      'earlier message.'
    : `By then ${readValue(read?.data)} had the seat, so ${client} did not book it. ` +
      'The violation is gone, but only the timing changed: the bug is still there.';
  return [
    `You dropped ${nameMessage(dropped)}, which reset the connection.`,
    ...retried,
    outcome,
  ].join(' ');
}

/** Returns the event in which the client of a dropped message sent a request after a timeout. */
export function findRetry({ trace, spans }: OpenRun, dropped: MessageName): number | null {
  const client = getClient(dropped);
  for (let index = 0; index < trace.length; index++) {
    const { kind, node, why } = trace.event(index);
    if (kind !== 'end' || node !== client || why !== 'info') continue;
    const retry = spans.messages.find(
      ({ sent }) => sent > index && trace.event(sent).node === client,
    );
    return retry?.sent ?? null;
  }
  return null;
}

/** Names an event, and says whether A's booking happens before it. */
export function describeCauses(run: OpenRun, event: number): string {
  const { trace } = run;
  const booking = findSend(run, FIRST_BOOKING);
  const selection = describeSelection(run, event);
  if (booking === null || event <= booking) return selection;
  const isCause = (lightCone(trace, event).past[trace.lane(booking)] ?? -1) >= booking;
  return isCause
    ? `${selection} A’s booking is among its possible causes.`
    : `${selection} A booked earlier, but no message has brought that news here.`;
}

export function describeSelection({ trace }: OpenRun, event: number): string {
  const message = messageAt(trace, event);
  const verb = MESSAGE_VERBS[trace.kind(event)];
  return message && verb
    ? `Selected: ${nameMessage(message)} ${verb}.`
    : `Selected: ${describeEvent(trace, event)}.`;
}

const MESSAGE_VERBS: Readonly<Record<string, string>> = {
  send: 'is sent',
  deliver: 'arrives',
  lose: 'is lost',
};

function nameMessage({ from, to, type }: MessageName): string {
  return from === SERVER ? `the server’s reply to ${to}` : `${from}’s ${type} request`;
}

function getClient({ from, to }: MessageName): string {
  return from === SERVER ? to : from;
}

function readValue(data: unknown): string {
  return typeof data === 'object' && data !== null && 'value' in data ? String(data.value) : '';
}
