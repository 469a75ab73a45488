/**
 * Claims about streams. A client records the value it assembled as a belief. Versions come from the
 * server's facts.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import {
  projectMap,
  countValues,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../sim-core/checkers/claims/observer.ts';
import {
  eventually,
  judgeMissingEvent,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { getField, isFact, getValue, getVersion } from './claims.ts';
import {
  CONFLICT_IS_REPORTED,
  MIXED_CONTENT_ACCEPTED,
  MIXED_CONTENT_WOULD_BE_SEEN,
  REOPEN_COMPLETES,
  STREAM_ENDS,
} from './words/stream-claim-words.ts';

/** @param contents initial values of the entries */
export function mixedContentAccepted(contents: Readonly<Record<string, string>>): Claim {
  return {
    ...MIXED_CONTENT_ACCEPTED,
    memory: { eventKinds: ['committed', 'believes'] },
    monitor(onBreach) {
      const held = new Map(
        Object.entries(contents).map(([key, one]) => [key, new Set<Json>([one])]),
      );
      let taken = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const key = getField(event, 'key');
          if (isFact(event, 'committed')) {
            held.set(key, (held.get(key) ?? new Set<Json>()).add(getValue(event)));
          }
          if (!isFact(event, 'believes')) return;
          taken++;
          const isWhole = held.get(getField(event, 'about'))?.has(getValue(event));
          if (!isWhole) violation = keepFirst(violation, neverHeld(event), onBreach);
        },
        state: () => stateUntilDecided(violation, projectMap(held, countValues)),
        verdict() {
          const whole = `${count(taken, 'complete read')}, each of a single version.`;
          return (
            violation ?? holds(taken === 0 ? 'No client read a complete entry.' : whole, taken)
          );
        },
      };
    },
  };
}

function neverHeld(event: TraceEvent): Judgement {
  const about = getField(event, 'about');
  const value = getField(event, 'value').trim();
  const sentence = `${event.node} read “${value}” from ${about}, which never held that value.`;
  return violated(sentence, [event.index]);
}

/** Violated when a stream gets a conflict after it has already read something. */
export function mixedContentWouldBeSeen(): Claim {
  return aboutStreams(MIXED_CONTENT_WOULD_BE_SEEN, {
    check({ call, changed }) {
      const offset = Number(call.args['offset']);
      if (call.error !== 'conflict' || offset === 0) return null;
      const read = `${call.node} was ${count(offset, 'character')} into ${call.key}`;
      const sentence = `${read} when it found that the entry had changed.`;
      return violated(sentence, toWitness([changed, call.ended]));
    },
    fine: ({ pieces }) =>
      holds(`${count(pieces, 'chunk')} read. No stream failed halfway with a conflict.`, pieces),
  });
}

/** A chunk comes from the version that its stream opened, or the call fails. */
export function conflictIsReported(): Claim {
  return aboutStreams(CONFLICT_IS_REPORTED, {
    check({ call, version }) {
      const token = call.args['token'];
      if (call.outcome !== 'ok' || version === token) return null;
      const stream = `${call.node} was streaming version ${String(token)} of ${call.key}`;
      const sentence = `${stream} and got a chunk of version ${version}.`;
      return violated(sentence, [call.ended]);
    },
    fine({ conflicts }) {
      const summary =
        `${count(conflicts, 'stream')} got a conflict on ` + 'the next call after a change.';
      return holds(
        conflicts === 0 ? 'No stream got a conflict or a chunk of another version.' : summary,
        conflicts,
      );
    },
  });
}

/** A completed `get_stream` call. */
interface ChunkRead {
  readonly call: HistoryOperation;
  /** The version that the chunk was read from. */
  readonly version: number;
  /** Event index of the entry's last write, or -1. */
  readonly changed: number;
}

interface StreamTally {
  readonly pieces: number;
  readonly conflicts: number;
}

interface StreamRules {
  readonly check: (piece: ChunkRead) => Judgement | null;
  readonly fine: (tally: StreamTally) => Judgement;
}

function aboutStreams(words: ClaimInfo, { check, fine }: StreamRules): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end', 'read'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      const versions = new Map<string, number>();
      const changes = new Map<string, number>();
      const tally = { pieces: 0, conflicts: 0 };
      let violation: Judgement | null = null;
      return {
        see(event) {
          if (isFact(event, 'read')) versions.set(event.request, getVersion(event));
          if (isFact(event, 'committed')) changes.set(getField(event, 'key'), event.index);
          const call = history.see(event);
          if (call?.name !== 'get_stream') return;
          if (call.outcome === 'ok') tally.pieces++;
          if (call.error === 'conflict') tally.conflicts++;
          const version = versions.get(call.request) ?? 0;
          violation = keepFirst(
            violation,
            check({ call, version, changed: changes.get(call.key) ?? -1 }),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, [history, versions]),
        verdict: () => violation ?? fine(tally),
      };
    },
  };
}

/** Holds vacuously if nothing changed, because no stream had to be reopened. */
export function reopenCompletes(): Claim {
  return {
    ...REOPEN_COMPLETES,
    memory: { eventKinds: ['begin', 'believes'] },
    monitor() {
      const opened: number[] = [];
      let found: Judgement | null = null;
      return {
        see(event) {
          if (event.kind === 'begin' && event.type === 'open_stream') opened.push(event.index);
          if (!isFact(event, 'believes')) return;
          const sentence = `${event.node} reached the end with ${count(opened.length, 'stream')}.`;
          found ??= holds(sentence, opened.length - 1, [event.index]);
        },
        state: () => stateUntilDecided(found, Math.min(opened.length, 2)),
        verdict(run) {
          if (found) return found;
          const again = opened.slice(1);
          if (again.length === 0) return holds('No stream was reopened.', 0);
          const sentence = 'No stream reached its end.';
          return judgeMissingEvent(sentence, run, { witness: again, premises: again.length });
        },
      };
    },
  };
}

export function streamEnds(): Claim {
  const evidence = statelessObserver(['believes', 'noticed'], (event) => {
    const isEnd = isFact(event, 'believes') || isFact(event, 'noticed');
    return isEnd ? holds(`${event.node} knows how its stream ended.`, 1, [event.index]) : null;
  });
  return eventually(STREAM_ENDS, evidence, 'No client knows how its stream ended.');
}
