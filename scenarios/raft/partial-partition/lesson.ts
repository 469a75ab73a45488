/** Connections between some servers break: leader after leader, or one that can do nothing. */
import {
  A_COMMAND_COMMITS,
  COMMITS_WITH_BROKEN_CONNECTIONS,
  LEADS_FOR_EVER_WITHOUT_A_MAJORITY,
  NEW_LEADERS,
  NO_LEADER_LASTS,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const broken = { kind: 'partition' } as const;
const resigned = { kind: 'fact', type: 'resigns', after: broken } as const;

const breaksUp: Beat = {
  when: broken,
  text: prose`Some connections between servers break, and stay broken: *Topology* shows which. All
    four servers run on, and the client still reaches each of them.`,
};

const always = { ...safe, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/partial-partition',
  title: 'Some connections break',
  alsoCalled: [
    'Partial partition',
    'partial network partition',
    'non-transitive connectivity',
    'Cloudflare outage 2020',
    'leader churn',
    'livelock',
    'CheckQuorum',
  ],
  theme: 'consensus',
  question: 'Not every server reaches every other one. Can they still agree on a leader?',
  source: raftThesis('Sections 4.2.3 and 6.2'),
  text: [
    prose`What is left connects four servers in a row. S2 and S3 reach two others each, so both
      have a majority. S1 and S4 reach only one. Any of them may lead when the connections break.`,
    prose`In every case some server does not hear the leader. It begins a new term, its neighbour
      takes that over, and the leader has to resign. The next one fares no better. **Nothing has
      crashed, and yet there are about two elections a second, for ever.**`,
    prose`If servers refuse to vote while they hear a leader, S2 or S3 can lead in peace. But so can
      S1. It cannot commit anything, because it reaches only S2. And S2 hears it, so S2 votes for no
      other server, and without S2 none gets a majority.`,
    prose`So a leader also has to step down if no majority answers it. Each of the two rules rests
      on time-outs, and each alone is not enough: it takes both.`,
  ],
  footnote: prose`As in the paper, about one run in 25 is even worse: S1 has a command that S2
    lacks, and S2 one that S3 lacks. No server votes for one whose log is behind its own, so none
    ever gets three votes.`,
  advice: prose`A leader in Raft steps down if an election timeout elapses without a successful
    round of heartbeats to a majority of its cluster; this allows clients to retry their requests
    with another server.`,
  challenge: prose`Votes are *refused while a leader is heard*. Which connections have to be left,
    so that no leader is ever stuck?`,
  goal: {
    variant: 'votes-refused',
    by: { left: [1, 1] },
    keeps: ['leads-for-ever-without-a-majority', 'commits-with-broken-connections'],
    why: prose`In a ring every server reaches two others. So each of them has a majority when it
      leads, and can commit.`,
  },
  seed: 4,
  parameters: [
    {
      name: 'left',
      title: 'Still connected',
      unit: 'choice',
      least: 0,
      most: 2,
      usual: 0,
      choices: ['in a row', 'in a ring', 'in a star'],
    },
  ],
  outcomes: {
    parameter: 'left',
    claim: 'leads-for-ever-without-a-majority',
    title: 'How often a leader without a majority leads for ever (endless elections do not count)',
  },
  picture: {
    messages: ['RequestVote', 'RequestVoteReply', 'ClientRequest', 'ClientReply'],
    holds: [{ name: 'term', part: 'raft', path: ['currentTerm'] }],
  },
  claims: [
    NO_LEADER_LASTS,
    LEADS_FOR_EVER_WITHOUT_A_MAJORITY,
    COMMITS_WITH_BROKEN_CONNECTIONS,
    A_COMMAND_COMMITS,
    ...SAFETY,
  ],
  measures: [NEW_LEADERS],
  variants: [
    {
      id: 'plain',
      title: 'as in the paper',
      ends: 'leader after leader',
      expect: {
        ...always,
        'no-leader-lasts': breaks,
        'leads-for-ever-without-a-majority': holds,
      },
      story: [
        breaksUp,
        {
          when: resigned,
          text: prose`The leader resigns. A server that does not hear it has begun a later term, and
            word of that has reached it.`,
        },
        {
          when: { kind: 'fact', type: 'leads', after: resigned },
          text: 'Another election is won, in a later term.',
        },
        {
          when: { ...resigned, nth: 3 },
          text: 'The third leader resigns, for the same reason as the first.',
        },
      ],
    },
    {
      id: 'votes-refused',
      title: 'no votes while a leader is heard',
      ends: 'stuck, or at peace',
      expect: {
        ...always,
        'no-leader-lasts': holds,
        'leads-for-ever-without-a-majority': sometimes(52),
        'commits-with-broken-connections': sometimes(49),
      },
      story: [
        breaksUp,
        {
          when: {
            kind: 'send',
            type: 'RequestVoteReply',
            data: { voteGranted: false },
            after: broken,
          },
          text: 'A server hears no leader, asks for votes, and is refused.',
        },
        {
          when: { violated: 'leads-for-ever-without-a-majority' },
          text: prose`The leader takes this command, and can never commit it. It reaches only one
            other server, and leads on all the same.`,
        },
      ],
      otherwise: 'This time a server led that reached two others: with itself, a majority.',
    },
    {
      id: 'steps-down',
      title: 'and leaders step down',
      ends: 'at peace',
      expect: {
        ...always,
        'no-leader-lasts': holds,
        'leads-for-ever-without-a-majority': holds,
        'commits-with-broken-connections': holds,
      },
      story: [
        breaksUp,
        {
          when: { kind: 'step', type: 'quorumTimeout', enters: 'follower', after: broken },
          text: 'The leader has not heard from a majority for too long. It steps down.',
        },
        {
          when: { kind: 'fact', type: 'leads', after: broken },
          text: prose`Three of four servers have voted for the next leader, so it reaches a
            majority.`,
        },
      ],
    },
  ],
};
