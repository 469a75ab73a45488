/** Another cut replaces a film while it plays. What has been seen in the end? */
import { ms } from '../../../sim-core/base/time.ts';
import { earlierOf, saidIn } from '../../../sim-core/run/played.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { arrival, arrivals, laterOf } from '../arrivals.ts';

const HAPPENED = [
  'A has seen the old film.',
  'A has seen the new film.',
  'A has seen some scenes of each.',
  'A has seen no film to the end.',
];

/** How A goes on when it is told that the film has changed. */
const THEN: Readonly<Record<string, string>> = {
  'goes-on': 'A was told `conflict`, and went on where it was, in the new one.',
  stops: 'A was told `conflict`, and stopped.',
  'starts-over': 'A was told `conflict`, and started again with the new one.',
};

export const question: Question = {
  // In some runs B comes first.
  stop: (run) => earlierOf(run.first({ kind: 'begin', node: 'A' }), arrival(run, 'B', 'update')),

  ask: () => ({
    text: prose`A is about to watch a film, which comes scene by scene. At any moment B may put
      another cut of it in the store. What will A have seen in the end?`,
    choices: [
      { text: 'the old film', because: 'It had begun before B came.' },
      { text: 'the new film', because: 'The store has only the newest.' },
      { text: 'some scenes of each', because: 'The scenes come one by one.' },
      { text: 'no film to the end', because: 'The one that it watched is gone.' },
    ],
  }),

  tell(run) {
    const cut = run.first({ kind: 'fact', type: 'committed' });
    const seen = run.last({ kind: 'fact', node: 'A', type: 'believes' });
    const film = saidIn(seen, 'value');
    const hasOld = film.includes('They meet.');
    const hasNew = film.includes('They weep.');
    const right = film === '' ? 3 : hasOld && hasNew ? 2 : hasNew ? 1 : 0;
    const scenes = arrivals(run, 'A', 'get_stream').filter(({ index }) => {
      return index < (cut?.index ?? Infinity);
    }).length;
    const isTold = run.first({ kind: 'end', node: 'A', why: 'fail' }) !== null;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: isTold
        ? `The new cut came ${WHEN[scenes] ?? ''}. ${THEN[run.variant] ?? ''}`
        : `The new cut came ${right === 0 ? 'after the last scene' : 'before A opened the film'}.`,
      decides: cut,
      label: 'another cut',
      shows: laterOf(seen ?? run.last({ kind: 'end', node: 'A' }), cut),
      measure: scenes,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs does A see neither of the two films as it was made?',
    counts: [2, 3],
    yes: 'showed no film as it was made',
    no: 'showed a film as it was made',
    ...(variant === 'starts-over'
      ? {}
      : { by: { title: 'How many scenes A had asked for when the new cut came', unit: 'times' } }),
  }),
  next: {
    ask: 'Which one message, moved, would show A the old film?',
    answer: 'B’s `update`, 30 ms later. By then A has all three scenes.',
    change: { ...drop('B', 'server', 'update'), do: 'delay', by: ms(30) },
  },
};

/** By how many scenes A had asked for. */
const WHEN = [
  'before the first scene',
  'after the first scene',
  'after the second scene',
  'after the last scene',
];
