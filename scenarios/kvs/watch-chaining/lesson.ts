/** Watch chaining: the anti-pattern with which Flux RFC 9 begins. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  CONTRACT,
  EVERY_STATE_IN_ORDER,
  HEARS_THE_END,
  REACHES_THE_END,
  STATES_MISSED,
  WATCH_ENDED,
} from '../../../sim-core/protocols/kvs/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const STATE = 'lwj.7.state';

/** The n-th watch that JSC asks for. */
function watches(nth: number): Pattern {
  return { kind: 'send', node: 'JSC', type: 'kvs-watch.lookup', nth };
}

function committed(value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { value } };
}

const watchesForJobs: Beat = {
  when: watches(1),
  text: 'JSC watches `lwj.next-id`, to hear of every new job (`lwj`: light-weight job).',
};

const newJob: readonly Beat[] = [
  watchesForJobs,
  {
    when: committed('7'),
    text: prose`There is a new job, number 7. JSC is told at once, but its callbacks run one after
      the other, and the job does not wait for them.`,
  },
];

/** The first answer of the second watch: what the key holds by then. */
function firstSight(value: string, gone: string): Beat {
  return {
    when: { kind: 'fact', type: 'observed', data: { key: STATE, response: 1, value } },
    text: `This watch begins with *${value}*. ${gone}: a watch does not look back.`,
  };
}

const lateSights: readonly Beat[] = [
  firstSight('starting', '*reserved* was overwritten'),
  firstSight('running', '*reserved* and *starting* were overwritten'),
  firstSight('complete', '*reserved*, *starting* and *running* were overwritten'),
];

const heard = {
  ...kept,
  'states-missed': holds,
  'every-state-in-order': holds,
  'hears-the-end': holds,
  'reaches-the-end': holds,
};

