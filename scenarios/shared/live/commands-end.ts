/** The progress claim of a client that records each of its commands as an operation. */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import { holds, type Claim, type Monitor } from '../../../sim-core/checkers/claims/claim.ts';
import { judgeMissingEvent } from '../../../sim-core/checkers/progress/eventually.ts';
import { isLeftOpen } from '../../../sim-core/kernel/events/event.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

export const EVERY_COMMAND_ENDS = 'every-command-ends';

const EVENT_KINDS = ['command', 'begin', 'end', 'crash'] as const;

/**
 * A client that crashes forgets its commands, so they do not count.
 * @param only the names of the commands and operations that wait for a result, if not all do
 */
export function everyCommandEnds(
  sentence: string,
  source: string,
  only?: readonly string[],
): Claim {
  return {
    name: EVERY_COMMAND_ENDS,
    kind: 'eventually',
    sentence,
    source,
    memory: { eventKinds: EVENT_KINDS, isAboutTheEnd: true },
    monitor: () => createMonitor(only),
  };
}

/** Extends a progress claim, so that it does not hold while a command is queued or unanswered. */
export function withQueuedCommands(claim: Claim): Claim {
  const { memory } = claim;
  const kinds = typeof memory === 'object' ? memory.eventKinds : undefined;
  return {
    ...claim,
    ...(kinds && { memory: { eventKinds: [...kinds, ...EVENT_KINDS], isAboutTheEnd: true } }),
    monitor() {
      const own = claim.monitor();
      const queue = createMonitor();
      return {
        see(event) {
          own.see(event);
          queue.see(event);
        },
        verdict(run) {
          const first = own.verdict(run);
          const second = queue.verdict(run);
          return first.outcome === 'holds' && second.outcome !== 'holds' ? second : first;
        },
      };
    },
  };
}

/** A client performs one command at a time, and begins the next as soon as one ends. */
function createMonitor(only?: readonly string[]): Monitor {
  const waiting = new Map<NodeId, TraceEvent>();
  let commands = 0;
  return {
    eventKinds: EVENT_KINDS,
    see(event) {
      const { kind, node } = event;
      if (only && kind !== 'crash' && !only.includes(getName(event))) return;
      if (kind === 'command') commands++;
      if (kind === 'begin' || (kind === 'command' && !waiting.has(node))) waiting.set(node, event);
      if (kind === 'crash' || (kind === 'end' && !isLeftOpen(event))) waiting.delete(node);
    },
    verdict(run) {
      const [first] = waiting.values();
      if (!first) {
        const sentence = `The clients got ${count(commands, 'command')}, and none is waiting.`;
        return holds(commands === 0 ? 'No client got a command.' : sentence, commands);
      }
      const what = first.kind === 'begin' ? first.type : 'command';
      const sentence = `${first.node} still waits for the result of its ${what}.`;
      return judgeMissingEvent(sentence, run, { witness: [first.index], premises: commands });
    },
  };
}

function getName({ kind, type, data }: TraceEvent): string {
  return kind === 'command' ? String(getFields(data)['name']) : type;
}
