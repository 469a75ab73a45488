/**
 * Claims about keys that are watched for changes. The writer reports the actual values and the
 * follower reports its view, both for each key and for their combined value.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
  type RunEnd,
} from '../../checkers/claim.ts';
import { asData, byKey, inAnyOrder, type Keepable } from '../../checkers/kept.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { stated } from '../../checkers/stated.ts';
import { gatherLostWrites, lostWords, WRITES } from './lost-writes.ts';
import { KNOWS_IN_THE_END, STALE_PAIR, TRANSITION_MISSED } from './trigger-claim-words.ts';

export interface Trigger {
  readonly writer: NodeId;
  readonly follower: NodeId;
  /** The watched keys. */
  readonly points: readonly string[];
  /** Name of the combined value. `first` is its initial value. */
  readonly about: string;
  readonly first: string;
}

interface Belief {
  readonly about: string;
  readonly value: Json;
  readonly event: number;
}

interface Beliefs {
  readonly written: readonly Belief[];
  readonly seen: readonly Belief[];
  /** A key whose last value rank 0 has lost. */
  readonly lost: string | null;
}

export function stalePair(trigger: Trigger): Claim {
  const { about, first, follower } = trigger;
  return aboutTheEnd(
    onBeliefs(STALE_PAIR, trigger, ({ written, seen }) => {
      const real = [
        first,
        ...written.filter((one) => one.about === about).map(({ value }) => value),
      ];
      const acted = seen.filter((one) => one.about === about);
      const stale = acted.find(({ value }) => !real.includes(value));
      if (!stale) return holds(`${follower} acted ${count(acted.length, 'time')}.`, acted.length);
      const last = seen.findLast(({ event }) => event < stale.event);
      const taken = `${follower} believed that ${about} was ${String(stale.value)}`;
      const sentence = `${taken}, which it never was.`;
      return violated(sentence, [...(last ? [last.event] : []), stale.event], acted.length);
    }),
  );
}

export function transitionMissed(trigger: Trigger): Claim {
  const { points, follower } = trigger;
  return aboutTheEnd(
    onBeliefs(TRANSITION_MISSED, trigger, ({ written, seen }, run) => {
      const changes = written.filter((one) => points.includes(one.about));
      const isHeard = (change: Belief) =>
        seen.some(({ about, value }) => about === change.about && value === change.value);
      const missed = changes.filter((change) => !isHeard(change));
      const [first] = missed;
      if (!first) {
        return holds(`${follower} saw ${count(changes.length, 'change')}.`, changes.length);
      }
      const sentence = `${follower} never saw that ${first.about} was ${String(first.value)}.`;
      return notYet(sentence, run, { witness: [first.event], premises: changes.length });
    }),
  );
}

export function knowsInTheEnd(trigger: Trigger): Claim {
  const { about, follower } = trigger;
  return onBeliefs(KNOWS_IN_THE_END, trigger, ({ written, seen, lost }, run) => {
    if (lost !== null) return holds(lostWords(lost), 0);
    const [is, taken] = [written, seen].map((all) => all.findLast((one) => one.about === about));
    if (is && taken && is.value === taken.value) {
      return holds(`${follower} knows that ${about} is ${String(is.value)}.`, 1, [taken.event]);
    }
    return notYet(`${follower} does not know the current value of ${about}.`, run, { premises: 1 });
  });
}

/** Returns all values and the latest one, by subject. */
function valuesOf(beliefs: readonly Belief[]): Keepable {
  const values = new Map<string, readonly Json[]>();
  for (const { about, value } of beliefs) values.set(about, [...(values.get(about) ?? []), value]);
  return byKey(values, (all) => [inAnyOrder(new Set(all)), all.at(-1)]);
}

function onBeliefs(
  words: ClaimWords,
  { writer, follower, points }: Trigger,
  verdict: (beliefs: Beliefs, run: RunEnd) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: [...WRITES, 'believes'] },
    monitor() {
      const [written, heard]: [Belief[], Belief[]] = [[], []];
      const lost = gatherLostWrites(points);
      return {
        see(event) {
          lost.see(event);
          const belief = stated(event, 'believes');
          if (!belief) return;
          const { about, value } = belief;
          if (event.node === writer) written.push({ about, value, event: event.index });
          if (event.node === follower) heard.push({ about, value, event: event.index });
        },
        state: () => asData([valuesOf(written), valuesOf(heard), lost]),
        verdict: (run) => verdict({ written, seen: heard, lost: lost.key() }, run),
      };
    },
  };
}
