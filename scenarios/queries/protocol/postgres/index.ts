/**
 * The subset of PostgreSQL that FlowKit's cache needs: long-running queries, tables and rows that
 * become visible at commit, waits between transactions, and a connection pool.
 *
 * Everything else is omitted, including deadlock detection. The wait cycles in the lessons pass
 * through a second system, so PostgreSQL could not detect them.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../../sim-core/kernel/parts/part.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { connectionsMachine } from './client.machine.ts';
import type { Statement } from './messages.ts';
import { postgresMachine } from './postgres.machine.ts';
import { queriesMachine, queryMachine, type Query } from './queries.machine.ts';

export { CONNECTION_LOST } from './messages.ts';

const PART_DEFAULTS = { timers: {}, durable: [] };

export function postgres(name: NodeId): NodeSpec {
  return defineNode(name, 'databases', [
    // A `persist` would add an event to every released run.
    definePart({ name: 'postgres', machine: postgresMachine, ghost: 'disk', ...PART_DEFAULTS }),
    definePart({ name: 'queries', machine: queriesMachine, ...PART_DEFAULTS }),
    definePart({
      name: 'query',
      machine: queryMachine,
      durable: [],
      instances: true,
      timers: { runs: (context) => (context as unknown as Query).takes },
    }),
  ]);
}

/** Creates a process's connection pool, as the part `database`. @param size the pool size */
export function connections(server: NodeId, size: number): Part {
  return definePart({
    name: 'database',
    machine: connectionsMachine,
    options: { server, size },
    // A session's name must not be reused after a restart.
    ghost: 'losses',
    ...PART_DEFAULTS,
  });
}

/** Requests a connection. A `result` call follows once one is free. @param by the job or user */
export function connect(by: string): PartCall {
  return { part: 'database', type: 'connect', payload: { by } };
}

export function disconnect(by: string): PartCall {
  return { part: 'database', type: 'disconnect', payload: { by } };
}

/** Executes a statement. A `result` call follows. @param second use the second connection */
export function execute(by: string, statement: Statement, second = false): PartCall {
  const payload = { by, statement: { ...statement }, ...(second ? { second } : {}) };
  return { part: 'database', type: 'execute', payload };
}
