/** Lesson: Clock skew and last write wins. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/physical-clocks',
  alsoCalled: ['hybrid logical clock', 'HLC', 'NTP', 'Cristian’s algorithm', 'LWW'],
  theme: 'time',
  level: 'intermediate',
  question: 'Does the last write win?',
  reading: {
    title: 'CockroachDB, Hybrid logical clocks',
    url: 'https://github.com/cockroachdb/cockroach/blob/181d58681313bb775b81dab5ff66ea4a1f44d324/pkg/util/hlc/doc.go',
  },
  source: {
    document: 'Accounts of Kulkarni et al., Logical Physical Clocks (2014)',
    where: 'the HLC algorithm',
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
  axis: 'physical',
  labels: {
    write: ['edit {edit} at {ts.0}', 'edit {edit}'],
    ask: ['what time?', 'ask'],
    time: ['time {t}'],
  },
});
