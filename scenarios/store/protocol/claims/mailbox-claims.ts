/** Claims about an entry used as a mailbox. They track the location of every letter. */
import {
  holds,
  unknown,
  violated,
  type Claim,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import { serializeState, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import { isLeftOpen } from '../../../../sim-core/kernel/events/event.ts';
import { getField } from './claims.ts';
import { EVERY_LETTER_IS_POSTED, LETTER_LOST } from './words/mailbox-claim-words.ts';
import { parseLetters } from '../programs/mailbox.ts';

/**
 * @param owner the mailbox's owner, which has every letter that appears in its replies
 * @param before letters that are in the box at the start
 */
export function letterLost(owner: string, before: readonly string[]): Claim {
  return {
    ...LETTER_LOST,
    memory: { eventKinds: ['begin', 'end', 'committed', 'restart'], isAboutTheEnd: true },
    monitor() {
      const history = createHistoryRecorder();
      /** The events at which each letter was posted and last taken out. */
      const posted = new Map<string, number>(before.map((letter) => [letter, -1]));
      const taken = new Map<string, number>();
      const had = new Set<string>();
      let isOwnerWaiting = false;
      let inside = before;
      let store = '';
      return {
        see(event) {
          const ended = history.see(event);
          if (event.node === owner && (ended || event.kind === 'begin'))
            isOwnerWaiting = !ended || isLeftOpen(event);
          if (ended?.node === owner && typeof ended.value === 'string') {
            for (const letter of parseLetters(ended.value)) had.add(letter);
          }
          const committed = readFact(event, 'committed');
          const isWiped = event.node === store && getField(event, 'disk') === 'empty';
          if (!committed && !isWiped) return;
          store = event.node;
          const now = committed ? parseLetters(getField(event, 'value')) : before;
          for (const letter of now) if (!posted.has(letter)) posted.set(letter, event.index);
          for (const letter of inside) if (!now.includes(letter)) taken.set(letter, event.index);
          inside = now;
        },
        state: () => serializeState([history, toKeySet(posted), had, new Set(inside)]),
        verdict({ cut }) {
          const letters = [...posted.keys()];
          const lost = letters.find((letter) => !inside.includes(letter) && !had.has(letter));
          if (lost === undefined) {
            const where = `each in the box or with ${owner}`;
            return holds(`${count(letters.length, 'letter')}, ${where}.`, taken.size);
          }
          const events = [posted.get(lost) ?? -1, taken.get(lost) ?? -1].filter((at) => at >= 0);
          const sentence = `The letter ${lost} is no longer in the box, and ${owner} never saw it.`;
          // The reply with the letter may still be in flight.
          if (cut && isOwnerWaiting) return unknown(sentence, toWitness(events));
          return violated(sentence, toWitness(events), taken.size);
        },
      };
    },
  };
}

/** @param writers clients that record a fact once they know that their letter is in the box */
export function everyLetterArrives(writers: readonly string[]): Claim {
  return {
    ...EVERY_LETTER_IS_POSTED,
    memory: { eventKinds: ['believes'] },
    monitor() {
      const posted = new Map<string, number>();
      return {
        see(event) {
          if (readFact(event, 'believes')) posted.set(event.node, event.index);
        },
        state: () => serializeState(toKeySet(posted)),
        verdict(run) {
          const witness = toWitness(posted.values());
          const others = writers.filter((writer) => !posted.has(writer));
          if (others.length === 0) return holds('Every letter was posted.', posted.size, witness);
          const sentence = `${formatList(others)} never had a letter acknowledged.`;
          return judgeMissingEvent(sentence, run, { witness });
        },
      };
    },
  };
}
