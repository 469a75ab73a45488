/** Claims about an announcement: which workers learn of it, and at what cost. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  projectMap,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import {
  timeUntil,
  eventCount,
  type Measure,
} from '../../../../sim-core/checkers/claims/measure.ts';
import { NEEDS_TIME } from '../../../../sim-core/checkers/claims/memory.ts';
import {
  eventually,
  judgeMissingEvent,
  onOperationEnd,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  EARLY_BIRD_NEVER_KNOWS,
  EVERYBODY_KNOWS,
  IT_IS_ANNOUNCED,
  LATE_JOINER_NEVER_KNOWS,
  MESSAGES,
  NOTIFIED_WITHOUT_VALUE,
  PROPAGATION_TIME,
} from './words/maintenance-claim-words.ts';

function isBelief(event: TraceEvent): boolean {
  return readFact(event, 'believes') !== null;
}

/**
 * Violated if a rank learns the announcement later than it adopts the new root, because it had to
 * fetch the value.
 */
export function notifiedWithoutValue(): Claim {
  return {
    ...NOTIFIED_WITHOUT_VALUE,
    memory: NEEDS_TIME,
    monitor(onBreach) {
      const notified = new Map<NodeId, { readonly at: number; readonly event: number }>();
      let beliefCount = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const { node, at, index } = event;
          if (readFact(event, 'adopted')) notified.set(node, { at, event: index });
          if (!isBelief(event)) return;
          beliefCount++;
          const before = notified.get(node);
          if (!before || before.at === at) return;
          const sentence = `${node} was notified of a change, but had to fetch the new value.`;
          violation = keepFirst(violation, violated(sentence, [before.event, index]), onBreach);
        },
        verdict: () =>
          violation ??
          holds(
            `${count(beliefCount, 'notification')} carried the whole announcement.`,
            beliefCount,
          ),
      };
    },
  };
}

export function everybodyKnows(recipients: readonly NodeId[]): Claim {
  return {
    ...EVERYBODY_KNOWS,
    memory: { eventKinds: ['believes'] },
    monitor() {
      const knowing = new Map<NodeId, number>();
      return {
        see(event) {
          if (isBelief(event)) knowing.set(event.node, event.index);
        },
        state: () => serializeState(toKeySet(knowing)),
        verdict(run) {
          const uninformed = recipients.filter((node) => !knowing.has(node));
          const witness = toWitness(knowing.values());
          if (uninformed.length === 0)
            return holds('All recipients learned of the announcement.', recipients.length, witness);
          const sentence = `${formatList(uninformed)} never learned of the announcement.`;
          return judgeMissingEvent(sentence, run, {
            witness,
            premises: recipients.length,
            subjects: uninformed,
          });
        },
      };
    },
  };
}

export function lateJoinerNeverKnows(workers: readonly NodeId[]): Claim {
  return neverKnows(
    LATE_JOINER_NEVER_KNOWS,
    workers,
    (firstRequest, announced) => announced < firstRequest,
  );
}

export function earlyBirdNeverKnows(workers: readonly NodeId[]): Claim {
  return neverKnows(
    EARLY_BIRD_NEVER_KNOWS,
    workers,
    (firstRequest, announced) => firstRequest < announced,
  );
}

/** @param isCovered compares the indexes of a worker's first request and the announcement's ack */
function neverKnows(
  info: typeof LATE_JOINER_NEVER_KNOWS,
  workers: readonly NodeId[],
  isCovered: (firstRequest: number, announced: number) => boolean,
): Claim {
  return {
    ...info,
    memory: { eventKinds: ['send', 'end', 'believes'], isAboutTheEnd: true },
    monitor() {
      const firstRequest = new Map<NodeId, number>();
      const knowing = new Set<NodeId>();
      let announced = -1;
      return {
        see(event) {
          const { kind, node, index } = event;
          if (kind === 'send' && workers.includes(node) && !firstRequest.has(node))
            firstRequest.set(node, index);
          if (kind === 'end' && event.why === 'ok' && announced < 0) announced = index;
          if (isBelief(event)) knowing.add(node);
        },
        state: () =>
          serializeState([
            announced >= 0,
            projectMap(firstRequest, (first) => 0 <= announced && announced < first),
            knowing,
          ]),
        verdict(run) {
          const covered = [...firstRequest].filter(
            ([, first]) => announced >= 0 && isCovered(first, announced),
          );
          const [missed] = covered.filter(([node]) => !knowing.has(node));
          if (!missed)
            return holds(`${count(covered.length, 'such worker')}, none missed.`, covered.length);
          const [node, first] = missed;
          const witness = toWitness([first, announced]);
          return judgeMissingEvent(`${node} never learned of the announcement.`, run, {
            witness,
            premises: covered.length,
          });
        },
      };
    },
  };
}

export function itIsAnnounced(): Claim {
  const observer = onOperationEnd(({ outcome, node, ended }) =>
    outcome === 'ok' ? holds(`${node}’s announcement was acknowledged.`, 1, [ended]) : null,
  );
  return eventually(IT_IS_ANNOUNCED, observer, 'No announcement was acknowledged.');
}

export function messages(): Measure {
  return eventCount(MESSAGES, ({ kind }) => kind === 'send');
}

/** Time from the announcement until each rank has learned of it. */
export function propagationTime(ranks: number): Measure {
  return timeUntil(
    PROPAGATION_TIME,
    ({ kind }) => kind === 'begin',
    () => {
      const knowing = new Set<string>();
      return (event) => isBelief(event) && knowing.add(event.node).size === ranks;
    },
  );
}
