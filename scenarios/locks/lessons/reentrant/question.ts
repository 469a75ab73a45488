/** Question: when does B get the lock if A acquires it twice? */
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  stop: { kind: 'call', part: 'A', type: 'acquire', nth: 2 },

  ask: () => ({
    text: prose`A holds the lock and now calls a function that acquires the same lock. When will B
      get the lock?`,
    choices: [
      { text: 'After A’s first release', because: 'There is only one lock.' },
      { text: 'After A’s second release', because: 'A has acquired it twice.' },
      { text: 'Never: A waits for itself', because: 'The lock is already taken.' },
      { text: 'Never: A ends but keeps the lock', because: 'One release is not enough.' },
    ],
  }),

  tell(run) {
    const acquiredByB = run.first({ kind: 'fact', type: 'holds', data: { by: 'B' } });
    const end = run.first({ kind: 'end', part: 'A', why: 'ok' });
    if (acquiredByB) return { ...explainRelease(run), shows: acquiredByB };
    return end ? explainMissingRelease(run) : explainDeadlock(run);
  },
};

function explainRelease(run: RunHistory): Omit<Answer, 'shows'> {
  const decides = run.last({ kind: 'call', part: 'A', type: 'release' });
  const isOnce = run.all({ kind: 'call', part: 'A', type: 'release' }).length === 1;
  return {
    right: isOnce ? 0 : 1,
    happened: isOnce ? 'B got the lock when A released it.' : 'B had to wait for both releases.',
    because: prose`An \`RLock\` records its owner and lets A acquire it again. It also keeps a
      count, which was 1 after A’s first release and 0 only after the second.`,
    decides,
    label: 'A’s last release',
  };
}

function explainDeadlock(run: RunHistory): Answer {
  return {
    right: 2,
    happened: 'A waited for itself, and B waits behind it.',
    because: prose`A \`Lock\` records only that it is taken, not by which thread. So A waits for A
      to release the lock, which never happens.`,
    decides: run.first({ kind: 'fact', type: 'wants', data: { by: 'A' } }),
    label: 'A waits for A',
    shows: null,
  };
}

function explainMissingRelease(run: RunHistory): Answer {
  return {
    right: 3,
    happened: 'A finished its work, and B waits forever.',
    because: prose`An \`RLock\` keeps a count. A acquired it twice and released it once, so the
      count is still 1 and A still owns the lock.`,
    decides: run.first({ kind: 'call', part: 'A', type: 'release' }),
    label: 'the count is still 1',
    shows: null,
  };
}
