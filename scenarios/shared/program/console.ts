/** A client program that passes a user's commands to a client library, one at a time. */
import type { CommandInput, CommandSpec } from '../../../sim-core/kernel/parts/command-spec.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../sim-core/kernel/parts/part.ts';
import { programPart } from './index.ts';

export interface ConsoleCommand extends CommandSpec {
  readonly call: (...args: string[]) => PartCall;
  /** The facts to record when the result arrives. Some claims read only such facts. */
  readonly facts?: (outcome: string, ...args: string[]) => readonly Fact[];
  /** True if no `result` follows, as for a watch, or if the library has its own queue. */
  readonly isAsync?: true;
}

type Line = Pick<CommandInput, 'name' | 'args'>;
/** The first line is in progress. */
type Memory = { readonly queue: readonly Line[] };
type Input = CommandInput | { readonly type: 'result'; readonly outcome: string };

export function consoleProgram(commands: Readonly<Record<string, ConsoleCommand>>): Part {
  const toCall = (line?: Line) => (line && commands[line.name]?.call(...line.args)) ?? [];
  const part = programPart<Memory, Input>({
    memory: { queue: [] },
    begins: 'ready',
    timers: {},
    states: {
      ready: {
        on: {
          command: [
            {
              if: (_, { name }) => commands[name]?.isAsync === true,
              asks: (_, line) => toCall(line),
            },
            {
              learns: ({ queue }, { name, args }) => ({ queue: [...queue, { name, args }] }),
              asks: ({ queue }) => (queue.length === 1 ? toCall(queue[0]) : []),
            },
          ],
          result: {
            states: ({ queue: [line] }, { outcome }) =>
              (line && commands[line.name]?.facts?.(outcome, ...line.args)) ?? [],
            learns: ({ queue }) => ({ queue: queue.slice(1) }),
            asks: ({ queue }) => toCall(queue[0]),
          },
        },
      },
    },
  });
  const specs = Object.entries(commands).map(([name, { about, args }]) => [name, { about, args }]);
  return { ...part, commands: Object.fromEntries(specs) };
}
