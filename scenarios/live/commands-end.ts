/** The progress claim of a client that records each of its commands as an operation. */
import { count } from '../../sim-core/base/format.ts';
import type { NodeId } from '../../sim-core/base/names.ts';
import { holds, type Claim, type Monitor } from '../../sim-core/checkers/claim.ts';
import { judgeMissingEvent } from '../../sim-core/checkers/progress/eventually.ts';
import { isLeftOpen } from '../../sim-core/kernel/event.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';

export const EVERY_COMMAND_ENDS = 'every-command-ends';

const EVENT_KINDS = ['command', 'begin', 'end', 'crash'] as const;

/** A client that crashes forgets its commands, so they do not count. */
export function everyCommandEnds(sentence: string, source: string): Claim {
  return {
    name: EVERY_COMMAND_ENDS,
    kind: 'eventually',
    sentence,
    source,
    memory: { eventKinds: EVENT_KINDS, isAboutTheEnd: true },
    monitor: createMonitor,
  };
}

/** A client performs one command at a time, and begins the next as soon as one ends. */
function createMonitor(): Monitor {
  const waiting = new Map<NodeId, TraceEvent>();
  let commands = 0;
  return {
    eventKinds: EVENT_KINDS,
    see(event) {
      const { kind, node } = event;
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
