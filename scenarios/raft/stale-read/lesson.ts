/** Reads that a leader answers by itself, when it may have been deposed. */
import {
  A_COMMAND_COMMITS,
  READ_OLDER_THAN_ACKNOWLEDGED,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const wall = { kind: 'partition' } as const;
const fallen = { kind: 'heal' } as const;
const written = { kind: 'end', node: 'B', why: 'ok', data: { value: '2' } } as const;
const leaseIsOver = { kind: 'fact', type: 'releases', node: 'S1', after: wall } as const;
const stale = { violated: 'read-older-than-acknowledged' } as const;

const readBefore: Beat = {
  when: { kind: 'end', node: 'A', why: 'ok', data: { value: '1' } },
  unless: wall,
  text: 'A reads *x* at S1, the leader: it is 1.',
};

const wallRises: Beat = {
  when: wall,
  text: prose`A wall cuts the network in two. S1, which leads, is left with client A; S2, S3 and
    client B are on the other side. None of them is told.`,
};

const other: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'leads', after: wall },
    unless: fallen,
    text: 'The other side has elected a leader, in a later term. S1 does not know that.',
  },
  {
    when: { ...written, after: { kind: 'fact', type: 'leads', after: wall } },
    unless: fallen,
    text: 'B has written 2 at the new leader, and is told ok.',
  },
];

const after: readonly Beat[] = [
  { when: fallen, text: 'The partition heals.' },
  {
    when: { kind: 'end', node: 'A', why: 'ok', data: { value: '2' }, after: fallen },
    text: 'A reads 2.',
  },
];

const waits: Beat = {
  when: { kind: 'begin', node: 'A', after: wall },
  unless: fallen,
  text: prose`A reads *x* again. S1 has to ask the others first whether it still leads, and gets no
    answer. So A gets none either.`,
};

const fine = { ...safe, 'a-command-commits': holds, 'read-older-than-acknowledged': holds };

