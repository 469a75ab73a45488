/** Claims about an announcement: which workers learn of it, and at what cost. */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { asData, byKey, keysOf } from '../../checkers/kept.ts';
import { howLong, howMany, type Measure } from '../../checkers/measure.ts';
import { NEEDS_TIME } from '../../checkers/memory.ts';
import { eventually, notYet, onOperationEnd } from '../../checkers/progress/eventually.ts';
import { inOrder, stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  EARLY_BIRD_NEVER_KNOWS,
  EVERYBODY_KNOWS,
  IT_IS_ANNOUNCED,
  LATE_JOINER_NEVER_KNOWS,
  MESSAGES,
  TOLD_THAT_AND_NOT_WHAT,
  UNTIL_THE_LAST_KNEW,
} from './maintenance-claim-words.ts';

function knows(event: TraceEvent): boolean {
  return stated(event, 'believes') !== null;
}

/** A rank adopts a new root as soon as it is notified, but may still have to fetch its contents. */
export function toldThatAndNotWhat(): Claim {
  return {
    ...TOLD_THAT_AND_NOT_WHAT,
    memory: NEEDS_TIME,
    monitor() {
      const told = new Map<NodeId, { readonly at: number; readonly event: number }>();
      let known = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const { node, at, index } = event;
          if (stated(event, 'adopted')) told.set(node, { at, event: index });
          if (!knows(event)) return;
          known++;
          const before = told.get(node);
          if (!before || before.at === at) return;
          const sentence = `${node} was notified of a change, but had to fetch the new value.`;
          broken ??= violated(sentence, [before.event, index]);
        },
        verdict: () =>
          broken ?? holds(`${count(known, 'notification')} carried the whole announcement.`, known),
      };
    },
  };
}

export function everybodyKnows(all: readonly NodeId[]): Claim {
  return {
    ...EVERYBODY_KNOWS,
    memory: { eventKinds: ['believes'] },
    monitor() {
      const knowing = new Map<NodeId, number>();
      return {
        see(event) {
          if (knows(event)) knowing.set(event.node, event.index);
        },
        state: () => asData(keysOf(knowing)),
        verdict(run) {
          const others = all.filter((node) => !knowing.has(node));
          const witness = inOrder(knowing.values());
          if (others.length === 0) return holds('All recipients know.', all.length, witness);
          const sentence = `${others.join(' and ')} never learned of the announcement.`;
          return notYet(sentence, run, { witness, premises: all.length });
        },
      };
    },
  };
}

export function lateJoinerNeverKnows(workers: readonly NodeId[]): Claim {
  return neverKnows(LATE_JOINER_NEVER_KNOWS, workers, (asked, announced) => announced < asked);
}

export function earlyBirdNeverKnows(workers: readonly NodeId[]): Claim {
  return neverKnows(EARLY_BIRD_NEVER_KNOWS, workers, (asked, announced) => asked < announced);
}

/** @param isMeant compares the indexes of a worker's first request and the announcement's ack */
function neverKnows(
  words: typeof LATE_JOINER_NEVER_KNOWS,
  workers: readonly NodeId[],
  isMeant: (asked: number, announced: number) => boolean,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['send', 'end', 'believes'], isAboutTheEnd: true },
    monitor() {
      const asked = new Map<NodeId, number>();
      const knowing = new Set<NodeId>();
      let announced = -1;
      return {
        see(event) {
          const { kind, node, index } = event;
          if (kind === 'send' && workers.includes(node) && !asked.has(node)) asked.set(node, index);
          if (kind === 'end' && announced < 0) announced = index;
          if (knows(event)) knowing.add(node);
        },
        state: () =>
          asData([
            announced >= 0,
            byKey(asked, (first) => 0 <= announced && announced < first),
            knowing,
          ]),
        verdict(run) {
          const meant = [...asked].filter(
            ([, first]) => announced >= 0 && isMeant(first, announced),
          );
          const [left] = meant.filter(([node]) => !knowing.has(node));
          if (!left)
            return holds(`${count(meant.length, 'such worker')}, none missed.`, meant.length);
          const [node, first] = left;
          const witness = inOrder([first, announced]);
          return notYet(`${node} never learned of the announcement.`, run, {
            witness,
            premises: meant.length,
          });
        },
      };
    },
  };
}

export function itIsAnnounced(): Claim {
  const shown = onOperationEnd(({ outcome, node, ended }) =>
    outcome === 'ok' ? holds(`${node}’s announcement was acknowledged.`, 1, [ended]) : null,
  );
  return eventually(IT_IS_ANNOUNCED, shown, 'There was no announcement.');
}

export function messages(): Measure {
  return howMany(MESSAGES, ({ kind }) => kind === 'send');
}

export function untilTheLastKnew(): Measure {
  return howLong(UNTIL_THE_LAST_KNEW, ({ kind }) => kind === 'begin', knows);
}
