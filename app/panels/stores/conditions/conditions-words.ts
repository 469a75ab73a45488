/** Text for the register table panel. */
import { count } from '../../../../sim-core/base/numbers-in-words.ts';
import type { Sent } from '../../../../sim-core/conditions/register-table.ts';
import { listed } from '../../../../sim-core/run/resolve.ts';
import type { TableNow, UnitNow } from './conditions-at.ts';

/**
 * Returns the title: an error, the batch that just fired, or whether any batch repeated a sender.
 * @param nouns tags that are countable nouns
 */
export function findingOf(now: TableNow, nouns: readonly string[] = []): string {
  const { events, failure, batches } = now;
  if (failure) return `“${failure.about}” ${failure.why}`;
  if (events.every(({ tree }) => tree === null)) return 'No condition is registered yet';
  const newest = batches.at(-1);
  if (!newest) {
    const isMet = events.some(({ fires }) => fires);
    return isMet ? 'A condition is met, but no handler is called' : 'No condition has been met yet';
  }
  if (batches.length === 1 || events.some(({ fires }) => fires)) {
    return batchWords(newest.messages, nouns);
  }
  const uneven = batches.flatMap(({ messages }) => mostIn(messages) ?? []);
  const [first] = uneven;
  if (!first) return `None of ${batches.length} batches counts a sender twice`;
  if (uneven.length === batches.length) {
    return `Each of ${batches.length} batches counts a sender more than once`;
  }
  return uneven.length === 1
    ? `One of ${batches.length} batches counts ${first.source} ${timesWords(first.times)}`
    : `${uneven.length} of ${batches.length} batches count a sender more than once`;
}

/** "Three updates, all from worker_1", "Three updates, 2 of them from worker_1". */
export function batchWords(messages: readonly Sent[], nouns: readonly string[]): string {
  const tags = new Set(messages.map(({ tag }) => String(tag)));
  const [tag = ''] = tags;
  const noun = tags.size === 1 && nouns.includes(tag) ? tag : 'message';
  const number = WORDS[messages.length];
  const what = count(messages.length, noun).replace(/^\d+/, (digits) => number ?? digits);
  return `${what}, ${fromWords(messages)}`;
}

function fromWords(messages: readonly Sent[]): string {
  const [first] = messages;
  const most = mostIn(messages);
  if (messages.length === 1) return `from ${first?.source}`;
  if (!most) return `from ${WORDS[messages.length]?.toLowerCase() ?? messages.length} senders`;
  const { source, times } = most;
  if (times === messages.length) return `${times === 2 ? 'both' : 'all'} from ${source}`;
  return `${times} of them from ${source}`;
}

/** Lists senders in order of arrival: "worker_1 only", "worker_1 twice and worker_3". */
export function sendersWords(messages: readonly Sent[]): string {
  const all = [...timesIn(messages)];
  const [only] = all;
  if (all.length === 1 && only && messages.length > 1) return `${only[0]} only`;
  const names = all.map(([source, times]) => {
    return times === 1 ? source : `${source} ${timesWords(times)}`;
  });
  return names.length > MOST_NAMES ? `${names.length} senders` : listed(names);
}

const MOST_NAMES = 5;

/** Describes a count that the table silently capped at the number of peers. */
export function cutWords({ cutFrom, need }: UnitNow): string {
  if (cutFrom === null) return '';
  const peers = need === 1 ? 'is no other peer' : 'are no more peers';
  return `${cutFrom} is capped at ${need}: there ${peers}`;
}

/** @param isOver true if the table made the process exit, so that few messages arrived */
export function silenceWords(messages: number, isOver: boolean): string {
  const came = `${count(messages, 'message')} arrived`;
  if (!isOver) return `It would not have fired in this run: ${came}.`;
  return `${came} before the process exited. Run with it to see when it fires.`;
}

const WORDS: readonly string[] = [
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

/** "twice", "3 times" */
export function timesWords(times: number): string {
  if (times === 1) return 'once';
  return times === 2 ? 'twice' : `${times} times`;
}

interface Repeated {
  readonly source: string;
  readonly times: number;
}

/** Returns the most frequent sender, or null if no sender appears twice. */
function mostIn(messages: readonly Sent[]): Repeated | null {
  let most: Repeated = { source: '', times: 1 };
  for (const [source, times] of timesIn(messages)) {
    if (times > most.times) most = { source, times };
  }
  return most.times === 1 ? null : most;
}

function timesIn(messages: readonly Sent[]): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const { source } of messages) times.set(source, (times.get(source) ?? 0) + 1);
  return times;
}
