/**
 * The client of the `kafka` workload. It keeps the next offset of each key that is assigned to it.
 * A newly assigned key starts at its committed offset, and the client commits what it has polled.
 */
import { getFields, isObject, type Fields } from '../../sim-core/base/text/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { ok } from '../../sim-core/base/result.ts';
import { ms } from '../../sim-core/base/time.ts';
import { isList } from '../../sim-core/checkers/models/model.ts';
import { listBatches } from '../../sim-core/checkers/workloads/kafka/steps.ts';
import { isOk } from '../../sim-core/checkers/workloads/results.ts';
import { ACKNOWLEDGEMENT, expectField, FINAL, isInteger, parseList } from './calls.ts';
import type { Call, Operation, Script } from './workload.ts';

/** The next offset to poll, by key. */
type Positions = Map<string, number>;

/** The wait before each round of final polls. Maelstrom also gives up after ten seconds. */
const WAITS = [0, ms(200), ms(1800), ms(8000)];

/** A node may call a service for each message, so a final poll of all keys could time out. */
const KEYS_PER_POLL = 4;

/** Maelstrom's own demo refuses a request if its compare-and-set fails. */
const CONFLICT = { ordinaryErrors: [30] };

const MESSAGES = expectField('msgs', 'a map from keys to lists of [offset, message]', (value) =>
  isMapOf(value, (batch) => parseList(batch)?.every(isMessage) ?? false)
    ? [['poll', value ?? {}]]
    : undefined,
);

const OFFSETS = expectField('offsets', 'a map from keys to integers', (value) =>
  isMapOf(value, isInteger) ? (value ?? {}) : undefined,
);

export function createKafkaClient(): (request: Fields) => Script {
  const positions: Positions = new Map();
  return function* (request) {
    const { type, keys = null, sends = null } = request;
    if (type === 'send') yield toSend(request);
    else if (type === 'poll') yield* pollAndCommit(positions);
    else if (type === 'assign') yield* assign(positions, isList(keys) ? keys.map(String) : []);
    else if (type === 'drain') yield* drain(getFields(sends));
    else {
      positions.clear();
      yield toLocalCall('crash', null);
    }
  };
}

function toSend(body: Fields): Call {
  const { key = null, msg = null } = body;
  const reader = expectField('offset', 'an integer', (offset) =>
    isInteger(offset) ? [['send', key, [offset, msg]]] : undefined,
  );
  return { body, name: 'send', input: [['send', key, msg]], ...CONFLICT, ...reader };
}

function toPoll(positions: Positions): Call {
  const body = { type: 'poll', offsets: Object.fromEntries(positions) };
  return { body, name: 'poll', input: [['poll']], isReadOnly: true, ...MESSAGES };
}

function toLocalCall(name: string, input: Json): Call {
  return { body: null, name, input, read: () => ok(input) };
}

function* assign(positions: Positions, keys: readonly string[]): Script {
  const name = 'list_committed_offsets';
  const list = yield {
    body: { type: name, keys },
    name,
    input: keys,
    isReadOnly: true,
    ...OFFSETS,
  };
  if (!isOk(list)) return;
  const committed = getFields(list.value);
  for (const key of positions.keys()) if (!keys.includes(key)) positions.delete(key);
  for (const key of keys) if (!positions.has(key)) positions.set(key, Number(committed[key] ?? 0));
  yield toLocalCall('assign', keys);
}

function* pollAndCommit(positions: Positions): Script {
  const polled = advance(positions, yield toPoll(positions));
  if (polled.size === 0) return;
  const name = 'commit_offsets';
  const offsets = Object.fromEntries(polled);
  yield { body: { type: name, offsets }, name, input: offsets, ...CONFLICT, ...ACKNOWLEDGEMENT };
}

/**
 * Polls every log from its start, until it has as many messages as sends or no more arrive.
 * @param sends the number of sends to each key. Some may have failed.
 */
function* drain(sends: Fields): Script {
  const missing = new Map(Object.entries(sends).map(([key, count]) => [key, Number(count)]));
  const positions: Positions = new Map([...missing.keys()].map((key) => [key, 0]));
  let assigned: string | null = null;
  for (const wait of WAITS) {
    let delay = wait;
    const keys = [...missing.keys()];
    // Without sends, one empty poll still shows that the node answers.
    for (let first = 0; first === 0 || first < keys.length; first += KEYS_PER_POLL) {
      const batch = keys.slice(first, first + KEYS_PER_POLL);
      const details = { 'seek-to-beginning?': wait === 0 };
      if (batch.join() !== assigned) yield { ...toLocalCall('assign', batch), details };
      assigned = batch.join();
      for (let hasNews = true; hasNews;) {
        const asked = new Map(batch.map((key) => [key, positions.get(key) ?? 0]));
        const poll: Operation = yield { ...toPoll(asked), details: FINAL, delay };
        delay = 0;
        if (!isOk(poll)) return;
        advance(positions, poll);
        hasNews = countDown(missing, poll) && batch.some((key) => missing.has(key));
      }
    }
    if (missing.size === 0) return;
  }
}

/** Subtracts the polled messages from the missing ones. Returns false if that changes nothing. */
function countDown(missing: Map<string, number>, poll: Operation): boolean {
  const batches = listBatches(poll).filter(({ key }) => missing.has(key));
  for (const { key, messages } of batches) {
    const left = (missing.get(key) ?? 0) - messages.length;
    if (left > 0) missing.set(key, left);
    else missing.delete(key);
  }
  return batches.length > 0;
}

/** Moves the positions beyond the polled messages, and returns the highest offset of each key. */
function advance(positions: Positions, poll: Operation): Map<string, number> {
  const polled = new Map<string, number>();
  for (const { key, messages } of listBatches(poll)) {
    const highest = messages.reduce((most, [offset]) => Math.max(most, offset), -Infinity);
    polled.set(key, highest);
    positions.set(key, Math.max(positions.get(key) ?? 0, highest + 1));
  }
  return polled;
}

/** Go writes an empty map as null. */
function isMapOf(value: Json, isItem: (item: Json) => boolean): boolean {
  return value === null || (isObject(value) && Object.values(value).every(isItem));
}

function isMessage(pair: Json): boolean {
  return isList(pair) && pair.length === 2 && isInteger(pair[0]);
}
