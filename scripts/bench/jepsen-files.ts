/**
 * Jepsen histories of a correct store, as the text of a file. In each step, one random client
 * invokes an operation, has it executed, or completes it.
 */
import { keyedRng } from '../../sim-core/base/random/rng.ts';

/** Returns a random integer below the limit. */
type Pick = (limit: number) => number;

/** The fields of an invocation, and the function that executes it and returns the completion's. */
interface Call {
  readonly fields: string;
  /** Only a call that writes can have an unknown outcome. */
  readonly writes: boolean;
  /** @param done the share of the history's operations that have completed */
  execute(done: number): string;
}

interface Shape {
  readonly operations: number;
  readonly clients: number;
  /** The number of unknown outcomes in 1,000 writes. */
  readonly timeouts: number;
}

/** Gets, puts and appends on 100 keys. If `isStale`, one late get returns the key's first value. */
export function generateKeyValue(operations: number, isStale: boolean): string {
  const values = new Map<number, string>();
  const firsts = new Map<number, string>();
  let isBugDue = isStale;
  return generate({ operations, clients: 10, timeouts: 0 }, (pick, number) => {
    const name = ['get', 'get', 'append', 'append', 'put'][pick(5)];
    const key = pick(100);
    const format = (value: string): string => `:f :${name}, :key "${key}", :value ${value}`;
    const piece = `x${number}y`;
    const execute = (done: number): string => {
      const value = values.get(key) ?? '';
      if (name !== 'get') {
        values.set(key, name === 'put' ? piece : value + piece);
        if (!firsts.has(key)) firsts.set(key, piece);
        return format(`"${piece}"`);
      }
      const isWrong = isBugDue && done > 0.9;
      if (isWrong) isBugDue = false;
      return format(`"${isWrong ? (firsts.get(key) ?? '?') : value}"`);
    };
    return {
      fields: format(name === 'get' ? 'nil' : `"${piece}"`),
      writes: name !== 'get',
      execute,
    };
  });
}

/** Reads and writes of five values on one register. One write in 100 times out. */
export function generateRegister(operations: number): string {
  let value = 'nil';
  return generate({ operations, clients: 5, timeouts: 10 }, (pick) => {
    const writes = pick(2) === 0;
    const written = `${pick(5)}`;
    const format = (text: string): string => `:f :${writes ? 'write' : 'read'}, :value ${text}`;
    const execute = (): string => format(writes ? (value = written) : value);
    return { fields: format(writes ? written : 'nil'), writes, execute };
  });
}

const ACTIVE_KEYS = 10;
const APPENDS_PER_KEY = 32;

/** Elle's list-append transactions, of two to six steps. A key is retired after 32 appends. */
export function generateListAppend(operations: number): string {
  const lists = new Map<number, number[]>();
  const active = Array.from({ length: ACTIVE_KEYS }, (_, key) => ({ key, appends: 0 }));
  let keys = ACTIVE_KEYS;
  return generate({ operations, clients: 10, timeouts: 2 }, (pick) => {
    const steps = Array.from({ length: 2 + pick(5) }, () => {
      const slot = active[pick(ACTIVE_KEYS)]!;
      const step = { key: slot.key, appended: pick(2) === 0 ? ++slot.appends : null };
      if (slot.appends === APPENDS_PER_KEY) Object.assign(slot, { key: keys++, appends: 0 });
      return step;
    });
    const format = (isExecuted: boolean): string => {
      const texts = steps.map(({ key, appended }) => {
        const list = lists.get(key);
        if (appended === null)
          return `[:r ${key} ${isExecuted && list ? `[${list.join(' ')}]` : 'nil'}]`;
        if (isExecuted) lists.set(key, [...(list ?? []), appended]);
        return `[:append ${key} ${appended}]`;
      });
      return `:f :txn, :value [${texts.join(' ')}]`;
    };
    return { fields: format(false), writes: true, execute: () => format(true) };
  });
}

interface Client {
  process: number;
  call: Call | null;
  result: string | null;
}

function generate(shape: Shape, createCall: (pick: Pick, number: number) => Call): string {
  const rng = keyedRng(2020);
  let draws = 0;
  const pick: Pick = (limit) => rng.u32('crowd', 'file', draws++) % limit;
  const clients = Array.from({ length: shape.clients }, (_, process): Client => {
    return { process, call: null, result: null };
  });
  const lines: string[] = [];
  for (let begun = 0, ended = 0; ended < shape.operations;) {
    const client = clients[pick(shape.clients)]!;
    const { process, call, result } = client;
    if (!call && begun < shape.operations) {
      client.call = createCall(pick, begun++);
      lines.push(`{:process ${process}, :type :invoke, ${client.call.fields}}`);
    } else if (call && result === null) client.result = call.execute(ended / shape.operations);
    else if (call) {
      const isUnknown = call.writes && pick(1000) < shape.timeouts;
      const completion = isUnknown ? `:info, ${call.fields}` : `:ok, ${result}`;
      lines.push(`{:process ${process}, :type ${completion}}`);
      if (isUnknown) client.process += shape.clients;
      Object.assign(client, { call: null, result: null });
      ended++;
    }
  }
  return `${lines.join('\n')}\n`;
}