export const lesson: Lesson = {
  id: 'kvs/watch-chaining',
  title: 'Watch chaining',
  alsoCalled: ['missed update', 'late subscriber', 'race condition'],
  theme: 'notification',
  question: 'You hear of a new job, and watch its state at once. What do you see first?',
  source: { document: 'Flux RFC 9', where: 'Anti-Patterns, “Watch chaining”, L38–44' },
  text: [
    prose`A Flux instance has a broker on every machine, a *rank*, and all ranks share a key-value store, the KVS. \`wreck\` runs jobs, and writes into the KVS what becomes of them: *reserved*, *starting*,
      *running*, *complete*. JSC (“job status and control”) has to act on every state. It watches the number of the next job,
      and in the callback that brings a new one it begins to watch the state of that job.`,
    prose`**A watch tells you what there is now, and then what changes. It does not tell you what
      was there before.** While the callback waits for its turn, the job goes on. If the job has
      no state yet, the watch ends at once with \`ENOENT\`, and JSC never hears of that job again.
      If it has one, the key holds only the latest, and the earlier ones are gone.`,
    prose`With the flag \`WAITCREATE\` a watch waits until its key is there. That cures the first problem, and hides the second. Three things cure both. The
      job can wait until it is watched. Its states can be kept, in one place that is there from
      the beginning. Or each state is announced by an event that says which version has it, and a
      version never changes.`,
  ],
  footnote: prose`The programs and keys are from flux-core’s issue 206 (2015). Today the states of a
    job are appended to an eventlog (RFC 18).`,
  advice: 'Flux services SHOULD NOT employ a pattern of chained watches.',
  challenge: prose`Make JSC as fast as it can be: let its callbacks take no time. Does that help the
    chain? Say what you expect before you look.`,
  goal: {
    variant: 'chained',
    by: { busy: [0, 0] },
    shows: [{ violated: 'states-missed' }],
    why: prose`It makes things worse. JSC is now so fast that there is no state to watch yet: its
      watch ends, and it never hears of any.`,
  },
  seed: 28,
  parameters: [
    { name: 'busy', title: 'A callback takes up to', unit: 'ms', least: 0, most: 200, usual: 30 },
    { name: 'gap', title: 'A state lasts up to', unit: 'ms', least: 0, most: 200, usual: 10 },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
      'wreck.state',
      'kvs.lookup',
      'kvs.lookup response',
    ],
    holds: [{ name: 'job 7', part: 'watcher#2', path: ['prev', 'data'], nodes: ['rank0'] }],
  },
  claims: [
    STATES_MISSED,
    WATCH_ENDED,
    EVERY_STATE_IN_ORDER,
    HEARS_THE_END,
    REACHES_THE_END,
    ...CONTRACT,
  ],
  variants: [
    {
      id: 'chained',
      title: 'chained watches',
      ends: 'states missed, or the watch ends',
      expect: {
        ...kept,
        'states-missed': sometimes(51),
        'watch-ended': sometimes(30),
        'hears-the-end': sometimes(30),
        'reaches-the-end': holds,
      },
      story: [
        ...newJob,
        {
          when: watches(2),
          text: 'It is the callback’s turn. JSC asks to watch `lwj.7.state`.',
        },
        {
          when: { kind: 'fact', node: 'JSC', type: 'noticed' },
          text: prose`\`ENOENT\`: JSC was too early. Job 7 has no state yet, so the watch is over.
            The job will go through all of its states, and JSC will not be told of any.`,
        },
        ...lateSights,
      ],
      otherwise: prose`JSC was lucky: its watch came after the job was *reserved* and before it was *starting*. At any other moment it would have missed something.`,
    },
    {
      id: 'waitcreate',
      title: 'chained, with WAITCREATE',
      ends: 'states missed',
      expect: {
        ...kept,
        'states-missed': sometimes(21),
        'watch-ended': holds,
        'hears-the-end': holds,
        'reaches-the-end': holds,
      },
      story: [
        ...newJob,
        {
          when: watches(2),
          text: prose`JSC asks to watch \`lwj.7.state\`, and will wait if there is no such key yet.
            Being early does no harm now.`,
        },
        ...lateSights,
      ],
      otherwise: prose`JSC’s watch came before the job was *starting*, so nothing was missed. It
        looks as if the chain were mended.`,
    },
    {
      id: 'handshake',
      title: 'the job waits for the watch',
      ends: 'every state',
      expect: { ...heard, 'watch-ended': holds },
      story: [
        watchesForJobs,
        {
          when: { kind: 'begin', node: 'wreck', type: 'lookup' },
          text: prose`There is a new job, number 7, but \`wreck\` does not start it yet. It waits
            for a key in which JSC says that it is watching: “additional external
            synchronization”, in the words of the RFC.`,
        },
        {
          when: { kind: 'begin', node: 'JSC', type: 'commit' },
          text: prose`JSC watches, and says so. Both messages go the same way, so the watch arrives
            first.`,
        },
        {
          when: committed('reserved'),
          text: prose`Only now is the job *reserved*. No state is missed, but every job has to wait
            for JSC.`,
        },
      ],
    },
    {
      id: 'touch-point',
      title: 'one touch-point',
      ends: 'every state',
      expect: { ...heard, 'watch-ended': holds },
      story: [
        {
          when: watches(1),
          text: prose`JSC watches one key, \`lwj.eventlog\`. It is there from the beginning, and it
            says what became of every job.`,
        },
        {
          when: committed('6 complete\n7 reserved\n'),
          text: prose`Job 7 is *reserved*. This line is appended: it overwrites nothing, and JSC is
            told of it.`,
        },
        {
          when: { kind: 'fact', node: 'JSC', type: 'believes', data: { value: 'complete' } },
          text: prose`JSC may have been late, but it has missed nothing: what is appended stays.`,
        },
      ],
    },
    {
      id: 'event-with-version',
      title: 'an event with the version',
      ends: 'every state',
      expect: heard,
      story: [
        {
          when: { kind: 'begin', node: 'wreck', type: 'publish' },
          text: prose`Job 7 is *reserved*. \`wreck\` publishes an event that says which version of
            the KVS has this state.`,
        },
        {
          when: { kind: 'send', node: 'JSC', type: 'kvs.lookup' },
          text: prose`JSC looks up \`lwj.7.state\` in that version, not in the latest one. A version
            never changes, however late you come.`,
        },
        {
          when: { kind: 'fact', node: 'JSC', type: 'believes', data: { value: 'complete' } },
          text: prose`Every state was read in the version in which it was written. But JSC had to be
            listening before the first event: an event is gone when it has passed.`,
        },
      ],
    },
  ],
};
