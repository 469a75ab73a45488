/**
 * Claims about notifications. One client moves a job through its states, and another client follows
 * the job. Both report their views in `believes` facts, so the claims do not depend on the
 * notification mechanism.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { count, formatAlternatives } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { stateUntilDecided } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  EVERY_STATE_IN_ORDER,
  HEARS_THE_END,
  REACHES_THE_END,
  STATES_MISSED,
  WATCH_ENDED,
} from './words/claim-words.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';

export interface FollowedJob {
  /** Subject of the states, such as `job 7`. */
  readonly about: string;
  /** The client that changes the state. `follower` is the client to be notified. */
  readonly maker: string;
  readonly follower: string;
  readonly states: readonly string[];
}

interface StateReport {
  readonly value: Json;
  readonly event: number;
}

/**
 * States that were acknowledged, and states that the follower saw. Each counts once, because a
 * writer may retry and a new watch replays the log.
 */
interface StateHistory {
  readonly written: readonly StateReport[];
  readonly seen: readonly StateReport[];
}

export function statesMissed(followed: FollowedJob): Claim {
  const { follower, about } = followed;
  return checkedAtEnd(
    onStateHistory(STATES_MISSED, followed, ({ written, seen }, run) => {
      const missed = written.filter(({ value }) => !seen.some((report) => report.value === value));
      const [first] = missed;
      if (!first)
        return holds(
          `${follower} saw ${count(written.length, 'acknowledged state')}.`,
          written.length,
        );
      const subjects = missed.map(({ value }) => String(value));
      const next = seen.find(({ event }) => event > first.event);
      const witness = toWitness([
        ...missed.map(({ event }) => event),
        ...(next ? [next.event] : []),
      ]);
      const sentence = `${follower} never saw that ${about} was ${formatAlternatives(subjects)}.`;
      return judgeMissingEvent(sentence, run, { witness, subjects, premises: written.length });
    }),
  );
}

export function everyStateInOrder(followed: FollowedJob): Claim {
  const { follower, states } = followed;
  return checkedAtEnd(
    onStateHistory(EVERY_STATE_IN_ORDER, followed, ({ written, seen }, run) => {
      // The follower can see a state whose ack never reaches the writer.
      const getState = (index: number) => written[index]?.value ?? states[index];
      const index = seen.findIndex(({ value }, index) => value !== getState(index));
      const next = index < 0 ? seen.length : index;
      const wrong = seen[index];
      const expected = written[next];
      if (!wrong && seen.length >= written.length) {
        return holds(`${follower} saw ${count(seen.length, 'state')}, in order.`, seen.length);
      }
      const got = String(wrong?.value ?? 'nothing');
      const want = String(getState(next) ?? 'nothing');
      const witness = toWitness(
        [wrong, expected].flatMap((report) => (report ? [report.event] : [])),
      );
      const sentence = `${follower} saw ${got} instead of ${want}.`;
      if (wrong) return violated(sentence, witness, written.length);
      return judgeMissingEvent(sentence, run, { witness, premises: written.length });
    }),
  );
}

export function hearsTheEnd(followed: FollowedJob): Claim {
  const { follower, about, states } = followed;
  const last = states.at(-1) ?? '';
  return onStateHistory(HEARS_THE_END, followed, ({ seen, written }, run) => {
    const found = seen.find(({ value }) => value === last);
    if (found) return holds(`${follower} knows that ${about} is ${last}.`, 1, [found.event]);
    const sentence = written.some(({ value }) => value === last)
      ? `${follower} never saw that ${about} is ${last}.`
      : `${follower} never saw the state “${last}”, and no write of it was acknowledged.`;
    return judgeMissingEvent(sentence, run, { premises: 1 });
  });
}

export function reachesTheEnd(followed: FollowedJob): Claim {
  const { about, states } = followed;
  return onStateHistory(REACHES_THE_END, followed, ({ written }, run) => {
    const witness = written.map(({ event }) => event);
    if (written.length === states.length) {
      return holds(`${about} went through ${count(written.length, 'state')}.`, 1, witness);
    }
    const reached = count(written.length, 'acknowledged state');
    const sentence = `${about} went through ${reached} instead of ${states.length}.`;
    return judgeMissingEvent(sentence, run, {
      premises: 1,
      witness,
    });
  });
}

function onStateHistory(
  info: ClaimInfo,
  { about, maker, follower }: FollowedJob,
  verdict: (history: StateHistory, run: RunEnd) => Judgement,
): Claim {
  return {
    ...info,
    memory: { eventKinds: ['believes'] },
    monitor() {
      const written: StateReport[] = [];
      const seen: StateReport[] = [];
      return {
        see(event) {
          const belief = readFact(event, 'believes');
          if (belief?.about !== about) return;
          const report = { value: belief.value, event: event.index };
          const isNew = (reports: readonly StateReport[]) =>
            reports.every(({ value }) => value !== belief.value);
          if (event.node === maker && isNew(written)) written.push(report);
          if (event.node === follower && isNew(seen)) seen.push(report);
        },
        state: () => [written, seen].map((reports) => reports.map(({ value }) => value)),
        verdict: (run) => verdict({ written, seen }, run),
      };
    },
  };
}

/** Violated when a client reports, in a `noticed` fact, the error that ended its watch. */
export function watchEnded(): Claim {
  return {
    ...WATCH_ENDED,
    memory: { eventKinds: ['watches', 'noticed'] },
    monitor(onBreach) {
      let watches = 0;
      let ended: Judgement | null = null;
      return {
        see(event: TraceEvent) {
          if (readFact(event, 'watches')) watches++;
          const noticed = readFact(event, 'noticed');
          if (!noticed?.about.startsWith(WATCH_OF)) return;
          const error = nameError(String(noticed.value));
          const sentence = `${event.node}'s ${noticed.about} ended with ${error}.`;
          const found = violated(sentence, [event.index]);
          ended = keepFirst(ended, found, onBreach);
        },
        state: () => stateUntilDecided(ended, null),
        verdict: () =>
          ended ?? holds(`No watch ended with an error (${watches} started).`, watches),
      };
    },
  };
}

/** Prefix of `about` in the facts that report the end of a watch. */
const WATCH_OF = 'watch of ';
