/**
 * In-process Redis: the same commands on a local dictionary, with no latency and invisible to other
 * processes. It is a drop-in replacement for the client. It has no clock, so keys never expire.
 */
import { call, chartOf, fact, update } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { Command } from './commands.ts';
import { carryOut, told, type Database, type Scripts } from './database.ts';
import type { CommandCall } from './messages.ts';

type Dictionary = {
  readonly db: Database;
  /** Number of commands that have written. */
  readonly writes: number;
};

const { createMachine } = chartOf<Dictionary, CommandCall>()();

export function inProcessChart(scripts: Scripts) {
  const carried = ({ db }: Dictionary, { command }: CommandCall) =>
    carryOut(db, command as Command, 0, scripts);
  const answer = (context: Dictionary, asked: CommandCall): PartCall => {
    const payload = { ...told(carried(context, asked).reply) };
    return { part: asked.from, type: 'result', payload };
  };
  const write = (context: Dictionary, asked: CommandCall): Partial<Dictionary> => {
    const { db, keys = [] } = carried(context, asked);
    return keys.length === 0 ? { db } : { db, writes: context.writes + 1 };
  };
  const committed = (context: Dictionary, asked: CommandCall): readonly Fact[] => {
    const { db, keys = [] } = carried(context, asked);
    const told = { fact: 'committed', store: 'dictionary', version: context.writes + 1 } as const;
    return keys.map((key) => ({ ...told, key, value: db[key]?.value ?? null }));
  };
  return createMachine({
    id: 'dictionary',
    context: { db: {}, writes: 0 },
    on: { command: { actions: [call(answer), fact(committed), update(write)] } },
  });
}
