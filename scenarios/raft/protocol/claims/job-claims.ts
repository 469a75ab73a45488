/**
 * Claims about jobs whose progress and results are in the log. Raft knows nothing about jobs, so
 * the monitors replay the log, executing each command once, to find what is recorded.
 */
import { formatEach } from '../../../../sim-core/base/text/format.ts';
import { holds, violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { serializeState, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { Observer } from '../../../../sim-core/checkers/claims/observer.ts';
import type { Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  NO_JOB_IS_LOST,
  RESULT_RECORDED_TWICE,
  EXECUTED_TWICE,
  STEPS_REDONE,
} from './claim-words.ts';
import type { AcceptResponse, ClaimResponse, JobCommand } from '../jobs/index.ts';
import type { Command } from '../nodes/messages.ts';
import type { StateMachine } from '../nodes/state-machine.ts';

export function executedTwice(): Claim {
  const describeDoneOnce = (times: number) => `${formatEach(times, 'step', 'done once')}.`;
  return firstBreach(EXECUTED_TWICE, describeDoneOnce, () => {
    const first = new Map<string, TraceEvent>();
    return {
      eventKinds: ['executed'],
      state: () => toKeySet(first),
      see(event) {
        const step = getStep(event);
        if (step === null) return null;
        const earlier = first.get(step);
        if (!earlier) first.set(step, event);
        if (!earlier) return 'fine';
        const sentence = `${earlier.node} did ${step}, and then ${event.node} did it again.`;
        return violated(sentence, [earlier.index, event.index]);
      },
    };
  });
}

/** @param machine the replicated state machine */ export function resultRecordedTwice(
  machine: StateMachine,
): Claim {
  return firstBreach(
    RESULT_RECORDED_TWICE,
    (times) => `${formatEach(times, 'result', 'the only one of its job')}.`,
    () => {
      const replay = replayCommands(machine);
      const first = new Map<string, { readonly client: string; readonly event: number }>();
      return {
        eventKinds: ['applied'],
        state: () => [replay.state(), toKeySet(first)],
        see(event) {
          const done = replay.see(event);
          if (!done || !isRecorded(done)) return null;
          const { job, client } = done;
          const known = first.get(job);
          if (!known) first.set(job, { client, event: event.index });
          if (!known) return 'fine';
          const sentence =
            `${known.client}’s result for ${job} was ` + `recorded, and then ${client}’s.`;
          return violated(sentence, [known.event, event.index]);
        },
      };
    },
  );
}

/** @param machine the replicated state machine */ export function noJobIsLost(
  machine: StateMachine,
): Claim {
  return {
    ...NO_JOB_IS_LOST,
    memory: { eventKinds: ['applied'] },
    monitor() {
      const replay = replayCommands(machine);
      const added = new Map<string, number>();
      const results = new Map<string, number>();
      return {
        see(event) {
          const done = replay.see(event);
          if (done?.command.op === 'add') added.set(done.job, event.index);
          if (done && isRecorded(done)) results.set(done.job, event.index);
        },
        state: () => serializeState([replay.state(), toKeySet(added), toKeySet(results)]),
        verdict(run) {
          const missing = [...added.keys()].filter((job) => !results.has(job));
          if (added.size === 0) return judgeMissingEvent('No submitted job was recorded.', run);
          const witness = toWitness([...added.values(), ...results.values()]);
          const premises = added.size;
          if (missing.length === 0) {
            return holds(`${formatEach(premises, 'job', 'finished')}.`, premises, witness);
          }
          const sentence = `No result was recorded for ${missing.join(', ')}.`;
          return judgeMissingEvent(sentence, run, { witness, premises });
        },
      };
    },
  };
}

/** Counts repeated steps. The value is null if there are none, and the job was never reassigned. */
export function stepsRedone(machine: StateMachine): Measure {
  return {
    ...STEPS_REDONE,
    gauge() {
      const replay = replayCommands(machine);
      const seen = new Set<string>();
      let redone = 0;
      let isReassigned = false;
      return {
        see(event) {
          const { command, response } = replay.see(event) ?? {};
          if (command?.op === 'claim')
            isReassigned ||= ((response as ClaimResponse).assignment ?? 0) > 1;
          const step = getStep(event);
          if (step !== null && seen.has(step)) redone++;
          if (step !== null) seen.add(step);
        },
        value: () => (isReassigned || redone > 0 ? redone : null),
      };
    },
  };
}

/** Returns the step that a worker executed, or null. Commands that servers execute are ignored. */
function getStep(event: TraceEvent): string | null {
  return event.part === 'work' ? (readFact(event, 'executed')?.request ?? null) : null;
}

interface ExecutedCommand {
  readonly command: JobCommand;
  readonly response: unknown;
  /** Empty if the command names no job. */
  readonly job: string;
  readonly client: string;
}

function isRecorded({ command, response }: ExecutedCommand): boolean {
  return command.op === 'finish' && (response as AcceptResponse).accepted;
}

/**
 * Replays the log. For an event that executes a command for the first time, returns the command and
 * its response.
 */
function replayCommands(machine: StateMachine): Observer<ExecutedCommand | null> {
  let state = machine.initial;
  let last = 0;
  const known = new Map<string, number>();
  return {
    eventKinds: ['applied'],
    state: () => [state, last, known],
    see(event) {
      const applied = readFact(event, 'applied');
      // Every server applies every entry, so only the first to do so counts.
      if (!applied || applied.index <= last) return null;
      last = applied.index;
      const logged = applied.command as Command | null; // Log entries have this shape.
      if (!logged || logged.sequenceNum <= (known.get(logged.clientId) ?? 0)) return null;
      known.set(logged.clientId, logged.sequenceNum);
      const [next, response] = machine.apply(state, logged.command);
      state = next;
      const command = logged.command as JobCommand;
      return {
        command,
        response,
        job: 'job' in command ? command.job : '',
        client: logged.clientId,
      };
    },
  };
}
