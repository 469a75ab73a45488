/** The messages of a test's run: listing them, waiting for one, and acting on one. */
import { isDeepStrictEqual } from 'node:util';
import { formatList } from '../../../sim-core/base/text/format.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { formatTime, type Micros } from '../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { InputError } from '../../input-error.ts';
import { findMisspelling } from './message-names.ts';
import { checkNode, getNode, VacantAliasError } from './names.ts';
import { isPlainObject, readBody } from './read-data.ts';
import type { Data, Message, MessageFilter, MessageQuery } from './scenario-types.ts';
import type { TestRun } from './test-run.ts';

export function listMessages(run: TestRun, query: MessageQuery): Message[] {
  const { status, moment, trace } = run.look();
  const ends = [query.from, query.to];
  for (const end of ends) if (end !== undefined) checkNode(end, status);
  const [sender, receiver] = ends.map((end) => end && getNode(end, status).name);
  const sendEvents = new Map(moment.inFlight.map(({ from, sent }) => [from, sent]));
  return status.messages
    .filter(({ from, to }) => from === (sender ?? from) && to === (receiver ?? to))
    .map(({ from, to, type, n, copy, isHeld, event }): Message => {
      const body = readBody(trace.event(sendEvents.get(event) ?? event));
      return { from, to, message: type, number: n + 1, copy, body, held: isHeld };
    })
    .filter((one) => isMatch(one, query));
}

/** Looks after every event, so that it misses no message. If none comes, the run is unchanged. */
export function waitForMessage(run: TestRun, query: MessageQuery, within: Micros): Message {
  const start = run.getNow();
  const wasOpen = run.getSpec().open === true;
  return run.undoOnError(() => {
    for (;;) {
      const found = findMessage(run, query);
      if (found) return found;
      if (run.getNow() === start) checkNotOver(run, query);
      if (run.getNow() >= start + within) break;
      run.advanceToEvent(start + within);
    }
    // A field can be checked only once the run has sent a message of the type.
    const misspelling = findMisspelling(run, query);
    if (misspelling) throw new InputError(misspelling);
    const advice = wasOpen ? '' : `The run had already ended. Open it with { until: '0ms' }. `;
    throw new InputError(
      `No ${describeQuery(query)} is in flight. None followed within ${formatTime(within)}. ` +
        advice +
        describeTraffic(run, query, start),
    );
  });
}

/** Returns the exact name of the message that an action should take. */
export function selectMessage(
  run: TestRun,
  verb: 'drop' | 'hold' | 'release',
  query: MessageQuery,
  within: Micros,
): MessageFilter {
  const { held: _, ...name } = query;
  // The test may have held a whole message since it got it.
  if (verb === 'drop') return waitForMessage(run, isWhole(query) ? name : query, within);
  if (verb === 'hold') return waitForMessage(run, { ...name, held: false }, within);
  const [found] = listMessages(run, { ...name, held: true });
  if (found) return found;
  const held = listMessages(run, { held: true }).map(({ body: _, ...one }) => describeQuery(one));
  const others = held.length > 0 ? ` The test holds ${formatList(held)}.` : '';
  throw new InputError(`No ${describeQuery(query)} is held.${others}`);
}

/** Returns a line for each type of message, with its senders, its receivers and its fields. */
export function describeMessageTypes(sends: readonly TraceEvent[]): string[] {
  const join = (names: readonly string[]): string => [...new Set(names)].sort().join(', ');
  return [...new Set(sends.map(({ type }) => type))].map((type) => {
    const own = sends.filter((one) => one.type === type);
    const from = join(own.map(({ node }) => node));
    const to = join(own.map(({ peer }) => peer));
    const fields = join(own.flatMap((one) => Object.keys(readBody(one))));
    return `${type}${fields && ` { ${fields} }`} from ${from} to ${to}`;
  });
}

/** True if the query names one message, which no later one can replace. */
function isWhole({ from, to, message, number }: MessageQuery): boolean {
  return [from, to, message, number].every((field) => field !== undefined);
}

/** Throws if the query names one message, and it is too late to wait for that message. */
function checkNotOver(run: TestRun, query: MessageQuery): void {
  if (!isWhole(query)) return;
  const { from, to, message, number, copy } = query;
  const log = run.readLog();
  const send = log
    .listSends(message)
    .find(({ node, peer, n }) => node === from && peer === to && n + 1 === number);
  if (!send) return;
  const name = describeQuery({ ...query, body: {} });
  if (query.held === false && findMessage(run, { ...query, held: true }))
    throw new InputError(`The test already holds ${name}.`);
  const { trace } = log;
  for (let index = send.index; index < trace.length; index++) {
    const kind = trace.kind(index);
    const isOwn = trace.cause(index) === send.index && (kind === 'deliver' || kind === 'lose');
    if (!isOwn || trace.copy(index) !== (copy ?? trace.copy(index))) continue;
    throw new InputError(
      `The message ${name} ${kind === 'lose' ? 'was lost' : 'arrived'} at ` +
        `${formatTime(trace.at(index))}. Act on a message before you let time pass.`,
    );
  }
}

function findMessage(run: TestRun, query: MessageQuery): Message | undefined {
  try {
    return listMessages(run, query)[0];
  } catch (error) {
    if (error instanceof VacantAliasError) return undefined;
    throw error;
  }
}

function isMatch(one: Message, query: MessageQuery): boolean {
  const { message = one.message, number = one.number, copy = one.copy, held = one.held } = query;
  return (
    one.message.toLowerCase() === message.toLowerCase() &&
    one.number === number &&
    one.copy === copy &&
    one.held === held &&
    hasFields(one.body, query.body ?? {})
  );
}

/** A nested object may also give only some of its fields. An empty one must be empty. */
function hasFields(data: Data, wanted: Data): boolean {
  return Object.entries(wanted).every(([field, value]) => {
    const own = data[field];
    const isPartial = isPlainObject(value) && Object.keys(value).length > 0;
    return isPartial && isPlainObject(own) ? hasFields(own, value) : isDeepStrictEqual(own, value);
  });
}

function describeQuery({ message = 'message', number, from, to, body = {} }: MessageQuery): string {
  const fields = Object.entries(body).map(([field, value]) => `${field} ${quoted(value)}`);
  const content = fields.length > 0 && `with ${formatList(fields)}`;
  const words = [message, number, from && `from ${from}`, to && `to ${to}`, content];
  return words.filter(Boolean).join(' ');
}

function describeTraffic(run: TestRun, { message }: MessageQuery, start: Micros): string {
  const sends = run.readLog().listSends();
  if (sends.length === 0) return 'The run has sent no message.';
  const last = sends.findLast(({ type }) => type === message);
  const isLate = last !== undefined && last.at <= start;
  const missed = isLate ? `The last ${message} was sent earlier, at ${formatTime(last.at)}. ` : '';
  const sendTimes = new Map(sends.map(({ index, at }) => [index, at]));
  const isInstant = run
    .listEvents('deliver')
    .some(({ type, cause, at }) => type === (message ?? type) && sendTimes.get(cause) === at);
  const instant = isInstant ? 'A message without latency is never in flight. ' : '';
  const types = describeMessageTypes(sends);
  return [`${missed}${instant}The run’s messages are:`, ...types].join('\n  ');
}
