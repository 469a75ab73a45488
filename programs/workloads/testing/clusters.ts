/** Clusters in memory. Each is correct if its nodes share their state, and wrong otherwise. */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { listSteps } from '../../../sim-core/checkers/transactions/steps.ts';
import { createLinearizableStore } from '../../services/key-value.ts';
import type { Cluster } from './drive.ts';

export const CLUSTERS: Record<string, () => Cluster> = {
  'unique-ids'() {
    let next = 0;
    return () => ({ id: next++ });
  },
  broadcast: () => createSet('message', 'messages'),
  'g-set': () => createSet('element', 'value'),
  'g-counter': createCounter,
  'pn-counter': createCounter,
  'lin-kv'() {
    const store = createLinearizableStore();
    return (request) => {
      const reply = store('', request);
      return reply['type'] === 'error' ? Number(reply['code']) : reply;
    };
  },
  kafka: () => createLogs(),
  'txn-list-append': createDatabase,
  'txn-rw-register': createDatabase,
};

/** Gives each node a state of its own. */
export function separate(create: () => Cluster): Cluster {
  const first = create();
  const second = create();
  return (request, server) => (server === 'n0' ? first : second)(request, server);
}

/** Like Go, it writes an empty list as null. */
function createSet(item: string, items: string): Cluster {
  const values: Json[] = [];
  return (request) => {
    if (request['type'] === 'read') return { [items]: values.length > 0 ? [...values] : null };
    values.push(request[item] ?? null);
    return {};
  };
}

function createCounter(): Cluster {
  let value = 0;
  return ({ delta = 0 }) => ({ value: (value += Number(delta)) });
}

export function createDatabase(): Cluster {
  const rows = new Map<Json, Json>();
  return ({ txn = null }) => ({
    txn: listSteps(txn).map(([kind = null, key = null, value = null]) => {
      const row = rows.get(key) ?? null;
      if (kind === 'r') return [kind, key, row];
      rows.set(key, kind === 'w' ? value : [...(Array.isArray(row) ? row : []), value]);
      return [kind, key, value];
    }),
  });
}

type Entry = [offset: number, message: Json];

export interface LogOptions {
  readonly toOffset?: (index: number) => number;
  /** Returns what a poll returns of the messages that it asks for. */
  readonly select?: (entries: Entry[]) => Entry[];
  readonly toListed?: (committed: number) => number;
}

export function createLogs(options: LogOptions = {}): Cluster {
  const { toOffset = (index) => index, select = (all) => all, toListed = (one) => one } = options;
  const logs = new Map<string, Entry[]>();
  const committed: Record<string, number> = {};
  return ({ type, key, msg = null, offsets = null, keys }) => {
    const asked = Object.entries(getFields(offsets));
    if (type === 'send') {
      const log = logs.get(String(key)) ?? [];
      const offset = toOffset(log.length);
      logs.set(String(key), [...log, [offset, msg]]);
      return { offset };
    }
    if (type === 'poll') {
      const read = (name: string, from: Json) =>
        select((logs.get(name) ?? []).filter(([offset]) => offset >= Number(from)));
      return { msgs: Object.fromEntries(asked.map(([name, from]) => [name, read(name, from)])) };
    }
    for (const [name, offset] of asked) committed[name] = toListed(Number(offset));
    const listed = Array.isArray(keys) ? keys.filter((name) => name in committed) : [];
    return { offsets: Object.fromEntries(listed.map((name) => [name, committed[name] ?? 0])) };
  };
}
