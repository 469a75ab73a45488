/** The options that each command's parser accepts. They come from the command table. */
import type { OptionSpec } from './arguments.ts';
import type { Option } from '../help/entry.js';
import { COMMANDS, type Command } from '../help/table.js';

/** @param parameters a lesson's parameters, which `run` takes as options */
export function getOptions(command: Command, parameters: readonly string[] = []): OptionSpec {
  const { options } = COMMANDS[command];
  const listNames = (kind: Option['kind']): string[] =>
    options.filter((option) => option.kind === kind).map(({ name }) => name);
  return {
    switches: listNames('switch'),
    values: [...listNames('value'), ...parameters],
    lists: listNames('list'),
    letters: Object.fromEntries(
      options.flatMap(({ name, letter }) => (letter ? [[name, letter]] : [])),
    ),
    advice: `Run “lightcone help ${command}” to see all.`,
  };
}
