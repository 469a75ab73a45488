/** What becomes of the jobs while the ring changes: none lost, none run twice? */
import {
  EXECUTED_TWICE,
  HANDED_IN_ONCE_RUN_TWICE,
  RESULT_RECORDED_TWICE,
  STOOD_STILL,
  THE_RING_RESUMES,
} from '../../../sim-core/protocols/ring/claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../vocabulary.ts';
import { DOCUMENT } from '../document.ts';

const cut = { kind: 'fact', node: 'Master', type: 'believes', data: { about: 'sync_to' } } as const;

const handsIn: readonly Beat[] = [
  {
    when: { kind: 'begin', node: 'Client', type: 'submit' },
    text: prose`A client hands in a job. If the Master’s only thread is busy with a resize, the
      request has to wait.`,
  },
  {
    when: { kind: 'timerFired', node: 'Client', type: 'patience' },
    text: prose`The client has had no answer for 2.5 s. It sends its request again.`,
  },
];

const well = {
  'executed-twice': holds,
  'result-recorded-twice': holds,
  'the-ring-resumes': holds,
};

export const lesson: Lesson = {
  id: 'ring/jobs',
  title: 'The jobs of a member that leaves',
  alsoCalled: [
    'exactly once',
    'at least once',
    'idempotency key',
    'deduplication',
    'Jobs that are lost, or run twice',
  ],
  theme: 'exactly-once',
  question: prose`D leaves the ring in the middle of its work. Is every job still run once, and only
    once?`,
  source: { document: DOCUMENT, where: 'RPC Protocol' },
  text: [
    prose`“First off, you dont want to lose any jobs.” A Master shares out numbered jobs among the
      members. When the members change, all stop, each at another job, and get a new list. From
      which job on does the new list hold? It can begin after the last job that *all* members have
      passed. Then no member has to wait, but some later jobs are already done, and are run again by
      their new owner. Or it begins after the last job that *any* member has done. Then no job is
      run twice, but the slow members have to catch up while the others stand still.`,
    prose`A job can also be handed in twice. The Master has one thread, and takes no requests while
      it resizes the ring. The client waits for 2.5 s, and sends its request again. When the Master
      goes on, it finds both. Without a *key* they become two jobs, with two numbers. With a key,
      the Master can tell that they are the same job.`,
    prose`The author expects of Raft, which keeps a log on several servers, that “each operation
      that is executed is not lost, or duplicated”. That is true for what is *in the log*: a job
      gets one result. It does not mean that the work is done only once. If A has run a job, and is
      cut off before it can say so, another member has to run it again. No one can tell that from a
      job that was never run.`,
  ],
  footnote: prose`How jobs are shared out, what \`sync_to\` means and what a client does is our
    reading: of the client the document only says “Barely started”. Jobs take longer here than in
    the other lessons, so that a resize can take longer than a client waits.`,
  advice: prose`In raft you can replicate each delta with up to n redundant versions. Overall, it promises
    that each operation that is executed is not lost, or duplicated.`,
  challenge: prose`With *handed in twice*, find a run in which the client’s job is run under two
    numbers. When was it handed in?`,
  goal: {
    variant: 'handed-in-twice',
    by: 'seed',
    shows: [{ violated: 'handed-in-once-run-twice' }],
    why: 'The resize had just begun, and took more than another 2.5 s.',
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['SYNC'],
    holds: [{ name: 'last job', part: 'member', path: ['done'] }],
  },
  claims: [EXECUTED_TWICE, HANDED_IN_ONCE_RUN_TWICE, RESULT_RECORDED_TWICE, THE_RING_RESUMES],
  measures: [STOOD_STILL],
  pairs: [
    {
      name: 'less-standstill',
      sentence: prose`If the new list begins after the last job that all have passed, the ring
        stands still for less time.`,
      measure: 'stood-still',
      less: 'at-the-least',
      than: 'at-the-most',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'at-the-least',
      title: 'from the slowest member’s job',
      ends: 'jobs are run twice',
      expect: { ...well, 'executed-twice': breaks, 'result-recorded-twice': breaks },
      story: [
        {
          when: cut,
          text: prose`The new list begins where the slowest member is. All can go on at
          once.`,
        },
        {
          when: { violated: 'executed-twice' },
          text: prose`D had already done this job. But D has left, and by the new list the job
            belongs to A.`,
        },
      ],
    },
    {
      id: 'at-the-most',
      title: 'from the fastest member’s job',
      ends: 'slow members have to catch up',
      expect: well,
      story: [
        {
          when: cut,
          text: prose`The new list begins where the fastest member is. B and C have to do all their
            jobs up to there, while A stands still.`,
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', data: { value: 'is at work' } },
          text: 'They have caught up. A goes on, and also gets jobs that would have been D’s.',
        },
      ],
    },
    {
      id: 'handed-in-twice',
      title: 'handed in twice',
      ends: 'two numbers, two runs',
      expect: { ...well, 'handed-in-once-run-twice': sometimes(15) },
      story: [
        ...handsIn,
        {
          when: { violated: 'handed-in-once-run-twice' },
          text: prose`Both requests were accepted, and each got a number. So the same job has been
            run twice.`,
        },
      ],
      otherwise: 'The client’s job was run only once this time.',
    },
    {
      id: 'with-a-key',
      title: 'handed in twice, with a key',
      ends: 'one number',
      expect: { ...well, 'handed-in-once-run-twice': holds },
      story: [
        ...handsIn,
        {
          when: { kind: 'end', node: 'Client', type: 'submit', why: 'ok' },
          text: 'The client gets one number for its job, no matter how often it asked.',
        },
      ],
    },
    {
      id: 'on-raft',
      title: 'on Raft',
      ends: 'one result, but some work is done twice',
      expect: { ...well, 'executed-twice': observed(sometimes(50)) },
      story: [
        {
          when: { kind: 'partition' },
          text: prose`A has just run a job. Its result is on the way when A is cut off.`,
        },
        {
          when: { kind: 'fact', type: 'noticed', data: { value: 'A' } },
          text: prose`The Master gives A up. All of A’s jobs that have no recorded result go to B
            and C.`,
        },
        {
          when: { violated: 'executed-twice' },
          text: prose`So this job has been run again. When A is back and sends its own result, that
            is refused, because there is one already.`,
        },
      ],
      otherwise: 'No job was run twice this time.',
    },
  ],
};
