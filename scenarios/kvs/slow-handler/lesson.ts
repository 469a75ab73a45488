/** A handler that works for a fifth of a second: "any longer than necessary". */
import {
  ALL_IS_DONE,
  HEARTBEAT_HEARD_LATE,
  LONGEST_SILENCE,
  LONGEST_WAIT,
  SHORT_REQUESTS_WAIT,
} from '../../../sim-core/protocols/flux/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const goesOn = {
  'short-requests-wait': holds,
  'heartbeat-heard-late': holds,
  'all-is-done': holds,
};

const counted: Beat = {
  when: { kind: 'end', node: 'B', nth: 2 },
  text: 'B has both its numbers, and did not have to wait for the report.',
};

export const lesson: Lesson = {
  id: 'kvs/slow-handler',
  title: 'A slow handler',
  alsoCalled: ['head-of-line blocking', 'blocked event loop', 'long task'],
  theme: 'waiting',
  question: 'A report takes 200 ms. Who has to wait for it?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L60' },
  text: [
    prose`\`jobs\` answers two questions: how many jobs there are, which takes no time, and what
      there is to report on them, which takes 200 ms of work. It also hears every heartbeat, by
      which the modules of an instance know when to tidy up. For all of this it has one thread,
      with one loop.`,
    prose`If the report is written in its handler, everything that comes meanwhile has to wait. B only wants a number, and waits for A’s report; and heartbeats pass before the service hears them.`,
    prose`The work can be cut into *slices*, with a return to the reactor after each. Then others
      wait for one slice at most, and the report takes a little longer. Or a worker does it: the handler sends it there, *asynchronously*, and passes the answer on.`,
  ],
  footnote: prose`A heartbeat comes every 2 s in flux-core, here every 100 ms. RFC 9 gives the rule
    and no example: the service is ours.`,
  advice: 'Services SHOULD NOT block the reactor any longer than necessary.',
  challenge:
    'How long may a report take before B notices? And who has to wait longer “in slices”: does A?',
  goal: {
    variant: 'inline',
    by: { work: [1, 199] },
    keeps: ['short-requests-wait', 'heartbeat-heard-late'],
    why: 'Neither B nor the heartbeat had to wait: the report was short enough for that.',
  },
  seed: 1,
  parameters: [
    { name: 'work', title: 'A report takes', unit: 'ms', least: 0, most: 500, usual: 200 },
    {
      name: 'pause',
      title: 'Before a short request up to',
      unit: 'ms',
      least: 0,
      most: 1000,
      usual: 400,
    },
  ],
  picture: {
    messages: ['jobs.report', 'jobs.report response', 'jobs.count', 'jobs.count response'],
  },
  claims: [SHORT_REQUESTS_WAIT, HEARTBEAT_HEARD_LATE, ALL_IS_DONE],
  measures: [LONGEST_WAIT, LONGEST_SILENCE],
  pairs: [
    {
      name: 'hears-the-heart-sooner',
      sentence: 'In slices, the service never goes without a heartbeat for as long.',
      measure: 'longest-silence',
      less: 'slices',
      than: 'inline',
      expect: holds,
    },
    {
      name: 'hears-the-heart-soonest',
      sentence: 'With a worker, the service never goes without a heartbeat for as long.',
      measure: 'longest-silence',
      less: 'asynchronous',
      than: 'inline',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'inline',
      title: 'in the handler',
      ends: 'all wait',
      expect: {
        'short-requests-wait': sometimes(45),
        'heartbeat-heard-late': breaks,
        'all-is-done': holds,
      },
      story: [
        {
          when: { kind: 'take', type: 'jobs.report' },
          text: 'The work on A’s report begins. Until it is done, this thread takes nothing else.',
        },
        {
          when: { violated: 'short-requests-wait' },
          text: prose`B only wanted to know how many jobs there are. The answer takes no work, but the thread was busy.`,
        },
        {
          when: { violated: 'heartbeat-heard-late' },
          text: prose`The service hears a heartbeat when the next one is almost due. Whatever it
            does by the heartbeat, it does late.`,
        },
      ],
      otherwise: prose`B was lucky: it did not ask while the report was being written.`,
    },
    {
      id: 'slices',
      title: 'in slices',
      ends: 'on time',
      expect: goesOn,
      story: [
        {
          when: { kind: 'take', type: 'slice' },
          text: prose`The work on A’s report begins, and stops after 10 ms. Before the next slice,
            the reactor takes what has come meanwhile.`,
        },
        counted,
        {
          when: { kind: 'end', node: 'A' },
          text: 'A has its report. It was as much work as before.',
        },
      ],
    },
    {
      id: 'asynchronous',
      title: 'asynchronous',
      ends: 'on time',
      expect: goesOn,
      story: [
        {
          when: { kind: 'take', type: 'worker.report' },
          text: prose`\`jobs\` has passed A’s request to a worker, which has a thread of its own,
            and is free again.`,
        },
        counted,
        {
          when: { kind: 'end', node: 'A' },
          text: 'The worker’s answer is passed on to A.',
        },
      ],
    },
  ],
};
