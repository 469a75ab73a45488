/** Text for the register table panel. */
import { count, formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { TableMessage } from '../../../../scenarios/proxy/conditions/register-table.ts';
import { formatListOrNone } from '../../../../sim-core/lesson/resolve.ts';
import type { TableView, UnitView } from './conditions-at.ts';

/**
 * Returns the title: an error, the batch that just fired, or whether any batch repeated a sender.
 * @param nouns tags that are countable nouns
 */
export function summarizeTable(now: TableView, nouns: readonly string[] = []): string {
  const { events, failure, batches } = now;
  if (failure) return `“${failure.about}” ${failure.why}`;
  if (events.every(({ tree }) => tree === null)) return 'No condition is registered yet';
  const newest = batches.at(-1);
  if (!newest) {
    const isMet = events.some(({ fires }) => fires);
    return isMet ? 'A condition is met, but no handler is called' : 'No condition has been met yet';
  }
  if (batches.length === 1 || events.some(({ fires }) => fires)) {
    return describeBatch(newest.messages, nouns);
  }
  const uneven = batches.flatMap(({ messages }) => findTopSender(messages) ?? []);
  const [first] = uneven;
  if (!first) return `None of ${batches.length} batches counts a sender twice`;
  if (uneven.length === batches.length) {
    return `Each of ${batches.length} batches counts a sender more than once`;
  }
  return uneven.length === 1
    ? `One of ${batches.length} batches counts ${first.source} ${formatTimes(first.times)}`
    : `${uneven.length} of ${batches.length} batches count a sender more than once`;
}

/** "Three updates, all from worker_1", "Three updates, 2 of them from worker_1". */
export function describeBatch(messages: readonly TableMessage[], nouns: readonly string[]): string {
  const tags = new Set(messages.map(({ tag }) => String(tag)));
  const [tag = ''] = tags;
  const noun = tags.size === 1 && nouns.includes(tag) ? tag : 'message';
  const number = NUMBER_NAMES[messages.length];
  const subject = count(messages.length, noun).replace(/^\d+/, (digits) => number ?? digits);
  return `${subject}, ${describeSources(messages)}`;
}

function describeSources(messages: readonly TableMessage[]): string {
  const [first] = messages;
  const topSender = findTopSender(messages);
  if (messages.length === 1) return `from ${first?.source}`;
  if (!topSender)
    return `from ${NUMBER_NAMES[messages.length]?.toLowerCase() ?? messages.length} senders`;
  const { source, times } = topSender;
  if (times === messages.length) return `${times === 2 ? 'both' : 'all'} from ${source}`;
  return `${times} of them from ${source}`;
}

/** Lists senders in order of arrival: "worker_1 only", "worker_1 twice and worker_3". */
export function listSenders(messages: readonly TableMessage[]): string {
  const senderCounts = [...countBySender(messages)];
  const [only] = senderCounts;
  if (senderCounts.length === 1 && only && messages.length > 1) return `${only[0]} only`;
  const names = senderCounts.map(([source, times]) => {
    return times === 1 ? source : `${source} ${formatTimes(times)}`;
  });
  return names.length > MAX_NAMES ? `${names.length} senders` : formatListOrNone(names);
}

const MAX_NAMES = 5;

/** Describes a count that the table silently capped at the number of peers. */
export function describeCap({ cutFrom, need }: UnitView): string {
  if (cutFrom === null) return '';
  const peers = need === 1 ? 'is no other peer' : 'are no more peers';
  return `${cutFrom} is capped at ${need}: there ${peers}`;
}

/** @param isOver true if the table made the process exit, so that few messages arrived */
export function describeNoFiring(messages: number, isOver: boolean): string {
  const arrived = `${count(messages, 'message')} arrived`;
  if (!isOver) return `It would not have fired in this run: ${arrived}.`;
  return `${arrived} before the process exited. Run this condition to see when it fires.`;
}

const NUMBER_NAMES: readonly string[] = [
  'None',
  'One',
  'Two',
  'Three',
  'Four',
  'Five',
  'Six',
  'Seven',
  'Eight',
  'Nine',
  'Ten',
];

interface SenderCount {
  readonly source: string;
  readonly times: number;
}

/** Returns the most frequent sender, or null if no sender appears twice. */
function findTopSender(messages: readonly TableMessage[]): SenderCount | null {
  let topSender: SenderCount = { source: '', times: 1 };
  for (const [source, times] of countBySender(messages)) {
    if (times > topSender.times) topSender = { source, times };
  }
  return topSender.times === 1 ? null : topSender;
}

function countBySender(messages: readonly TableMessage[]): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const { source } of messages) times.set(source, (times.get(source) ?? 0) + 1);
  return times;
}
