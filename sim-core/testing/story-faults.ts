/**
 * The fault and intervention commands that all protocol stories share:
 *
 *     crash S1                       also restart, pause, resume
 *     restart S1 empty               with an empty disk
 *     reset S1 S2                    breaks their connection
 *     wall S1 | S2 S3                a partition, until `heal`
 *     crash S1 @2 & restart S1 @3    at that many milliseconds into the chapter
 *     drop S1>S2 AppendEntries 2     the second such message; also duplicate
 *     delay 5 S1>S2 RequestVote 1
 */
import { ms, type Micros } from '../base/time.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import { at, type ScriptedFault } from '../kernel/schedule/script.ts';
import { crash, heal, partition, pause, restart, resume, type Fault } from '../network/faults.ts';

export function parseFaults(command: string, from: Micros): ScriptedFault[] {
  return command.split(' & ').flatMap((one) => {
    const [verb = '', ...words] = one.split(' ').filter((word) => !word.startsWith('@'));
    const fault = FAULTS[verb]?.(...words);
    return fault ? [at(from + parseOffset(one), fault)] : [];
  });
}

/** Reads the `@2` at the end of a command. */
export function parseOffset(command: string): Micros {
  return ms(Number(/ @(\d+)$/.exec(command)?.[1] ?? 0));
}

export function parseInterventions(command: string, delayUnit: Micros): Intervention[] {
  const found = /^(drop|duplicate|delay) (?:(\d+) )?(\w+)>(\w+) (.+) (\d+)$/.exec(command);
  if (!found) return [];
  const [, verb, by, from = '', to = '', type = '', number] = found;
  const message = { from, to, type, n: Number(number) - 1, copy: 0 };
  if (verb === 'delay') return [{ do: 'delay', by: Number(by) * delayUnit, ...message }];
  return [{ do: verb === 'drop' ? 'drop' : 'duplicate', ...message }];
}

const FAULTS: Readonly<Record<string, (...words: string[]) => Fault>> = {
  crash: (node) => crash(node),
  restart: (node, disk) => restart(node, disk === 'empty' ? disk : undefined),
  pause,
  resume,
  reset: (node, other) => ({ type: 'reset', between: [node, other] }),
  wall: (...words) => {
    const groups = words.join(' ').split(' | ');
    return partition(...groups.map((group) => group.split(' ')));
  },
  heal,
};