export const lesson: Lesson = {
  id: 'raft/stale-read',
  title: 'Reading at the leader',
  alsoCalled: [
    'stale read',
    'linearizable read',
    'ReadIndex',
    'lease read',
    'leader lease',
    'CheckQuorum',
    'clock drift',
    'split brain',
  ],
  theme: 'consensus',
  question: 'S1 has been the leader so far. May it answer a read by itself?',
  source: raftThesis('Section 6.4'),
  text: [
    prose`A read changes nothing. So a leader need not write it into the log: it could look at its
      own state, and answer. But *is it still the leader?* Behind a wall it cannot know. The others
      may have elected another one, and have told a client that its write is done.`,
    prose`With *ReadIndex* the leader first sends a round of heartbeats. If a majority answers, it
      was still the leader when it was asked, and what it had committed by then is good enough.
      Many reads can share a round, and nothing is written to a disk.`,
    prose`To save that round, a leader can rely on time. It is not enough that it *steps down* when
      it no longer hears a majority: the others may be faster. A *lease* makes them wait. A server
      that has just heard the leader votes for no other one, and the leader counts on that, for a
      little less time than the others keep to it.`,
    prose`A lease is as good as the clocks. It must also end before the leader hands over to
      another server. And a server that restarts has forgotten whom it heard, so it must not vote
      for a while.`,
  ],
  footnote: prose`A leader that stands still while its clock goes on does no harm: when it wakes up,
    its lease is over. But the clock of a virtual machine can stop while the machine is moved, and
    a program that counts ticks misses those that came while it stood still.`,
  isOurAdvice: true,
  advice: prose`Ask a majority before each read, or once for many reads. Use leases only where that
    is too slow, for they rely on clocks.`,
  challenge: prose`Under “a lease, its clock stops”, for how long may S1 stand still without telling
    A anything old?`,
  goal: {
    variant: 'lease-clock-stops',
    by: { pause: [10, 100] },
    keeps: ['read-older-than-acknowledged'],
    why: prose`S1 was back in time: its lease ended before the others had written anything new. How
      long a machine stands still is not for Raft to decide, though.`,
  },
  seed: 1,
  parameters: [
    { name: 'wall', title: 'The partition lasts', unit: 'ms', least: 100, most: 2000, usual: 450 },
    { name: 'pause', title: 'S1 stands still', unit: 'ms', least: 10, most: 1000, usual: 300 },
  ],
  picture: {
    messages: [
      'ClientQuery',
      'ClientRequest',
      'ClientReply',
      'RequestVote',
      'TransferLeadership',
      'TimeoutNow',
    ],
    holds: [{ name: 'x', part: 'raft', path: ['state'] }],
  },
  claims: [READ_OLDER_THAN_ACKNOWLEDGED, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'local',
      title: 'answer at once',
      ends: 'an old value',
      expect: { ...fine, 'read-older-than-acknowledged': sometimes(41) },
      story: [
        readBefore,
        wallRises,
        ...other,
        {
          when: stale,
          text: prose`A has read *x* after that, and was told 1. S1 took itself for the leader, and
            looked at its own state.`,
        },
        ...after,
      ],
      otherwise: prose`A did not ask between B’s write and the fall of the wall. So 1 was still true
        when S1 said it. That was luck.`,
    },
    {
      id: 'read-index',
      title: 'ask the others first',
      ends: 'no answer, then the new value',
      expect: fine,
      story: [readBefore, wallRises, ...other, waits, ...after],
    },
    {
      id: 'check-quorum',
      title: 'until it steps down',
      ends: 'sometimes an old value',
      expect: { ...fine, 'read-older-than-acknowledged': sometimes(16) },
      story: [
        readBefore,
        wallRises,
        ...other,
        {
          when: stale,
          text: prose`A has read *x* after that, and was told 1. S1 will step down because it hears
            nothing from the others, but they were faster.`,
        },
        {
          when: { kind: 'fact', type: 'resigns', node: 'S1', after: wall },
          unless: fallen,
          text: prose`S1 has not heard from a majority for the length of an election time-out, and
            steps down. From now on it answers no reads.`,
        },
        ...after,
      ],
      otherwise: prose`A did not ask between B’s write and the moment at which S1 stepped down. That
        was luck.`,
    },
    {
      id: 'lease-clock-stops',
      title: 'a lease, its clock stops',
      ends: 'sometimes an old value',
      expect: { ...fine, 'read-older-than-acknowledged': sometimes(39) },
      story: [
        readBefore,
        {
          when: { kind: 'pause', node: 'S1' },
          text: prose`S1 has a lease: the others have just heard from it, and will elect no other
            leader for a while. Now its machine stands still, and with it its clock.`,
        },
        wallRises,
        ...other,
        {
          when: { kind: 'resume', node: 'S1' },
          unless: fallen,
          text: prose`S1 goes on. By its clock no time has passed, so its lease is still good.`,
        },
        {
          when: stale,
          text: 'A has read *x* after B’s write, and was told 1.',
        },
        ...after,
      ],
      otherwise: 'When A asked, S1’s lease was over, or B had not written yet.',
    },
    {
      id: 'lease-handed-over',
      title: 'a lease, handed over',
      ends: 'no answer, then the new value',
      expect: fine,
      story: [
        readBefore,
        {
          when: { kind: 'begin', node: 'operator' },
          text: 'An operator asks S1 to hand over to S2.',
        },
        {
          when: { kind: 'fact', type: 'releases', node: 'S1' },
          unless: wall,
          text: prose`S1 gives up its lease. Only then does it tell S2 to stand for election: the
            others will vote for S2 at once, although they have just heard from S1.`,
        },
        wallRises,
        ...other,
        waits,
        ...after,
      ],
    },
    {
      id: 'lease-restart',
      title: 'a lease, and a restart',
      ends: 'only what is true',
      expect: fine,
      story: [
        readBefore,
        {
          when: wall,
          text: prose`A wall leaves S1 with client A, and S2 with client B. Only S3 is reached from
            both sides. With S3, S1 still has a majority, and its lease.`,
        },
        {
          when: { kind: 'restart', node: 'S3' },
          text: prose`S2 wants to be elected, and asks S3 for its vote. Just then S3 restarts. It
            does not remember that it has heard from S1.`,
        },
        {
          when: { ...wall, nth: 2 },
          text: 'S1 no longer reaches S3 either. Its lease is still good for a moment.',
        },
        {
          when: {
            kind: 'send',
            node: 'S3',
            type: 'RequestVoteReply',
            data: { voteGranted: false },
            after: { kind: 'restart' },
          },
          text: prose`S3 refuses. It may have heard from a leader just before it died, and that
            leader may count on it.`,
        },
        {
          when: { kind: 'end', node: 'A', why: 'ok', data: { value: '1' }, after: wall },
          unless: fallen,
          text: prose`A reads *x*, and S1 answers 1 by its lease. That is true: as long as it lasts,
            no other server is elected, and none can have changed *x*.`,
        },
        ...other,
        { ...waits, when: { ...waits.when, after: leaseIsOver } },
        ...after,
      ],
    },
  ],
};
