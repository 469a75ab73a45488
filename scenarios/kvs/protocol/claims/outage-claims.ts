/** Claims about broker crashes: which clients are cut off, and which errors they get. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import {
  serializeState,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { Observer } from '../../../../sim-core/checkers/claims/observer.ts';
import { eventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import { formatValue } from '../../../../sim-core/checkers/models/format-value.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { trackFailures, type FailureTracker, type Tree } from '../flux/index.ts';
import {
  ALL_IS_WRITTEN,
  COMMITTED_WITHOUT_ACK,
  OTHERS_ARE_CUT_OFF,
} from './words/outage-claim-words.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';

const CONNECTION_ERRORS: readonly string[] = ['ECONNRESET', 'EHOSTUNREACH'];

export interface Outage {
  /** The broker that crashes first, which may force others to restart. */
  readonly failed: NodeId;
  /** Clients of other brokers. */
  readonly clients: readonly NodeId[];
  readonly tree: Tree;
}

/**
 * Violated if the crash of `failed` cuts off a client of another broker. Ignores clients that lose
 * their broker for another reason, since the user may inject more faults.
 */
export function othersAreCutOff(outage: Outage): Claim {
  return {
    ...OTHERS_ARE_CUT_OFF,
    memory: {
      eventKinds: ['crash', 'restart', 'linkDown'],
      monitor: () => cutOffMonitor(outage, trackFailures(outage.tree, 'who is down')),
    },
    monitor: (onBreach) => cutOffMonitor(outage, trackFailures(outage.tree), onBreach),
  };
}

function cutOffMonitor(
  { failed, clients }: Outage,
  failures: FailureTracker,
  onBreach?: BreachListener,
): Monitor {
  const history = createHistoryRecorder();
  let hasFailed = false;
  let calls = 0;
  let violation: Judgement | null = null;
  return {
    see(event) {
      failures.see(event);
      if (event.kind === 'crash' && event.node === failed) hasFailed = true;
      const ended = history.see(event);
      // An idle client also counts as cut off.
      if (event.kind === 'linkDown' && clients.includes(event.node)) {
        const failure = failures.findCause(event);
        const sentence = `${failed} failed, and ${event.node} lost its broker.`;
        if (failure?.node === failed) {
          const found = violated(sentence, [failure.event, event.index]);
          violation = keepFirst(violation, found, onBreach);
        }
      }
      if (!ended || !clients.includes(ended.node) || !hasFailed) return;
      if (!CONNECTION_ERRORS.includes(ended.error)) calls++;
    },
    state: () => stateUntilDecided(violation, failures),
    verdict: () =>
      violation ?? holds(`No other client was cut off by a failure of ${failed}.`, calls),
  };
}

export function committedWithoutAck(): Claim {
  return {
    ...COMMITTED_WITHOUT_ACK,
    memory: { eventKinds: ['begin', 'end', 'committed'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      const committed = new Map<string, number>();
      return {
        see(event) {
          history.see(event);
          if (readFact(event, 'committed')) committed.set(event.request, event.index);
        },
        state: () => {
          const interrupted = history.operations.filter(
            ({ name, error }) => name === 'commit' && CONNECTION_ERRORS.includes(error),
          );
          return serializeState([
            history,
            toKeySet(committed),
            new Set(interrupted.map(({ request }) => request)),
          ]);
        },
        verdict() {
          const commits = history.operations.filter(({ name }) => name === 'commit');
          const unacknowledged = commits.filter(
            ({ error, request }) => CONNECTION_ERRORS.includes(error) && committed.has(request),
          );
          const first = reportFirst(
            unacknowledged,
            onBreach,
            (commit) => {
              const { node, key, args, error, begun, request } = commit;
              const subject = `${node}'s write of ${formatValue(args['value'] ?? null)} to ${key}`;
              const sentence = `${subject} was committed, but ${node} got ${nameError(error)}.`;
              return violated(
                sentence,
                toWitness([begun, committed.get(request) ?? begun]),
                commits.length,
              );
            },
            ({ begun }) => begun,
          );
          return first ?? holds('No commit that returned an error took effect.', commits.length);
        },
      };
    },
  };
}

/** @param last final value that must be committed, by key */
export function allIsWritten(last: Readonly<Record<string, string>>): Claim {
  const keys = Object.keys(last);
  const createObserver = (): Observer<Judgement | null> => {
    const done = new Map<string, number>();
    return {
      eventKinds: ['committed'],
      state: () => toKeySet(done),
      see(event) {
        const committed = readFact(event, 'committed');
        if (committed && last[committed.key] === committed.value)
          done.set(committed.key, event.index);
        const isComplete = keys.every((key) => done.has(key));
        return isComplete
          ? holds('Every final value was written.', keys.length, [...done.values()])
          : null;
      },
    };
  };
  return eventually(ALL_IS_WRITTEN, createObserver, 'At least one final value was never written.');
}
