/** The commands of a run's nodes: their list, their usage, and the validation of one. */
import { formatList } from '../base/text/format.ts';
import type { NodeId } from '../base/names.ts';
import { nearest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import type { ArgumentSpec, CommandSpec, CommandSpecs } from '../kernel/parts/command-spec.ts';
import type { Command } from '../network/faults.ts';

export type { ArgumentSpec };

export interface NodeCommand extends CommandSpec {
  readonly node: NodeId;
  readonly name: string;
}

interface CommandNode {
  readonly name: NodeId;
  readonly parts: readonly { readonly commands?: CommandSpecs }[];
}

/** Lists the commands in lane order, and then in the order of their declaration. */
export function listCommands(nodes: readonly CommandNode[]): NodeCommand[] {
  return nodes.flatMap(({ name: node, parts }) =>
    parts
      .flatMap(({ commands = {} }) => Object.entries(commands))
      .map(([name, spec]) => ({ node, name, ...spec })),
  );
}

/** "put ‹alias› ‹content›" */
export function formatUsage({ name, args }: Pick<NodeCommand, 'name' | 'args'>): string {
  return [name, ...args.map((one) => `‹${one.name}›`)].join(' ');
}

/** Returns a hint if the node has no such command, or if the arguments do not fit. */
export function findCommandError(command: Command, known: readonly NodeCommand[]): string | null {
  const { node, name, args } = command;
  const spec = known.find((one) => one.node === node && one.name === name);
  if (!spec) return describeUnknownCommand(command, known);
  const usage = `Write “${formatUsage(spec)}”.`;
  if (args.length > spec.args.length) {
    const extra = quoted(args[spec.args.length]);
    const advice =
      spec.isEvent && spec.args.length === 0
        ? 'To give it data, add an example to the machine’s option “events”.'
        : 'Put quotes around a value with spaces.';
    return `${name} has no use for ${extra}. ${usage} ${advice}`;
  }
  for (const [index, expected] of spec.args.entries()) {
    const given = args[index];
    if (given === undefined) return `${name} needs its ‹${expected.name}›. ${usage}`;
    const error = findArgumentError(given, expected);
    if (error !== null) return `The ‹${expected.name}› of ${name} ${error}.`;
  }
  return null;
}

function describeUnknownCommand({ node, name }: Command, known: readonly NodeCommand[]): string {
  const others = known.filter((one) => one.name === name).map((one) => one.node);
  const own = known.filter((one) => one.node === node).map((one) => one.name);
  const hint = others.length > 0 ? `${formatList(others)} can run it.` : suggestCommand(name, own);
  return `${node} has no command ${quoted(name)}. ${hint}`.trimEnd();
}

/** Names the command or the action that is spelt almost alike, or else lists the commands. */
export function suggestCommand(
  written: string,
  names: readonly string[],
  actions: readonly string[] = [],
): string {
  const near = nearest(written.toLowerCase(), [...names, ...actions]);
  if (near !== null) return `Did you mean ${near}?`;
  const known = [...new Set(names.length > 0 ? names : actions)];
  if (known.length === 0) return '';
  return `The ${known.length > 1 ? 'commands are' : 'only command is'} ${formatList(known)}.`;
}

function findArgumentError(given: string, { choices, isInteger }: ArgumentSpec): string | null {
  if (choices && !choices.includes(given))
    return `should be one of ${formatList(choices)}, not ${quoted(given)}`;
  if (isInteger && !/^-?\d{1,9}$/.test(given))
    return `should be a whole number of up to nine digits, not ${quoted(given)}`;
  return null;
}
