/** Question: a film is replaced while it plays. What does the client end up seeing? */
import { ms } from '../../../../sim-core/base/time.ts';
import { pickEarlier, getField } from '../../../../sim-core/lesson/run-history.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, arrivals, laterEvent } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const HAPPENED = [
  'A saw the whole of the old cut.',
  'A saw the whole of the new cut.',
  'A saw the beginning of one cut and the end of the other.',
  'A saw neither cut to the end.',
];

/** A's reaction to a conflict, by variant. */
const REACTIONS: Readonly<Record<string, string>> = {
  'goes-on': 'A got `conflict` and resumed at the same position in the new cut.',
  stops: 'A got `conflict` and stopped.',
  'starts-over': 'A got `conflict` and started over with the new cut.',
};

export const question: Question = {
  // In some runs B's update comes first.
  stop: (run) =>
    pickEarlier(run.first({ kind: 'end', node: 'A' }), firstArrival(run, 'B', 'update')),

  ask: () => ({
    text: prose`A streams a film of three scenes. B replaces it once with another cut, at any
      moment from before the first scene to after the last.`,
    choices: [
      { text: 'A finishes the old cut, intact', because: 'A started before B’s update.' },
      { text: 'A finishes the new cut, intact', because: 'The store keeps only the newest value.' },
      {
        text: 'A finishes a film that mixes the two cuts',
        because: 'The scenes arrive one by one.',
        whyNot: 'A change in mid-stream always causes a conflict, and A never resumes after one.',
        violates: 'mixed-content-accepted',
      },
      {
        text: 'A never reaches the end of a film',
        because: 'The film that A was watching is gone.',
        whyNot: 'A opens a new stream after a conflict, and the film changes only once.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const cut = run.first({ kind: 'fact', type: 'committed' });
    const seen = run.last({ kind: 'fact', node: 'A', type: 'believes' });
    const film = getField(seen, 'value');
    const hasOld = film.includes('They meet.');
    const hasNew = film.includes('They weep.');
    const right = film === '' ? 3 : hasOld && hasNew ? 2 : hasNew ? 1 : 0;
    const scenes = arrivals(run, 'A', 'get_stream').filter(({ index }) => {
      return index < (cut?.index ?? Infinity);
    }).length;
    const hadConflict = run.first({ kind: 'end', node: 'A', why: 'fail' }) !== null;
    return {
      right,
      happened: HAPPENED[right] ?? '',
      because: hadConflict
        ? `The new cut arrived ${WHEN[scenes] ?? ''}. ${REACTIONS[run.variant] ?? ''}`
        : 'The new cut arrived ' +
          `${right === 0 ? 'after the last scene' : 'before A opened the film'}.`,
      decides: cut,
      label: 'another cut',
      shows: laterEvent(seen ?? run.last({ kind: 'end', node: 'A' }), cut),
      measure: cut ? scenes : null,
    };
  },

  often: (variant) => ({
    ask: 'In how many of 100 runs does A see neither film intact?',
    counts: [2, 3],
    yes: 'showed no film intact',
    no: 'showed a film intact',
    ...(variant === 'starts-over'
      ? {}
      : { by: { title: 'Scenes that A had requested when the new cut arrived', unit: 'times' } }),
  }),
  next: {
    ask: 'Which single message could you delay so that A sees the old film?',
    answer: 'B’s `update`, by 30 ms. By then A has all three scenes.',
    change: { ...drop('B', 'server', 'update'), do: 'delay', by: ms(30) },
  },
};

/** Indexed by the number of scenes that A had requested. */
const WHEN = [
  'before the first scene',
  'after the first scene',
  'after the second scene',
  'after the last scene',
];
