/** Question: what is the worst effect of a restart on ten clients? */
import {
  getField,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { isStillOpen } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'crash' },

  ask: () => ({
    text: 'The sixth request has arrived, and S is about to crash.',
    choices: [
      {
        text: 'Every client gets a reply, and no job runs twice',
        because: 'The server will soon be back.',
      },
      {
        text: 'A client ends with an error, and no job runs twice',
        because: 'A lost job is reported to its client.',
      },
      {
        text: 'A job is executed twice',
        because: 'A client resends a job that has already run.',
        violates: 'executed-twice',
      },
      {
        text: 'A client waits forever for its reply',
        because: 'A lost job is reported to no one.',
        whyNot: 'A client stops waiting when it times out or learns that its connection broke.',
        violates: 'waits-for-ever',
      },
    ],
  }),
  order: [0, 1, 3, 2],
  sampled,

  tell(run) {
    const ends = run.all({ kind: 'end' });
    const open = ends.filter(isStillOpen);
    const duplicate = findViolation(run, 'executed-twice');
    const failed = ends.find(({ why }) => why !== 'ok') ?? null;
    const right = open.length > 0 ? 3 : duplicate ? 2 : failed ? 1 : 0;
    return {
      right,
      happened:
        [
          'Every client got a reply, and no job ran twice.',
          `${failed?.node ?? ''} got an error.`,
          `${getField(duplicate, 'request').split('#')[0] ?? ''}’s job was executed twice.`,
          open.length === 1
            ? `${open[0]?.node ?? ''} waits forever.`
            : `${open.length} clients wait forever.`,
        ][right] ?? '',
      because: explainOutcome(run, right),
      decides: right === 2 ? duplicate : run.first({ kind: 'crash' }),
      shows: right === 2 ? duplicate : right === 1 ? failed : null,
    };
  },

  often: (variant) =>
    variant === 'lazy-pirate' || variant === 'thread-per-request'
      ? {
          ask: 'In how many of 100 runs is a job executed twice?',
          counts: [2],
          yes: 'executed a job twice',
          no: 'did not',
        }
      : null,
};

function explainOutcome({ variant }: RunHistory, right: number): string {
  if (right === 3) {
    return prose`The requests that the server had received were lost in the crash. No request is
      resent, and no client is notified.`;
  }
  if (right === 2)
    return 'The client got no reply and retried, but the job had already been executed.';
  if (right === 1) return 'The client gave up after three attempts.';
  return variant === 'raft-with-sessions'
    ? 'The two other servers have the same log as the first, so they know which jobs have been ' +
        'executed.'
    : 'The lost requests were retried, and by chance none of them had been executed yet.';
}
