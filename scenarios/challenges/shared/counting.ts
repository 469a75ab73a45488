/**
 * Shared counter setup. The counter starts at 10 and two clients each add one, so it must end at
 * 12.
 */
import { formatList } from '../../../sim-core/base/text/format.ts';
import { holds, violated, type Claim } from '../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { Beat, Source } from '../../../sim-core/lesson/lesson.ts';
import { forEachClient } from '../../store/lessons/two-clients.ts';

export const COUNTER = 'counter';
export const CLIENTS: readonly string[] = ['A', 'B'];

export const CONTENTS = { [COUNTER]: '10' };
const EXPECTED = '12';

export const MANUAL: Source = {
  document: 'wrpme manual, “Concurrency” (2012)',
  where: 'Conflicts resolution, L88',
};

export function endsAtTwelve(): Claim {
  return {
    name: 'the-counter-ends-at-12',
    kind: 'eventually',
    sentence: 'The counter ends at 12: each client has added one.',
    source: 'the goal of the challenge',
    monitor() {
      let content = CONTENTS[COUNTER];
      const written = new Map<string, number>();
      return {
        see(event) {
          const committed = readFact(event, 'committed');
          if (committed?.key !== COUNTER) return;
          content = String(committed.value);
          // `A#3` is A's third request.
          written.set(event.request.split('#')[0] ?? '', event.index);
        },
        verdict({ events }) {
          const witness = written.size === 0 ? [Math.max(0, events - 1)] : [...written.values()];
          if (content === EXPECTED) return holds('The counter ends at 12.', 2, witness);
          const others = CLIENTS.filter((client) => !written.has(client));
          const missingWriters = `${formatList(others)} never wrote, and the counter`;
          const subject =
            others.length === 0 ? 'Both clients wrote, but the counter' : missingWriters;
          return violated(`${subject} ends at ${content}.`, witness);
        },
      };
    },
  };
}

export const countingStory: readonly Beat[] = [
  ...forEachClient((client) => ({
    when: { kind: 'fact', node: client, type: 'holds' },
    text: `${client} holds the lock.`,
  })),
  ...forEachClient((client) => ({
    when: { kind: 'end', node: client, type: 'get', data: { value: '10' } },
    text: `${client} reads 10 and computes 11.`,
  })),
  {
    when: { kind: 'fact', type: 'committed', data: { key: COUNTER, value: '11' }, nth: 2 },
    text: 'The store writes 11 a second time. One of the two increments is lost.',
  },
];
