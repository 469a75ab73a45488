/**
 * Lesson: watch chaining, in which the callback of one watch starts another. It is the first
 * anti-pattern of Flux RFC 9.
 */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  CONTRACT,
  EVERY_STATE_IN_ORDER,
  HEARS_THE_END,
  REACHES_THE_END,
  STATES_MISSED,
  WATCH_ENDED,
} from '../../protocol/claims/words/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { IS_APPEND, labelCommits, showStored } from '../labels.ts';

const STATE = 'lwj.7.state';

/** Matches JSC's n-th watch request. */
function watches(nth: number): Pattern {
  return { kind: 'send', node: 'JSC', type: 'kvs-watch.lookup', nth };
}

function committed(value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { value } };
}

const watchesForJobs: Beat = {
  when: watches(1),
  text: 'The monitor, JSC, watches the latest job number to learn of every new job.',
  label: 'JSC watches for new jobs',
};

const newJob: readonly Beat[] = [
  watchesForJobs,
  {
    when: committed('7'),
    text: prose`Job 7 is created, and JSC is notified immediately, but JSC’s callbacks run one at a
      time, and the job does not wait for them.`,
    soFar: prose`Job 7 is created, but JSC’s callbacks run one at a time, and the job does not wait
      for them.`,
    label: 'Job 7 is created',
    looksBeyond: true,
  },
];

/** Story step for the second watch's first response, which is the key's value at that time. */
function firstResponse(value: string, overwritten: string, label: string): Beat {
  return {
    when: { kind: 'fact', type: 'observed', data: { key: STATE, response: 1, value } },
    text: prose`This watch starts with *${value}*, because ${overwritten} and a watch does not
      report the past.`,
    label,
    looksBeyond: true,
  };
}

/** Story step for a state that replaces another before JSC has asked to watch the key. */
function overwrites(value: string, previous: string): Beat {
  return {
    when: committed(value),
    unless: watches(2),
    text: `The job is *${value}*, which overwrites *${previous}* before JSC is watching its state.`,
    label: `${value} overwrites ${previous}`,
    looksBeyond: true,
  };
}

const unwatchedStates: readonly Beat[] = [
  overwrites('starting', 'reserved'),
  overwrites('running', 'starting'),
  overwrites('complete', 'running'),
];

const lateStarts: readonly Beat[] = [
  firstResponse('starting', '*reserved* was overwritten', 'Too late: reserved is missed'),
  firstResponse(
    'running',
    '*reserved* and *starting* were overwritten',
    'Too late: two states missed',
  ),
  firstResponse(
    'complete',
    '*reserved*, *starting* and *running* were overwritten',
    'Too late: three are missed',
  ),
];

const allHold = {
  ...contractHolds,
  'states-missed': holds,
  'every-state-in-order': holds,
  'hears-the-end': holds,
  'reaches-the-end': holds,
};

