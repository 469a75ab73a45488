/** Lesson: Clock skew and last write wins. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { looksBeyond, sends, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/physical-clocks',
  concept: 'Clock skew and last write wins',
  alsoCalled: ['hybrid logical clock', 'HLC', 'NTP', 'Cristian’s algorithm', 'LWW'],
  theme: 'time',
  level: 'intermediate',
  question: 'Does the last write win?',
  setting: prose`Replicas R1, R2 and R3 edit one value in turn, each after seeing the previous edit,
    and keep the edit with the highest timestamp. Their clocks differ by up to 40 ms.`,
  explanation: prose`If the skew between two clocks exceeds a message’s latency, an edit can get a
    lower timestamp than the edit that it replaces. Last write wins then discards the newer edit on
    every replica, and reports no error.`,
  reading: {
    title: 'CockroachDB, Hybrid logical clocks',
    url: 'https://github.com/cockroachdb/cockroach/blob/181d58681313bb775b81dab5ff66ea4a1f44d324/pkg/util/hlc/doc.go',
  },
  source: {
    document: 'Accounts of Kulkarni et al., Logical Physical Clocks (2014)',
    where: 'the HLC algorithm',
  },
  fix: {
    variant: 'hybrid-logical-clock',
    text: prose`A hybrid logical clock takes the highest physical time that the replica has heard
      of, and breaks ties with a counter. An edit then has a higher timestamp than every edit that
      it has seen.`,
  },
  text: [
    prose`The slanted lines show each clock’s reading against true time. Synchronising shrinks the
      skew but cannot remove it: Cristian’s algorithm assumes that a request and its reply take
      equally long.`,
    prose`A hybrid logical clock (HLC) is a Lamport clock that stays close to physical time. It
      leads the local clock by at most the skew. It does not order *concurrent* writes by true time,
      so last write wins can still discard the later of two such writes.`,
  ],
  advice: 'Do not order dependent writes by wall clocks alone.',
  challenge: prose`Lower the skew until the wall clock never loses an edit. How does that limit
    relate to the latency?`,
  faultModel,
  seed: 14,
  axis: 'physical',
  labels: {
    write: ['edit {edit} at {ts.0}', 'edit {edit}'],
    ask: ['what time?', 'ask'],
    time: ['time {t}'],
  },
  variants: {
    'wall-clock': [
      'buggy',
      'the last edit is lost',
      'An edit’s timestamp is its replica’s clock reading.',
    ],
    'synchronise-first': [
      'tempting',
      'the last edit is still lost',
      'Each replica first corrects its clock by asking a time server.',
    ],
    'hybrid-logical-clock': [
      'fixed',
      'the last edit wins',
      'An edit’s timestamp comes from a hybrid logical clock.',
    ],
  },
  story: [
    step(
      sends('write', { node: 'R1' }),
      'R1 makes edit 1',
      'R1 makes the first edit, and sends it with its timestamp.',
    ),
    step(sends('write', { node: 'R2' }), 'R2 replaces it', 'R2 has seen edit 1, and makes edit 2.'),
    step(
      sends('write', { node: 'R3' }),
      'R3 makes the last edit',
      'R3 has seen edit 2, and makes edit 3.',
    ),
    looksBeyond(
      step(
        { violated: 'the-last-edit-wins' },
        'An older edit wins',
        'An older edit has the highest timestamp, so the replicas discard edit 3.',
      ),
    ),
  ],
});
