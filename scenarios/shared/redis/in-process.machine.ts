/**
 * In-process Redis: the same commands on a local dictionary, with no latency and invisible to other
 * processes. It is a drop-in replacement for the client. It has no clock, so keys never expire.
 */
import { call, defineMachine, fact, update } from '../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import type { Command } from './commands.ts';
import { executeCommand, toClientResult, type Database, type Scripts } from './database.ts';
import type { CommandCall } from './messages.ts';

type Dictionary = {
  readonly db: Database;
  /** Number of commands that have written. */
  readonly writes: number;
};

const { createMachine } = defineMachine<Dictionary, CommandCall>()();

export function createInProcessMachine(scripts: Scripts) {
  const execute = ({ db }: Dictionary, { command }: CommandCall) =>
    executeCommand(db, command as Command, 0, scripts);
  const returnResult = (context: Dictionary, request: CommandCall): PartCall => {
    const payload = { ...toClientResult(execute(context, request).reply) };
    return { part: request.from, type: 'result', payload };
  };
  const write = (context: Dictionary, request: CommandCall): Partial<Dictionary> => {
    const { db, keys = [] } = execute(context, request);
    return keys.length === 0 ? { db } : { db, writes: context.writes + 1 };
  };
  const committed = (context: Dictionary, request: CommandCall): readonly Fact[] => {
    const { db, keys = [] } = execute(context, request);
    const base = { fact: 'committed', store: 'dictionary', version: context.writes + 1 } as const;
    return keys.map((key) => ({ ...base, key, value: db[key]?.value ?? null }));
  };
  return createMachine({
    id: 'dictionary',
    context: { db: {}, writes: 0 },
    on: { command: { actions: [call(returnResult), fact(committed), update(write)] } },
  });
}
