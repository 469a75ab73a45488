/** Crash recovery. Committed tables and rows survive a restart, and every session ends. */
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import { EMPTY, type Postgres } from './locking.ts';

export function recover({ restored }: PartInput): Postgres {
  const { disk = EMPTY.disk } = (restored ?? {}) as Partial<Postgres>;
  return { ...EMPTY, ...disk, disk };
}

/** Updates the state that a restart would find. Writing it takes no time. */
export function save({ tables, rows, sessions, closed }: Postgres): Partial<Postgres> {
  const ended = [...new Set([...closed, ...Object.keys(sessions)])].sort();
  return { disk: { tables: selectCommitted(tables), rows: selectCommitted(rows), closed: ended } };
}

function selectCommitted(creators: Postgres['tables']): Postgres['tables'] {
  return Object.fromEntries(Object.entries(creators).filter(([, creator]) => creator === ''));
}
