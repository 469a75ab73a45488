/** Lesson: a member is wrongly declared dead and keeps working. */
import {
  EXECUTED_TWICE,
  LIVING_MEMBER_DROPPED,
  RESULT_RECORDED_TWICE,
  THE_RING_RESUMES,
  TWO_MEMBER_LISTS_AT_WORK,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { masterServer } from '../../../shared/ring-document.ts';
import { LIST } from '../diagram.ts';
import { syncsTo } from '../patterns.ts';

const partitioned: Beat = {
  when: { kind: 'partition' },
  text: 'A partition cuts A off from the Master but not from Record, and A is not notified.',
  label: 'A is cut off from the Master',
  looksBeyond: true,
};

const suspected = { kind: 'fact', type: 'noticed', data: { value: 'A' } } as const;

const OTHERS: readonly string[] = ['B', 'C', 'D'];

const reports = { kind: 'send', node: 'A', type: 'ClientRequest', after: suspected } as const;

const dropped: Beat = {
  when: suspected,
  text: prose`The Master has not heard from A for a second, so it drops A and starts a new round
    without it.`,
  label: 'Timeout: A declared dead',
  messages: syncsTo(OTHERS, 1, suspected),
};

const rejoins: Beat = {
  when: {
    kind: 'fact',
    node: 'A',
    type: 'believes',
    data: { value: 'is at work' },
    after: { kind: 'heal' },
  },
  text: 'The partition has healed, and A works with the others again.',
  label: 'A rejoins',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'ring/false-suspicion',
  title: 'A live member is declared dead',
  concept: 'False suspicion and leases',
  alsoCalled: ['zombie', 'fencing', 'split brain', 'A living member is taken for dead'],
  theme: 'membership',
  level: 'advanced',
  setting: prose`The Master divides jobs among the members A, B, C and D, which store their results
    on the server Record. If a member is silent for 1 s, the Master drops it and reassigns its
    jobs.`,
  explanation: prose`A timeout cannot tell a crashed node from one that is cut off, so a node that
    was declared dead may keep working beside its replacement. A lease, a permission that expires
    unless it is renewed, makes that node stop by itself.`,
  reading: {
    title: 'Wikipedia, Lease (computer science)',
    url: 'https://en.wikipedia.org/wiki/Lease_%28computer_science%29',
  },
  fix: {
    variant: 'lease',
    text: prose`A member may now work only while it holds a 600 ms lease from the Master. The Master
      waits longer than the lease plus one job before it reassigns work, so A has stopped by then,
      without receiving any message, unless A is paused.`,
  },
  question:
    'The Master declares member A dead, but A is alive and keeps working. What can go wrong?',
  source: masterServer('the last paragraph'),
  text: [
    prose`A Master assigns numbered jobs to the members A, B, C and D. If the Master hears nothing
      from A, it cannot tell whether A is dead, slow or cut off. The Master cannot wait forever, so
      it drops A from the member list and reassigns A’s jobs. If A is alive, A does not know that it
      was dropped. A keeps using the old list while the others use the new one.`,
    prose`One solution is *fencing*, which rejects A’s results. The server that records results
      knows the members of each round, so it rejects A’s next result. A then stops and rejoins as a
      new member. Each job has only one result, but the job that A was working on runs twice.`,
    prose`The other solution is *a lease*. A stops itself unless it knows that the Master has heard
      from it in the last 600 ms. (Hearing from the Master is not enough, because a message may be
      stale when it arrives.) The Master waits longer than the lease plus the longest job. So A
      stops before the others take over its jobs, even though no message could reach A.`,
  ],
  footnote: prose`A lease assumes that clocks run at about the same rate, and that a member does
    not pause during a job. Fencing needs neither, so the fix also uses it. The claim that members
    never use two different lists depends on timing, so it was sampled over many seeds,
    not model-checked.`,
  advice: prose`We can also send periodic pings to all clients to check their livelihood.`,
  challenge: prose`How long can the partition last before the Master drops A? In the variant
    *timeout only*, find a duration for which A is not dropped.`,
  goal: {
    variant: 'drop',
    by: { wall: [100, 700] },
    keeps: ['living-member-dropped'],
    why: 'The Master heard from A again in time.',
  },
  seed: 4,
  parameters: [
    {
      name: 'wall',
      title: prose`Partition duration`,
      unit: 'ms',
      least: 100,
      most: 6000,
      usual: 2500,
    },
  ],
  picture: { holds: [LIST] },
  claims: [
    LIVING_MEMBER_DROPPED,
    TWO_MEMBER_LISTS_AT_WORK,
    RESULT_RECORDED_TWICE,
    EXECUTED_TWICE,
    THE_RING_RESUMES,
  ],
  variants: [
    {
      id: 'drop',
      title: 'timeout only',
      kind: 'buggy',
      rule: 'A member works until the Master tells it to stop, and Record accepts every result.',
      ends: 'two member lists in use',
      expect: {
        'living-member-dropped': breaks,
        'two-member-lists-at-work': sometimes(22),
        'result-recorded-twice': sometimes(67),
        'executed-twice': sometimes(67),
        'the-ring-resumes': holds,
      },
      story: [
        partitioned,
        dropped,
        {
          when: reports,
          unless: { kind: 'heal' },
          messages: [{ ...reports, nth: 2 }],
          text: 'A does not know that it was dropped, and reports another result.',
          label: 'A keeps running jobs',
          looksBeyond: true,
        },
        {
          when: { violated: 'two-member-lists-at-work' },
          text: 'The others use a list without A, but A never stopped and still uses the old list.',
          label: 'Others resume without A',
          messages: syncsTo(OTHERS, 3, suspected),
          looksBeyond: true,
        },
        {
          when: { violated: 'result-recorded-twice' },
          text: '{value} is the second member to run {key}, and both results are recorded.',
          label: 'Same job is recorded twice',
        },
      ],
      otherwise: prose`A and the others never used different lists in this run.`,
    },
    {
      id: 'refuse-results',
      title: 'fencing',
      kind: 'correct',
      rule: prose`A member works until it is told to stop, and Record rejects the results of a
        member that has been dropped.`,
      ends: 'one result, but some work is done twice',
      expect: {
        'living-member-dropped': observed(breaks),
        'two-member-lists-at-work': holds,
        'result-recorded-twice': holds,
        'executed-twice': observed(sometimes(67)),
        'the-ring-resumes': holds,
      },
      story: [
        partitioned,
        dropped,
        {
          when: { kind: 'step', node: 'A', type: 'answered', enters: 'out', after: suspected },
          text: prose`A’s result was rejected because A is not a member in this round, so A learns
            that it was dropped, and stops.`,
          label: 'Result rejected: A stops',
        },
        {
          when: { violated: 'executed-twice' },
          text: '{node} has run {request} again.',
          label: 'A’s job runs again',
          looksBeyond: true,
        },
        rejoins,
      ],
      otherwise: 'No job ran twice in this run.',
    },
    {
      id: 'lease',
      title: 'lease',
      kind: 'fixed',
      rule: prose`A member stops by itself unless it knows that the Master has heard from it in the
        last 600 ms.`,
      ends: 'A stops itself',
      expect: {
        'living-member-dropped': observed(breaks),
        'two-member-lists-at-work': holds,
        'result-recorded-twice': holds,
        'executed-twice': holds,
        'the-ring-resumes': holds,
      },
      story: [
        partitioned,
        {
          when: { kind: 'step', node: 'A', type: 'lease', enters: 'suspended' },
          text: prose`A has had no confirmation from the Master for 600 ms, so it stops after its
            current job.`,
          label: 'A’s lease expires: it stops',
          looksBeyond: true,
        },
        dropped,
        rejoins,
      ],
    },
  ],
};
