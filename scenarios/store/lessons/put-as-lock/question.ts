/** Question: one client holds the lock. When does the other get it? */
import { formatGap, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { otherClient } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const neverFree: RateQuestion = {
  ask: 'In how many of 100 runs does the other client never get the lock?',
  counts: [3],
  yes: 'never freed the lock',
  no: 'freed the lock',
};

const twoOwners: RateQuestion = {
  ask: 'In how many of 100 runs do both clients hold the lock at once?',
  counts: [1],
  yes: 'had two owners at once',
  no: 'had one owner at a time',
};

export const question: Question = {
  // Omits the lossy variants, where a client may hold the lock without knowing it.
  variants: ['owner-dies', 'put-and-remove', 'expiry-and-remove', 'expiry-and-remove-if'],
  stop: { kind: 'fact', type: 'holds' },

  ask: ({ variant, parameters }) => ({
    text: prose`One client, the owner, has just acquired the lock, and the other keeps retrying.
      ${variant.startsWith('expiry') ? describeTimes(parameters) : ''}`,
    choices: [
      {
        text: 'The other client gets the lock after the owner releases it',
        because: 'That is what locks are for.',
      },
      {
        text: 'The other client gets the lock while the owner is still working',
        because: 'No client can wait forever.',
        whyNot: 'The entry exists until the owner removes it, and until then every `put` fails.',
        violates: 'two-holders',
      },
      {
        text: 'The other client gets the lock because the owner has crashed',
        because: 'A crashed client does not need its lock.',
        whyNot: 'The server does not notice the crash, and the entry never expires.',
      },
      {
        text: 'The other client never gets the lock',
        because: 'Only the owner would remove the entry.',
        whyNot:
          'The entry expires even if its owner has crashed, and the next `put` then succeeds.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const { owner, other } = findClients(run);
    const turn = run.first({ kind: 'fact', node: other, type: 'holds' });
    const soFar = turn ? run.before(turn) : run;
    const crash = soFar.first({ kind: 'crash', node: owner });
    const release = soFar.first({ kind: 'fact', node: owner, type: 'releases' });
    const right = !turn ? 3 : release ? 0 : crash ? 2 : 1;
    const finalRelease = run.first({ kind: 'fact', node: owner, type: 'releases' });
    const expiry = soFar.first({ kind: 'timerFired', node: 'server', type: 'expiry' });
    return {
      right,
      happened: [
        `${other} got the lock after ${owner} had released it.`,
        `${other} got the lock while ${owner} was still working.`,
        `${other} got the lock after ${owner} had crashed.`,
        `${other} never got the lock, and gave up after many attempts.`,
      ][right]!,
      because: [
        `${owner} had finished by then, so ${other}’s next \`put\` succeeded.`,
        `The lock expired, but ${owner} kept working. Both clients held the lock for ` +
          `${formatGap(turn, finalRelease)}.`,
        `${owner} crashed while holding the lock. The lock then expired, and ${other} took it.`,
        prose`${owner} crashed while holding the lock. The store treats the lock like any other
          entry, and no other client removes it.`,
      ][right]!,
      decides: crash ?? release ?? expiry,
      label: crash ? `${owner} crashes` : release ? `${owner} finishes` : 'the lock expires',
      shows: turn,
    };
  },

  often: (variant) => ({ 'owner-dies': neverFree, 'put-and-remove': null })[variant] ?? twoOwners,
};

/** Returns the first client to hold the lock, and the other client. */
function findClients(run: RunHistory) {
  const owner = run.first({ kind: 'end', type: 'put', why: 'ok' })?.node ?? '';
  return { owner, other: otherClient(owner) };
}

function describeTimes({ work = 0, expiry = 0 }: RunHistory['parameters']): string {
  return `The owner works for up to ${work} ms, and the entry expires after ${expiry} ms.`;
}