export const lesson: Lesson = {
  id: 'kvs/watch-chaining',
  title: 'Watch chaining',
  concept: 'Missed updates',
  alsoCalled: ['missed update', 'late subscriber', 'race condition'],
  theme: 'notification',
  level: 'intermediate',
  setting: prose`A launcher (wreck) writes each job’s states to a key-value store (rank0), through a
    relay (rank1). A monitor (JSC) must see every state, and uses watches, which report a key’s
    current value and then each change.`,
  explanation: prose`A watch reports the present and the future, but not the past. If one
    notification starts the next watch, the writer carries on in between, so that watch can begin
    before the key exists or after values have been overwritten.`,
  reading: {
    title: 'Apache ZooKeeper, Programmer’s Guide: Watches',
    url: 'https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/watches/',
  },
  fix: {
    variant: 'touch-point',
    text: prose`Every state is now appended to one log, which exists before any job does. JSC
      needs only one watch, and nothing is overwritten, so it does not matter when JSC reads.`,
  },
  question: 'You learn of a new job and immediately watch its state. Which state do you see first?',
  source: { document: 'Flux RFC 9', where: 'Anti-Patterns, “Watch chaining”, L38–44' },
  text: [
    prose`A Flux instance has a broker, or *rank*, on every machine, and all ranks share a key-value
      store, the KVS. \`wreck\` runs jobs and writes their states to the KVS: *reserved*,
      *starting*, *running*, *complete*. JSC (“job status and control”) has to act on every state.
      It watches the next job number, and the callback for a new job starts a watch on that job’s
      state.`,
    prose`**A watch reports the current value and later changes. It does not report earlier
      values.** The job continues while the callback waits for its turn. If the job has no state
      yet, the watch ends immediately with \`ENOENT\`, and JSC never hears of that job again. If the
      job already has a state, JSC sees only the latest state and misses any earlier ones.`,
    prose`With the flag \`WAITCREATE\`, a watch waits until its key exists. That prevents
      \`ENOENT\`, but JSC can still miss states without any error. Three designs fix both problems.
      The job can wait until JSC is watching. The job’s states can be appended to one key that
      exists from the start (a “touch-point” in RFC 9). Or an event can announce each state with the
      KVS version that holds it. That version never changes.`,
  ],
  footnote: prose`The programs and keys are from flux-core issue 206 (2015). Today a job’s states
    are appended to an eventlog (RFC 18).`,
  advice: 'Flux services SHOULD NOT employ a pattern of chained watches.',
  challenge: prose`Make JSC as fast as possible by letting its callbacks take no time. Does that
    help in the variant *chained watches*? Predict the result before you look.`,
  goal: {
    variant: 'chained',
    by: { busy: [0, 0] },
    shows: [{ violated: 'states-missed' }],
    why: prose`Speed makes things worse. JSC is now so fast that the state key does not exist yet.
      The watch ends, and JSC never sees any state.`,
  },
  seed: 28,
  parameters: [
    { name: 'busy', title: 'A callback takes up to', unit: 'ms', least: 0, most: 200, usual: 30 },
    { name: 'gap', title: 'A state lasts up to', unit: 'ms', least: 0, most: 200, usual: 10 },
  ],
  picture: {
    lanes: { JSC: 'monitor', wreck: 'launcher', rank0: 'store', rank1: 'relay' },
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
      'wreck.state',
      'kvs.lookup',
      'kvs.lookup response',
    ],
    holds: [showStored('state', STATE)],
    labels: {
      operations: {
        commit: [
          '{outcome=ok}{key=lwj.next-id}new job {value}',
          '{outcome=ok}{key=lwj.7.state}commit {value}',
          '{outcome=ok}{key=lwj.7.state}{value}',
          '{outcome=ok}commit',
        ],
      },
      messages: {
        ...labelCommits([
          '{key=lwj.next-id}new job {value}',
          '{key=lwj.7.state}commit state={value}',
          '{key=lwj.7.state}state={value}',
          '{key=lwj.7.watched}commit watched=yes',
          '{key=lwj.7.watched}watched=yes',
          `${IS_APPEND}append {value}`,
        ]),
        'kvs-watch.lookup': [
          '{key=lwj.next-id}watch latest job',
          '{key=lwj.7.state}watch job 7’s state',
          '{key=lwj.7.state}watch state',
          '{key=lwj.eventlog}watch the log',
          'watch',
        ],
        'kvs-watch.lookup response': [
          '{error=ENOENT}ENOENT: no such key',
          '{error}',
          '{request.key=lwj.next-id}latest job is {value}',
          '{request.key=lwj.next-id}job {value}',
          '{request.key=lwj.7.state}state={value}',
          '{request.key=lwj.7.watched}watched={value}',
          '{request.key=lwj.eventlog}log: {value}',
        ],
        'kvs.namespace-primary-setroot': ['announce'],
        'wreck.state': ['job 7 changed in v{rootseq}', 'changed in v{rootseq}'],
      },
    },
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
      kind: 'buggy',
      rule: prose`On hearing of a job, JSC watches the job’s state key, which each state
        overwrites; a watch on a key that does not exist yet fails for good.`,
      ends: 'states missed, or the watch ends',
      expect: {
        ...contractHolds,
        'states-missed': sometimes(51),
        'watch-ended': sometimes(30),
        'hears-the-end': sometimes(30),
        'reaches-the-end': holds,
      },
      story: [
        ...newJob,
        ...unwatchedStates,
        {
          when: watches(2),
          text: 'The callback runs, and JSC requests a watch on the job’s state.',
          label: 'Now JSC watches the state',
        },
        {
          when: { kind: 'fact', node: 'JSC', type: 'noticed' },
          text: prose`JSC was too early: job 7 had no state yet, so the watch ends with \`ENOENT\`
            and reports none of the job’s states.`,
          label: 'Too early: the watch ends',
        },
        ...lateStarts,
      ],
      otherwise: prose`JSC’s watch happened to start after *reserved* and before *starting*. At any
        other time it would have missed something.`,
    },
    {
      id: 'waitcreate',
      title: 'chained, waiting for the key',
      kind: 'tempting',
      rule: prose`On hearing of a job, JSC watches the job’s state key, which each state
        overwrites; the watch waits until the key exists (\`WAITCREATE\`).`,
      ends: 'states missed',
      expect: {
        ...contractHolds,
        'states-missed': sometimes(21),
        'watch-ended': holds,
        'hears-the-end': holds,
        'reaches-the-end': holds,
      },
      story: [
        ...newJob,
        ...unwatchedStates,
        {
          when: watches(2),
          text: prose`JSC requests a watch on the job’s state that waits if the key does not exist
            yet, so being early is harmless.`,
          label: 'Now JSC watches the state',
        },
        ...lateStarts,
      ],
      otherwise: prose`JSC’s watch started before the job was *starting*, so it missed nothing. The
        bug appears to be fixed.`,
    },
    {
      id: 'handshake',
      title: 'handshake before the first state',
      kind: 'fixed',
      rule: prose`wreck writes a job’s first state only after JSC has confirmed that it is
        watching the job’s state key.`,
      ends: 'every state',
      expect: { ...allHold, 'watch-ended': holds },
      story: [
        watchesForJobs,
        {
          when: { kind: 'begin', node: 'wreck', type: 'lookup' },
          text: prose`Job 7 is created, but \`wreck\` first waits for a key in which JSC confirms
            that it is watching, which the RFC calls “additional external synchronization”.`,
          label: 'The job waits for JSC',
        },
        {
          when: { kind: 'begin', node: 'JSC', type: 'commit' },
          text: prose`JSC starts its watch and then writes the confirmation, which takes the same
            path and so arrives second.`,
          soFar: prose`JSC starts its watch and then writes the confirmation, which takes the same
            path.`,
          label: 'JSC watches, then confirms',
          looksBeyond: true,
        },
        {
          when: committed('reserved'),
          text: prose`Only now is the job *reserved*, so no state is missed, but every job has to
            wait for JSC.`,
          label: 'Only now the first state',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'touch-point',
      title: 'append-only log',
      kind: 'fixed',
      rule: prose`wreck appends every state to one log, which exists from the start and which JSC
        watches.`,
      ends: 'every state',
      expect: { ...allHold, 'watch-ended': holds },
      story: [
        {
          when: watches(1),
          text: prose`JSC watches one key, the log, which exists from the start and records
            the states of every job.`,
          label: 'JSC watches one log',
        },
        {
          when: committed('6 complete\n7 reserved\n'),
          text: prose`Job 7 is *reserved*, and JSC is notified of an appended line that overwrites
            nothing.`,
          label: 'Appended, not overwritten',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', node: 'JSC', type: 'believes', data: { value: 'complete' } },
          text: prose`JSC may have been late, but it missed nothing, because appended lines
            remain.`,
          label: 'JSC has seen every state',
        },
      ],
    },
    {
      id: 'event-with-version',
      title: 'events with a version number',
      kind: 'fixed',
      rule: prose`For each state, wreck publishes an event with the store’s version number, and
        JSC, already subscribed, reads that version.`,
      ends: 'every state',
      expect: allHold,
      story: [
        {
          when: { kind: 'begin', node: 'wreck', type: 'publish' },
          text: prose`Job 7 is *reserved*, and \`wreck\` publishes an event that names the KVS
            version with this state.`,
          label: 'The event names a version',
        },
        {
          when: { kind: 'send', node: 'JSC', type: 'kvs.lookup' },
          text: prose`JSC looks up the job’s state in that version instead of the latest one,
            because a version never changes, however late it is read.`,
          label: 'JSC reads that version',
        },
        {
          when: { kind: 'fact', node: 'JSC', type: 'believes', data: { value: 'complete' } },
          text: prose`JSC read every state in the version that wrote it, but had to subscribe before
            the first event, because events are not stored.`,
          label: 'JSC has seen every state',
        },
      ],
    },
  ],
};
