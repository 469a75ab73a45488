/**
 * Claims about keys that are watched for changes. The writer reports the actual values and the
 * follower reports its view, both for each key and for their combined value.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  projectMap,
  countValues,
  type MonitorState,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { trackLostWrites, describeLostWrite, WRITE_EVENTS } from './lost-writes.ts';
import { KNOWS_IN_THE_END, STALE_PAIR, TRANSITION_MISSED } from './words/trigger-claim-words.ts';

export interface Trigger {
  readonly writer: NodeId;
  readonly follower: NodeId;
  /** The watched keys. One commit writes them all, and `:` joins their values. */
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
  /** The combined value after each commit, whether or not the writer got its ack. */
  readonly stored: readonly string[];
  /** A key whose last value was lost in a crash of rank 0, or null if there is none. */
  readonly lost: string | null;
}

export function stalePair(trigger: Trigger): Claim {
  const { about, first, follower } = trigger;
  return checkedAtEnd(
    onBeliefs(STALE_PAIR, trigger, ({ written, seen, stored }) => {
      const real = [
        first,
        ...stored,
        ...written.filter((belief) => belief.about === about).map(({ value }) => value),
      ];
      const acted = seen.filter((belief) => belief.about === about);
      const stale = acted.find(({ value }) => !real.includes(value));
      if (!stale) return holds(`${follower} acted ${count(acted.length, 'time')}.`, acted.length);
      const last = seen.findLast(({ event }) => event < stale.event);
      const believed = `${follower} believed that ${about} was ${String(stale.value)}`;
      const sentence = `${believed}, which it never was.`;
      return violated(sentence, [...(last ? [last.event] : []), stale.event], acted.length);
    }),
  );
}

export function transitionMissed(trigger: Trigger): Claim {
  const { points, follower } = trigger;
  return checkedAtEnd(
    onBeliefs(TRANSITION_MISSED, trigger, ({ written, seen }, run) => {
      const changes = written.filter((belief) => points.includes(belief.about));
      const isSeen = (change: Belief) =>
        seen.some(({ about, value }) => about === change.about && value === change.value);
      const missed = changes.filter((change) => !isSeen(change));
      const [first] = missed;
      if (!first) {
        return holds(`${follower} saw ${count(changes.length, 'change')}.`, changes.length);
      }
      const sentence = `${follower} never saw that ${first.about} was ${String(first.value)}.`;
      return judgeMissingEvent(sentence, run, { witness: [first.event], premises: changes.length });
    }),
  );
}

export function knowsInTheEnd(trigger: Trigger): Claim {
  const { about, follower } = trigger;
  return onBeliefs(KNOWS_IN_THE_END, trigger, ({ written, seen, stored, lost }, run) => {
    if (lost !== null) return holds(describeLostWrite(lost), 0);
    const [acknowledged, believed] = [written, seen].map((items) =>
      items.findLast((belief) => belief.about === about),
    );
    const actual = stored.at(-1) ?? acknowledged?.value ?? trigger.first;
    if (believed && actual === believed.value) {
      return holds(`${follower} knows that ${about} is ${String(actual)}.`, 1, [believed.event]);
    }
    return judgeMissingEvent(`${follower} does not know the current value of ${about}.`, run, {
      premises: 1,
    });
  });
}

/** Returns, for each subject, the values believed so far and the latest of them. */
function summarize(beliefs: readonly Belief[]): MonitorState {
  const values = new Map<string, readonly Json[]>();
  for (const { about, value } of beliefs) values.set(about, [...(values.get(about) ?? []), value]);
  return projectMap(values, (items) => [countValues(new Set(items)), items.at(-1)]);
}

function onBeliefs(
  info: ClaimInfo,
  { writer, follower, points }: Trigger,
  verdict: (beliefs: Beliefs, run: RunEnd) => Judgement,
): Claim {
  return {
    ...info,
    memory: { eventKinds: [...WRITE_EVENTS, 'believes'] },
    monitor() {
      const written: Belief[] = [];
      const seen: Belief[] = [];
      const lost = trackLostWrites(points);
      const parts = new Map<string, string>();
      const stored: string[] = [];
      return {
        see(event) {
          lost.see(event);
          const committed = readFact(event, 'committed');
          if (committed && points.includes(committed.key)) {
            parts.set(committed.key, String(committed.value).trim().split('\n').at(-1) ?? '');
            if (parts.size === points.length) {
              stored.push(points.map((key) => parts.get(key)).join(':'));
              parts.clear();
            }
          }
          const belief = readFact(event, 'believes');
          if (!belief) return;
          const { about, value } = belief;
          if (event.node === writer) written.push({ about, value, event: event.index });
          if (event.node === follower) seen.push({ about, value, event: event.index });
        },
        state: () => serializeState([summarize(written), summarize(seen), parts, stored, lost]),
        verdict: (run) => verdict({ written, seen, stored, lost: lost.key() }, run),
      };
    },
  };
}
