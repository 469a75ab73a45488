/** `sim.byzantine`: declares which nodes may be traitors, and how they may lie. */
import type { ByzantineDeclaration } from '../../program/declaration.ts';
import { findLine, suggestName, UsageError } from '../../program/errors.ts';
import { toInteger, toOptions } from '../arguments.ts';
import { packLies } from '../byzantine.ts';
import { MAX_OPTIONS } from '../choices.ts';
import { resolveSome } from './faults.ts';
import { canReceive, type ByzantineDefinition, type Definition } from '../definition.ts';

export function declareByzantine(
  definition: Definition,
  who: unknown,
  given: unknown,
): ByzantineDeclaration {
  if (definition.byzantine) throw new UsageError('A protocol can call sim.byzantine only once.');
  const options = toOptions(given, 'sim.byzantine', ['count', 'lies']);
  const nodes = resolveSome(definition, who);
  const machine = nodes.find((node) => definition.roleByNode.get(node)?.machine);
  if (machine !== undefined) {
    throw new UsageError(`${machine} is a machine, which cannot be a traitor. Use sim.role.`);
  }
  const count = toInteger(options['count'] ?? 1, '“count”', 0, nodes.length);
  const declared = { line: findLine(definition.file), nodes, count };
  definition.byzantine = {
    ...declared,
    sets: listSets(nodes, count),
    lies: toLies(options['lies']),
  };
  return declared;
}

/** Rejects lies about a type that no role receives, once all handlers are known. */
export function checkLies({ byzantine, roles }: Definition): void {
  for (const type of byzantine?.lies.keys() ?? []) {
    if (roles.some((role) => canReceive(role, type))) continue;
    const types = [...new Set(roles.flatMap(({ messages }) => [...messages.keys()]))];
    throw new UsageError(
      `No role receives “${type}”. ${suggestName(type, types)}`,
      byzantine?.line,
    );
  }
}

function toLies(given: unknown): ByzantineDefinition['lies'] {
  const isRecord = typeof given === 'object' && given !== null && !Array.isArray(given);
  const entries: [string, unknown][] = isRecord ? Object.entries(given) : [];
  if (entries.length === 0) {
    throw new UsageError(
      'sim.byzantine needs “lies” by message type, as in { vote: [{ yes: false }] }.',
    );
  }
  return new Map(
    entries.map(([type, lies]) => {
      if (typeof lies === 'function') return [type, (...args: unknown[]) => lies(...args)];
      if (packLies(lies, type).length > 0) return [type, () => lies];
      throw new UsageError(`The list of lies for “${type}” is empty, so it would have no effect.`);
    }),
  );
}

function listSets(nodes: readonly string[], count: number): string[][] {
  if (count === 0) return [[]];
  const sets: string[][] = [];
  nodes.slice(0, nodes.length - count + 1).forEach((node, index) => {
    sets.push(...listSets(nodes.slice(index + 1), count - 1).map((rest) => [node, ...rest]));
    if (sets.length > MAX_OPTIONS) {
      throw new UsageError('There are over 1,000 possible sets of traitors. Name fewer nodes.');
    }
  });
  return sets;
}
