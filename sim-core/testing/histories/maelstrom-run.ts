/** Small Maelstrom runs for tests, as the files of a run's folder. Times are in milliseconds. */
import type { Fields } from '../../base/text/fields.ts';
import type { BinaryFile, TextFile } from '../../formats/imports/source.ts';
import { FressianWriter } from './fressian-writer.ts';

/** The time of the send, the time of the receipt or null, the sender, the receiver and the body. */
export type TestMessage = readonly [number, number | null, string, string, Fields];
/** The time, the process, the type, the function and the value as EDN. */
export type TestEntry = readonly [number, number | ':nemesis', string, string, string];

export interface TestRun {
  readonly history: TextFile;
  readonly results: TextFile;
  readonly journals: readonly BinaryFile[];
}

/** The journal's clock at the history's time 0, in nanoseconds. */
const JOURNAL_ORIGIN = 3_000_000_000_000_000;

/**
 * Two servers and two workers. p0 broadcasts 7 to n0, a partition drops the gossip to n1, and p1
 * reads an empty list from n1. The journal has 9 sends and 8 receipts, of which 4 each are set-up.
 */
export function createLostBroadcast(): TestRun {
  const history = writeHistory([
    [1, ':nemesis', 'info', 'start-partition', '[:isolated {"n0" #{"n1"}, "n1" #{"n0"}}]'],
    [10, 0, 'invoke', 'broadcast', '7'],
    [15, 0, 'ok', 'broadcast', '7'],
    [20, ':nemesis', 'info', 'stop-partition', ':network-healed'],
    [30, 1, 'invoke', 'read', 'nil'],
    [35, 1, 'ok', 'read', '[]'],
  ]);
  const journals = writeJournal([
    [-9, -8, 'c0', 'n0', { type: 'init', msg_id: 1 }],
    [-7, -6, 'n0', 'c0', { type: 'init_ok', in_reply_to: 1 }],
    [-9, -8, 'c1', 'n1', { type: 'init', msg_id: 1 }],
    [-7, -6, 'n1', 'c1', { type: 'init_ok', in_reply_to: 1 }],
    [10, 11, 'c3', 'n0', { type: 'broadcast', message: 7, msg_id: 1 }],
    [12, null, 'n0', 'n1', { type: 'gossip', messages: [7] }],
    [13, 14, 'n0', 'c3', { type: 'broadcast_ok', in_reply_to: 1 }],
    [30, 31, 'c2', 'n1', { type: 'read', msg_id: 1 }],
    [33, 34, 'n1', 'c2', { type: 'read_ok', messages: [], in_reply_to: 1 }],
  ]);
  const text =
    '{:perf {:valid? true}\n :net {:all {:send-count 9, :recv-count 8}, :valid? true}\n' +
    ' :workload {:valid? false, :lost-count 1, :lost (7)}\n :valid? false}\n';
  return { history, journals, results: { name: 'results.edn', text } };
}

export function writeHistory(entries: readonly TestEntry[]): TextFile {
  const lines = entries.map(
    ([ms, process, type, f, value], index) =>
      `{:index ${index}, :time ${Math.round(ms * 1e6)}, :type :${type}, ` +
      `:process ${process}, :f :${f}, :value ${value}}\n`,
  );
  return { name: 'history.edn', text: lines.join('') };
}

/** Writes one file per node, as Maelstrom writes one per thread. */
export function writeJournal(messages: readonly TestMessage[]): BinaryFile[] {
  const events = messages.flatMap(([sent, received, src, dest, body], id) => {
    const send = { ms: sent, type: 'send', node: src, id, src, dest, body };
    return received === null ? [send] : [send, { ...send, ms: received, type: 'recv', node: dest }];
  });
  const writers = new Map<string, FressianWriter>();
  events.sort((a, b) => a.ms - b.ms);
  events.forEach(({ ms, type, node, id, src, dest, body }, index) => {
    const writer = writers.get(node) ?? new FressianWriter();
    writers.set(node, writer);
    const time = JOURNAL_ORIGIN + Math.round(ms * 1e6);
    writer.writeTag('ev', 4).write(index).write(time).writeKeyword(type);
    writer.writeTag('msg', 4).write(id).write(src).write(dest).write(body);
  });
  return [...writers.values()].map(({ bytes }, index) => ({
    name: `net-journal/${index}.fressian`,
    bytes: Uint8Array.from(bytes),
  }));
}
