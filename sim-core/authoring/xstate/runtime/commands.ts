/** A machine's events as the commands of a live run, and the events of its child machines. */
import { getItem } from '../../../base/checked.ts';
import { MAX_ARGUMENTS, type ArgumentSpec } from '../../../kernel/parts/command-spec.ts';
import { pack, unpack } from '../../program/data.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import { matchesType, nameChild, type MachineDeclaration } from '../../program/machine.ts';
import { isRecord, type Options } from '../../runtime/arguments.ts';
import { show } from '../../runtime/environment/show.ts';
import { findArgument, readArguments } from '../../runtime/declare/command.ts';
import type { Chart, MachineSource } from './definition.ts';

const WILDCARD = /(^|\.)\*$/;
const MAX_TYPE_LENGTH = 120;

/** Machines that each invoke another twice multiply quickly. */
const MAX_CHILDREN = 100_000;
const TOO_MANY_CHILDREN = 'The machine can invoke over 100,000 child machines, at all its levels.';

export interface EventCommand {
  readonly name: string;
  readonly args: readonly ArgumentSpec[];
  /** Returns the event for the words that a user gives. */
  readonly read: (words: unknown) => Options;
}

/** @param given the option `events`, which has an example of each event with data */
export function declareEvents(types: readonly string[], given: unknown): EventCommand[] {
  const examples: Options = Object(given);
  for (const [type, example] of Object.entries(examples)) {
    if (!matchesType(types, type))
      throw new UsageError(`The machine has no event “${type}”. ${suggestName(type, types)}`);
    if (!isRecord(example) && typeof example !== 'function')
      throw new UsageError(`The example of “${type}” should be an object, not ${show(example)}.`);
  }
  const exact = [...types, ...Object.keys(examples)].filter((type) => !WILDCARD.test(type));
  const commands = exact.map((type) => {
    const example = Object.hasOwn(examples, type) ? examples[type] : {};
    const command = toCommand(type, isRecord(example) ? { ...example } : {});
    return [command.name, command] as const;
  });
  return [...new Map(commands).values()];
}

/** A field that cannot be an argument, such as a list, always has its example's value. */
function toCommand(type: string, { type: _, ...example }: Options): EventCommand {
  const packed = pack(example, `events.${type}`);
  const args = Object.entries(example)
    .filter(
      ([name, value]) => /^[\p{L}\p{N}][\p{L}\p{N}_]{0,39}$/u.test(name) && !Array.isArray(value),
    )
    .flatMap(([name, value]) => findArgument(name, value) ?? [])
    .slice(0, MAX_ARGUMENTS);
  return {
    // The console splits a line at spaces.
    name: type.replace(/\s+/gu, '-'),
    args,
    read: (words) => ({ ...Object(unpack(packed)), ...readArguments(args, words), type }),
  };
}

/** Lets a message or a command such as `payment/RETRY` reach a child machine, as a screen can. */
export function listRoutes({ charts }: MachineSource, own: Chart): MachineDeclaration['routes'] {
  const routes = new Map<string, { type: string; paths: string[] }>();
  let visits = 0;
  const visit = (chart: Chart, prefixes: string, path: string, above: readonly Chart[]): void => {
    for (const { prefix, id, child } of chart.machines) {
      if (++visits > MAX_CHILDREN) throw new UsageError(TOO_MANY_CHILDREN);
      const inner = getItem(charts, child + 1);
      const innerPath = nameChild(path, id);
      if (above.includes(inner)) continue;
      for (const type of inner.events) {
        const name = `${prefixes}${prefix}/${type}`;
        if (WILDCARD.test(type) || own.events.has(name) || name.length > MAX_TYPE_LENGTH) continue;
        const paths = new Set([...(routes.get(name)?.paths ?? []), innerPath]);
        routes.set(name, { type, paths: [...paths] });
      }
      visit(inner, `${prefixes}${prefix}/`, innerPath, [...above, inner]);
    }
  };
  visit(own, '', '', []);
  return Object.fromEntries(routes);
}
