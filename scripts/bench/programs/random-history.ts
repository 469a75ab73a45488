/**
 * Random register histories. Clients read and write one register at seeded random times. At each
 * time step one operation is invoked, takes effect or completes.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import type { HistoryOperation } from '../../../sim-core/checkers/histories/history.ts';

export interface HistoryOptions {
  readonly operations: number;
  readonly clients: number;
  /** `unique` writes each value once. `few` repeats five values. */
  readonly values?: 'unique' | 'few';
  /** Number of initial writes whose outcome is unknown. */
  readonly crashes?: number;
}

const VALUES = 5;

/** Generates a linearizable history in which every operation has its linearization point. */
export function generateHistory({
  operations,
  clients,
  values,
  crashes = 0,
}: HistoryOptions): HistoryOperation[] {
  const activeClients = Array.from({ length: clients }, (_, number) => createClient(`C${number}`));
  const history: HistoryOperation[] = [];
  let registerValue: Json = null;
  let crashed = 0;
  for (let moment = 0; activeClients.length > 0; moment++) {
    const position = draw('client', moment, activeClients.length);
    const client = activeClients[position]!;
    const { pending } = client;
    if (pending === null) {
      if (history.length === operations) activeClients.splice(position, 1);
      else history.push(begin(client, moment, values));
    } else if (pending.point < 0) {
      pending.point = moment;
      if (pending.name === 'write') registerValue = pending.args['value'] ?? null;
      else pending.value = registerValue;
    } else {
      const isLost = pending.name === 'write' && crashed < crashes;
      if (isLost) crashed++;
      end(client, pending, isLost ? null : moment);
    }
  }
  return history;
}

/**
 * Generates a history that exhausts the budget. Every client's value is written twice, by calls
 * that span the history. The reads see the value change more often than that.
 */
export function generateHopeless(operations: number, clients: number): HistoryOperation[] {
  return Array.from({ length: operations }, (_, number): HistoryOperation => {
    const isWrite = number < 2 * clients;
    const value = number % clients;
    const begun = isWrite ? number : 4 * clients + 2 * number;
    return {
      ...begin(createClient(`C${value}`), begun, 'few'),
      name: isWrite ? 'write' : 'read',
      args: isWrite ? { value } : {},
      value: isWrite ? null : value,
      ended: isWrite ? 4 * clients + 2 * operations + number : begun + 1,
      outcome: 'ok',
    };
  });
}

/** Removes the linearization points, as in an imported history. */
export function withoutPoints(history: readonly HistoryOperation[]): HistoryOperation[] {
  return history.map((operation) => ({ ...operation, point: -1 }));
}

/** Changes the result of the first read at or after an index. */
export function corruptRead(
  history: readonly HistoryOperation[],
  from: number,
  value: Json,
): HistoryOperation[] {
  const isRead = ({ name, value: read }: HistoryOperation) => name === 'read' && read !== value;
  const position = history.findIndex((operation, index) => index >= from && isRead(operation));
  return history.map((operation, index) =>
    index === position ? { ...operation, value } : operation,
  );
}

interface Client {
  readonly name: string;
  process: number;
  pending: HistoryOperation | null;
}

function createClient(name: string): Client {
  return { name, process: 0, pending: null };
}

function begin(client: Client, moment: number, values: HistoryOptions['values']): HistoryOperation {
  const isWrite = draw('kind', moment, 2) === 0;
  const value = values === 'unique' ? moment : draw('value', moment, VALUES);
  client.pending = {
    node: client.name,
    process: client.process,
    name: isWrite ? 'write' : 'read',
    key: 'x',
    args: isWrite ? { value } : {},
    request: '',
    begun: moment,
    ended: Infinity,
    outcome: 'info',
    value: null,
    error: '',
    point: -1,
  };
  return client.pending;
}

/** After an unknown outcome, the client continues as a new process. */
function end(client: Client, operation: HistoryOperation, moment: number | null): void {
  client.pending = null;
  if (moment === null) client.process++;
  else Object.assign(operation, { ended: moment, outcome: 'ok' });
}

const rng = keyedRng(2012);

function draw(key: string, moment: number, limit: number): number {
  return rng.u32('crowd', key, moment) % limit;
}
