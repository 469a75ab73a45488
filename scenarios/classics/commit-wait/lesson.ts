/** Lesson: TrueTime and commit wait. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { marks, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/commit-wait',
  concept: 'TrueTime and commit wait',
  alsoCalled: ['Spanner', 'external consistency', 'clock uncertainty', 'strict serializability'],
  theme: 'agreement',
  level: 'advanced',
  question: 'Can a later transaction get an earlier timestamp?',
  setting: prose`A client commits T1 at shard S1, and only then starts T2 at S2. Each shard takes
    its clock plus ε = 7 ms as the timestamp, and assumes that its clock is within ε of true time.`,
  explanation: prose`A timestamp from a fast clock lies in the future. If the client learns of the
    commit before that time, its next transaction can get a smaller timestamp from a slow clock. A
    snapshot between the two then contains T2 but not T1.`,
  reading: {
    title: 'Stephen Holiday, Notes on Spanner',
    url: 'https://stephenholiday.com/notes/spanner',
  },
  source: {
    document: 'Accounts of Corbett et al., Spanner (2012)',
    where: 'the start and commit wait rules',
  },
  fix: {
    variant: 'commit-wait',
    text: prose`The shard replies only when its timestamp is certainly in the past, which takes at
      least 2ε. Any later transaction then gets a larger timestamp, provided that every clock is
      within ε of true time.`,
  },
  text: [
    prose`TrueTime returns an interval, drawn as a bar, that contains true time. The *start rule*
      takes its latest end as the timestamp. The *commit wait rule* delays the reply until its
      earliest end has passed that timestamp.`,
    prose`The guarantee depends on the bound: a clock that is further off than ε can break it
      without any error. Model checking ignores time, so only seeded runs check these claims.`,
  ],
  advice: 'Wait out the clock’s uncertainty before you reveal a commit, and monitor the bound.',
  challenge: 'Double ε in the fixed variant. How much longer does each commit take?',
  faultModel,
  seed: 2,
  axis: 'physical',
  labels: { commit: ['commit {tx}', '{tx}'], committed: ['committed at {s}', 's = {s}'] },
  variants: {
    'no-wait': ['buggy', 'T2 is ordered first', 'A shard replies at once.'],
    'wait-for-the-local-clock': [
      'tempting',
      'T2 is sometimes ordered first',
      'A shard replies when its own clock has passed the timestamp.',
    ],
    'clock-outside-its-bound': [
      'tempting',
      'the wait is too short',
      prose`A shard waits until its clock minus ε has passed the timestamp, but clocks are up to 3ε
        off.`,
    ],
    'commit-wait': [
      'fixed',
      'T1 is ordered first',
      'A shard replies when its clock minus ε has passed the timestamp.',
    ],
  },
  story: [
    step(
      marks('choose', { node: 'S1' }),
      'S1 timestamps T1',
      'S1 takes the latest end of its interval, {data}, as the timestamp of T1.',
    ),
    step(
      marks('reply', { node: 'S1' }),
      'S1 reveals the commit',
      'S1 tells the client that T1 has committed.',
    ),
    step(
      marks('choose', { node: 'S2' }),
      'S2 timestamps T2',
      'T2 has started after T1 committed, and S2 takes its timestamp, {data}, from its own clock.',
    ),
    step(
      { violated: 'external-consistency' },
      'T2 is not ordered later',
      'The timestamp of T2 is no larger than that of T1.',
    ),
  ],
});
