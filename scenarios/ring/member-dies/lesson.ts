/** The author's "glaring issue": a member that dies while the ring is resized. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  FALSE_SUSPICIONS,
  LIVING_MEMBER_DROPPED,
  RING_STOPPED_FOR_EVER,
  THE_RESIZE_BEGINS,
  THE_RING_RESUMES,
  TIME_TO_DETECT,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { masterServer } from '../document.ts';

const death: Pattern = { kind: 'crash', node: 'A' };

const dies: Beat = { when: death, text: 'A dies. No other process is told.' };

const noticed: Pattern = { kind: 'fact', type: 'noticed', data: { value: 'A' }, after: death };

const givesUp: Beat = {
  when: noticed,
  text: prose`A has not answered several health checks. The Master gives A up, and begins a new
    round without it.`,
};

const goesOn: Beat = {
  when: {
    kind: 'fact',
    node: 'B',
    type: 'believes',
    data: { value: 'is at work' },
    after: noticed,
  },
  text: prose`The others go on, and take over A’s jobs. Jobs that have a recorded result are not run
    again.`,
};

const well = {
  'ring-stopped-for-ever': holds,
  'living-member-dropped': holds,
  'two-member-lists-at-work': holds,
  'the-ring-resumes': holds,
  'the-resize-begins': holds,
};

export const lesson: Lesson = {
  id: 'ring/member-dies',
  title: 'A member dies',
  alsoCalled: ['failure detector', 'heartbeat', 'ping', 'health check'],
  theme: 'membership',
  question: 'A member dies while the ring is resized. When does the Master notice?',
  source: masterServer('the last paragraph'),
  text: [
    prose`A Master shares out jobs among the members A, B, C and D. To change the list of members,
      it tells all to stop, and waits for an answer from each. A dead member does not answer, so one
      death can stop the whole ring for ever. The author calls it “one glaring issue that I didnt
      have time to engineer a solution to”. If A dies later, the others work on, and only A’s jobs
      are never run.`,
    prose`He suggests health checks, “a slow option”, or periodic pings. These are the same thing,
      slow or fast, and fast has a price. A member has one thread, and answers only between two
      jobs. If the Master waits for less time than a job takes, it gives up members that are only
      working. They are dropped, join again, and are dropped again.`,
    prose`So the Master has to wait at least for the longest job and one health check. And to notice
      a death is the easier part. Then the Master has to begin a new round without A, and give A’s
      jobs to others, but not those that have a result. And it has to make sure that A does not go
      on if it is alive after all. *A living member is taken for dead* is about that.`,
  ],
  footnote: prose`Even in the repaired ring, a job that a member was working on when it died may be
    run twice, but it has only one result. All of this depends on timing, so it was checked with
    many seeds, and not in every possible order of events.`,
  advice: prose`We can use the health checks to prevent any deadlocks in this protocol. But this would
    be a slow option. So, we can also send periodic pings to all clients to check their livelihood.`,
  challenge: prose`With *repaired: waits longer than a job takes*, let B die as well. Are all jobs
    still run, and by which members?`,
  goal: {
    variant: 'repaired',
    by: 'hand',
    shows: [{ kind: 'crash', node: 'B' }],
    keeps: ['the-ring-resumes'],
    why: prose`C and D have run all jobs that were left. If a round is interrupted, the Master
      begins another one with the members that answer.`,
  },
  seed: 4,
  parameters: [],
  picture: { messages: ['SYNC'] },
  claims: [
    RING_STOPPED_FOR_EVER,
    LIVING_MEMBER_DROPPED,
    TWO_MEMBER_LISTS_AT_WORK,
    THE_RING_RESUMES,
    THE_RESIZE_BEGINS,
  ],
  measures: [TIME_TO_DETECT, FALSE_SUSPICIONS],
  pairs: [
    {
      name: 'pings-are-sooner',
      sentence: 'Pings find a dead member sooner than slow health checks do.',
      measure: 'time-to-detect',
      less: 'pings',
      than: 'health-checks',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'nothing',
      title: 'nothing',
      ends: 'stuck for ever',
      expect: {
        ...well,
        'ring-stopped-for-ever': sometimes(41),
        'the-ring-resumes': breaks,
      },
      story: [
        dies,
        {
          when: { violated: 'ring-stopped-for-ever' },
          text: prose`B, C and D stand still, and the Master waits for A’s answer. It will wait for
            ever.`,
        },
      ],
      otherwise: prose`A had given its last answer before it died, so the others work on. Only A’s
        jobs are never run.`,
    },
    {
      id: 'health-checks',
      title: 'a health check every second',
      ends: 'noticed after seconds',
      expect: well,
      story: [dies, givesUp, goesOn],
    },
    {
      id: 'pings',
      title: 'a ping every 100 ms',
      ends: 'noticed soon, but with false alarms',
      expect: {
        ...well,
        'living-member-dropped': sometimes(72),
        'two-member-lists-at-work': sometimes(9),
      },
      story: [
        {
          when: { violated: 'living-member-dropped' },
          text: prose`This member is alive. It is working on a long job, and would have answered
            after that. The Master gives it up, stops all others, and gives them its jobs.`,
        },
        dies,
        givesUp,
        goesOn,
      ],
      otherwise: 'No living member was taken for dead this time.',
    },
    {
      id: 'repaired',
      title: 'repaired: waits longer than a job takes',
      ends: 'noticed after a second',
      expect: well,
      story: [dies, givesUp, goesOn],
    },
  ],
};
