/**
 * PostgreSQL, as far as FlowKit’s cache needs it: queries that run for a while, tables and rows
 * that others see at the commit, who waits for whose transaction, and a pool of connections.
 *
 * Left out: everything else, its own search for deadlocks too. The circles that the lessons are
 * about go through a second system, and it would not see them.
 */
import type { NodeId } from '../../base/names.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import type { PartCall } from '../../kernel/effects.ts';
import { connectionsChart } from './client.machine.ts';
import type { Statement } from './messages.ts';
import { postgresChart } from './postgres.machine.ts';
import { queriesChart, queryChart, type Query } from './queries.machine.ts';

export type { Statement } from './messages.ts';

const plain = { timers: {}, durable: [] };

export function postgres(name: NodeId): NodeSpec {
  return defineNode(name, 'databases', [
    definePart({ name: 'postgres', machine: postgresChart, ...plain }),
    definePart({ name: 'queries', machine: queriesChart, ...plain }),
    definePart({
      name: 'query',
      machine: queryChart,
      durable: [],
      instances: true,
      timers: { runs: (context) => (context as unknown as Query).takes },
    }),
  ]);
}

/** A process’s connections, as its part `database`. @param size how many it may have at once */
export function connections(server: NodeId, size: number): Part {
  return definePart({
    name: 'database',
    machine: connectionsChart,
    options: { server, size },
    ...plain,
  });
}

/** Answered with a `result` once there is a connection. @param by on whose behalf */
export function connect(by: string): PartCall {
  return { part: 'database', type: 'connect', payload: { by } };
}

export function disconnect(by: string): PartCall {
  return { part: 'database', type: 'disconnect', payload: { by } };
}

/** Answered with a `result`. @param second whether it goes over its second connection */
export function execute(by: string, statement: Statement, second = false): PartCall {
  const payload = { by, statement: { ...statement }, ...(second ? { second } : {}) };
  return { part: 'database', type: 'execute', payload };
}
