/** Which of two services that need each other will finish its work? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

export const question: Question = {
  // With time-outs they try again and again: that is another story.
  variants: ['crossed', 'serves-meanwhile'],
  stop: { kind: 'begin' },

  ask: () => ({
    text: prose`A and B have some work to do, and in the middle of it each needs the other for a
      moment. Which of them will finish its work?`,
    choices: [
      { text: 'both', because: 'Each of them can do what it is asked.' },
      { text: 'only the first to ask', because: 'First come, first served.' },
      { text: 'only the second to ask', because: 'The first may give up, and then it is free.' },
      { text: 'neither', because: 'Each may wait for the other.' },
    ],
  }),

  tell(run) {
    const { first, second, arrives, begins } = momentsOf(run);
    const [one, other] = [first?.node ?? '', second?.node ?? ''];
    const isStuck = run.first({ kind: 'end', node: one })?.why !== 'ok';
    return {
      right: isStuck ? 3 : 0,
      happened: isStuck ? 'Neither will ever finish.' : 'Both finished their work.',
      because: isStuck
        ? prose`${other} asked ${apart(first, second)} after ${one}. Each waits for the other, and
          while it waits it answers nothing.`
        : run.variant === 'serves-meanwhile'
          ? 'Each of them answers others while it is waiting itself.'
          : `${one} had its answer before ${other} began its work. That was luck.`,
      decides: isStuck ? second : arrives,
      ...(isStuck ? { label: 'now each waits for the other' } : {}),
      shows: isStuck ? null : run.last({ kind: 'end' }),
      measure: timeFrom(arrives, begins),
    };
  },

  often: (variant) =>
    variant === 'crossed'
      ? {
          ask: 'In how many of 100 runs does neither of them finish?',
          counts: [3],
          yes: 'got stuck',
          no: 'went well',
          by: {
            title: 'When the second began its work, from the first one’s question',
            unit: 'ms',
          },
        }
      : null,
};

/** The two questions, when the first of them arrived, and when the one that was asked began. */
function momentsOf(run: Played) {
  const first = run.first({ kind: 'send', type: 'g' });
  const other = first?.peer ?? '';
  return {
    first,
    second: run.first({ kind: 'send', type: 'g', node: other }),
    arrives: run.first({ kind: 'deliver', type: 'g', node: other }),
    begins: run.first({ kind: 'begin', node: other }),
  };
}
