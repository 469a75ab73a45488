/** What is the worst that a restart does to ten clients? */
import { saidIn, violationIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { isOpen } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'crash' },

  ask: () => ({
    text: prose`Each of ten clients has one job for the server, which is about to be started
      again. What is the worst that will happen to any of them?`,
    choices: [
      { text: 'it waits a little longer', because: 'The server will soon be back.' },
      { text: 'it is told of an error', because: 'Its job was lost, and it is told so.' },
      { text: 'its job is done twice', because: 'It may ask for something that was done.' },
      { text: 'it waits for ever', because: 'Its job was lost, and it is not told.' },
    ],
  }),

  tell(run) {
    const ends = run.all({ kind: 'end' });
    const open = ends.filter(isOpen);
    const again = violationIn(run, 'executed-twice');
    const failed = ends.find(({ why }) => why !== 'ok') ?? null;
    const right = open.length > 0 ? 3 : again ? 2 : failed ? 1 : 0;
    return {
      right,
      happened:
        [
          'Some waited a little longer.',
          `${failed?.node ?? ''} was told of an error.`,
          `The job of ${saidIn(again, 'request').split('#')[0] ?? ''} was done twice.`,
          open.length === 1
            ? `${open[0]?.node ?? ''} waits for ever.`
            : `${open.length} wait for ever.`,
        ][right] ?? '',
      because: becauseOf(run, right),
      decides: right === 2 ? again : run.first({ kind: 'crash' }),
      shows: right === 2 ? again : right === 1 ? failed : null,
    };
  },

  often: (variant) =>
    variant === 'lazy-pirate' || variant === 'thread-per-request'
      ? {
          ask: 'In how many of 100 runs is a job done twice?',
          counts: [2],
          yes: 'did a job twice',
          no: 'did not',
        }
      : null,
};

function becauseOf({ variant }: Played, right: number): string {
  if (right === 3) {
    return prose`What the server had received was lost with it. No request is sent a second time,
      and nothing tells a client.`;
  }
  if (right === 2) return 'Its client had no answer, and asked again. But the job had been done.';
  if (right === 1) return 'It had asked three times, and then it gave up.';
  return variant === 'raft-with-sessions'
    ? 'Two other servers have all that the first one had, and they know which jobs are done.'
    : 'What had been lost was asked for again, and none of that had been done. That was luck.';
}
