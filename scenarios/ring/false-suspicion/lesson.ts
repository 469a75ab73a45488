/** A member is taken for dead, and works on. */
import {
  EXECUTED_TWICE,
  LIVING_MEMBER_DROPPED,
  RESULT_RECORDED_TWICE,
  THE_RING_RESUMES,
  TWO_MEMBER_LISTS_AT_WORK,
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
import { masterServer } from '../document.ts';
import { LIST } from '../pictures.ts';

const walled: Beat = {
  when: { kind: 'partition' },
  text: prose`The network between the Master and A is cut. A does not notice: it has jobs, and its
    results are still recorded.`,
};

const givenUp = { kind: 'fact', type: 'noticed', data: { value: 'A' } } as const;

const dropped: Beat = {
  when: givenUp,
  text: prose`The Master has heard nothing from A for a second. It gives A up, and begins a new
    round without it.`,
};

const comesBack: Beat = {
  when: {
    kind: 'fact',
    node: 'A',
    type: 'believes',
    data: { value: 'is at work' },
    after: { kind: 'heal' },
  },
  text: 'The network is whole again, and A is at work with the others.',
};

export const lesson: Lesson = {
  id: 'ring/false-suspicion',
  title: 'A living member is taken for dead',
  alsoCalled: ['zombie', 'fencing', 'split brain'],
  theme: 'membership',
  question: 'The Master takes A for dead, but A is alive and works on. What can go wrong?',
  source: masterServer('the last paragraph'),
  text: [
    prose`A Master shares out numbered jobs among the members A, B, C and D. If no message comes
      from A, the Master cannot tell why: A may be dead, or slow, or cut off. It cannot wait for
      ever, so it drops A from the list of members, and gives its jobs to the others. If A is alive,
      it knows nothing of that. It works on by the old list, and the others work by the new one.`,
    prose`One solution is to *refuse its results*. The server that records the results knows the
      members of each round. When A sends its next result, that is refused. A stops, and joins again
      as a new member. So each job has only one result. But a job that A was working on is done
      twice.`,
    prose`The other solution is *a lease*. A stops by itself if it does not know that the Master has
      heard from it in the last 600 ms. (That A has heard from the Master is not enough, because a
      message may be old when it arrives.) The Master waits for longer than the lease and the
      longest job. So A has stopped when the others take over its jobs, although no message could
      reach it.`,
  ],
  footnote: prose`A lease depends on clocks that run about equally fast. So it was checked with many
    seeds, and not in every possible order of events, that members never work by two lists.`,
  advice: prose`We can also send periodic pings to all clients to check their livelihood.`,
  challenge: prose`How long may the network be cut before the Master gives A up? With *drop it*,
    find a time after which it does not.`,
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
      title: prose`The network is cut
      for`,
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
      title: 'drop it',
      ends: 'members work by two lists',
      expect: {
        'living-member-dropped': breaks,
        'two-member-lists-at-work': sometimes(22),
        'result-recorded-twice': sometimes(63),
        'executed-twice': sometimes(63),
        'the-ring-resumes': holds,
      },
      story: [
        walled,
        dropped,
        {
          when: { violated: 'two-member-lists-at-work' },
          text: prose`The others work by a list without A. A has never stopped, and still works by
            the old one.`,
        },
        {
          when: { violated: 'result-recorded-twice' },
          text: 'Two members have run the same job, and both results are recorded.',
        },
      ],
      otherwise: prose`A and the others never worked by different lists this time.`,
    },
    {
      id: 'refuse-results',
      title: 'and refuse its results',
      ends: 'one result, but some work is done twice',
      expect: {
        'living-member-dropped': breaks,
        'two-member-lists-at-work': holds,
        'result-recorded-twice': holds,
        'executed-twice': sometimes(63),
        'the-ring-resumes': holds,
      },
      story: [
        walled,
        dropped,
        {
          when: { kind: 'step', node: 'A', enters: 'out', after: givenUp },
          text: prose`A’s result was refused, because A is not a member in this round. So A learns
            that it was dropped, and stops.`,
        },
        {
          when: { violated: 'executed-twice' },
          text: 'Another member has run this job again.',
        },
        comesBack,
      ],
      otherwise: 'No job was run twice this time.',
    },
    {
      id: 'lease',
      title: 'and a lease',
      ends: 'A stops by itself',
      expect: {
        'living-member-dropped': observed(breaks),
        'two-member-lists-at-work': holds,
        'result-recorded-twice': holds,
        'executed-twice': holds,
        'the-ring-resumes': holds,
      },
      story: [
        walled,
        {
          when: { kind: 'step', node: 'A', enters: 'suspended' },
          text: prose`For 600 ms, A has not known whether the Master hears it. A stops after the job
            that it is working on.`,
        },
        dropped,
        comesBack,
      ],
    },
  ],
};
