/** Question: what is the worst effect of a restart on ten clients? */
import { getField, findViolation, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { isStillOpen } from '../events.ts';

export const question: Question = {
  stop: { kind: 'crash' },

  ask: () => ({
    text: prose`Each of ten clients has one job for the server, which is about to restart. What is
      the worst that will happen to any client?`,
    choices: [
      { text: 'it waits a little longer', because: 'The server will soon be back.' },
      { text: 'it gets an error', because: 'Its job is lost, and the loss is reported.' },
      {
        text: 'its job is executed twice',
        because: 'It may retry a job that was already executed.',
      },
      { text: 'it waits forever', because: 'Its job is lost, and nothing reports that.' },
    ],
  }),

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
          'Some waited a little longer.',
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
  if (right === 1) return 'It gave up after three attempts.';
  return variant === 'raft-with-sessions'
    ? 'The two other servers have the same log as the first, so they know which jobs have been ' +
        'executed.'
    : 'The lost requests were retried, and by chance none of them had been executed yet.';
}
