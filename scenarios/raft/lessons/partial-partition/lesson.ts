/**
 * Partial partition: broken links between some servers cause endless elections or a leader that
 * cannot commit.
 */
import {
  A_COMMAND_COMMITS,
  COMMITS_WITH_BROKEN_CONNECTIONS,
  LEADS_FOREVER_WITHOUT_A_MAJORITY,
  NEW_LEADERS,
  NO_LEADER_LASTS,
  SAFETY,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { raftThesis, safe } from '../safe.ts';

const broken = { kind: 'partition' } as const;
const steppedDown = { kind: 'fact', type: 'resigns', after: broken } as const;

const linksBreak: Beat = {
  when: broken,
  text: prose`Some links between servers break permanently, but all four servers keep running and
    the client can still reach each of them.`,
  soFar: prose`Some links between servers break, but all four servers keep running and the client
    can still reach each of them.`,
  label: 'Links break',
  looksBeyond: true,
};

const denied: Beat = {
  when: { kind: 'send', type: 'RequestVoteReply', data: { voteGranted: false }, after: broken },
  text: '{peer} hears from no leader and requests votes, but {node} denies it.',
  label: '{node} denies {peer}',
};

const always = { ...safe, 'a-command-commits': holds };

export const lesson: Lesson = {
  id: 'raft/partial-partition',
  title: 'Some links break',
  concept: 'Partial network partition',
  alsoCalled: [
    'Partial partition',
    'non-transitive connectivity',
    'Cloudflare outage 2020',
    'leader churn',
    'livelock',
    'CheckQuorum',
    'Some connections break',
  ],
  theme: 'consensus',
  level: 'advanced',
  setting: prose`S1 to S4 are Raft servers, and A is a client that can reach all of them. No server
    crashes, but some links between servers break for good, and messages are not relayed.`,
  explanation: prose`When only some links break, a server that cannot hear the leader may still
    reach one that can. Its elections raise the term, the term spreads, and the leader must step
    down. Raft stays safe, but no leader lasts.`,
  reading: {
    title: 'Howard and Abraham, Raft does not guarantee liveness in the face of network faults',
    url: 'https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/',
  },
  fix: {
    variant: 'steps-down',
    text: prose`Servers that hear from a leader ignore vote requests, so a leader with a majority
      stays. With CheckQuorum, a leader without a majority steps down, which frees its followers to
      elect a better one.`,
  },
  question: 'Some links between the servers are broken. Can the servers still agree on a leader?',
  source: raftThesis('Sections 4.2.3 and 6.2'),
  text: [
    prose`The remaining links connect the four servers in a chain. S2 and S3 each reach two others,
      so both have a majority. S1 and S4 reach only one. Any of the four servers may be leader when
      the links break.`,
    prose`Whichever server leads, some other server cannot hear the leader. That other server starts
      a new term, its neighbour adopts the term, and the leader must step down. The next leader
      fares no better. **Nothing has crashed, yet there are about two elections a second,
      forever.**`,
    prose`If servers deny votes while they hear from a leader, S2 or S3 can stay leader. But so can
      S1, which reaches only S2 and cannot commit anything. S2 hears from S1, so S2 votes for no
      other server, and no candidate gets a majority without S2.`,
    prose`So a leader must also step down when no majority replies to it. Both rules depend on
      timeouts, and neither is enough alone.`,
  ],
  footnote: prose`With the rules of the paper, about one run in 25 is even worse: S1 has a command
    that S2 lacks, and S2 has one that S3 lacks. No server votes for a candidate whose log is behind
    its own, so none ever gets three votes.`,
  advice: prose`A leader in Raft steps down if an election timeout elapses without a successful
    round of heartbeats to a majority of its cluster; this allows clients to retry their requests
    with another server.`,
  challenge: prose`In the variant *leader stickiness*, which links must keep working to prevent a
    leader from getting stuck?`,
  goal: {
    variant: 'votes-refused',
    by: { left: [1, 1] },
    keeps: ['leads-for-ever-without-a-majority', 'commits-with-broken-connections'],
    why: prose`In a ring every server reaches two others. So any leader has a majority and can
      commit.`,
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
      choices: ['in a chain', 'in a ring', 'in a star'],
    },
  ],
  outcomes: {
    parameter: 'left',
    claim: 'leads-for-ever-without-a-majority',
    title: 'How often a leader stays in office without a majority (endless elections do not count)',
  },
  claims: [
    NO_LEADER_LASTS,
    LEADS_FOREVER_WITHOUT_A_MAJORITY,
    COMMITS_WITH_BROKEN_CONNECTIONS,
    A_COMMAND_COMMITS,
    ...SAFETY,
  ],
  measures: [NEW_LEADERS],
  variants: [
    {
      id: 'plain',
      title: 'basic Raft',
      kind: 'buggy',
      rule: prose`This is standard Raft as in the paper, without extensions such as PreVote or
        CheckQuorum.`,
      ends: 'leader after leader',
      expect: {
        ...always,
        'no-leader-lasts': breaks,
        'leads-for-ever-without-a-majority': holds,
      },
      story: [
        linksBreak,
        {
          when: { kind: 'fact', type: 'stands', after: broken },
          text: '{node} no longer hears from the leader and starts term {term}.',
          label: 'Cannot hear the leader',
        },
        {
          when: steppedDown,
          text: prose`{node}, the leader of term {term}, steps down because it sees a higher term,
            which was started by a server that cannot hear {node}.`,
          label: '{node} is deposed',
        },
        {
          when: { kind: 'fact', type: 'leads', after: steppedDown },
          text: '{node} is elected in term {term}.',
          label: '{node} leads term {term}',
        },
        {
          when: { ...steppedDown, nth: 2 },
          text: '{node}, the leader of term {term}, steps down too.',
          label: 'Deposed too',
        },
        {
          when: { ...steppedDown, nth: 3 },
          text: prose`{node}, the leader of term {term}, also sees a higher term and steps down,
            like the leaders before it.`,
          label: 'Third leader is deposed',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'votes-refused',
      title: 'leader stickiness',
      kind: 'tempting',
      rule: prose`This is Raft with leader stickiness but no CheckQuorum: a server that hears from a
        leader denies vote requests and ignores their terms.`,
      ends: 'stuck or stable',
      expect: {
        ...always,
        'no-leader-lasts': holds,
        'leads-for-ever-without-a-majority': sometimes(52),
        'commits-with-broken-connections': sometimes(49),
      },
      story: [
        linksBreak,
        denied,
        {
          when: { violated: 'leads-for-ever-without-a-majority' },
          text: prose`Leader {node} reaches only one other server, so it can never commit entry
            {index}, yet it accepts the command and does not step down.`,
          label: 'Leader can never commit',
          looksBeyond: true,
        },
      ],
      otherwise: 'This time the leader reached two other servers, which gave it a majority.',
    },
    {
      id: 'steps-down',
      title: 'leader stickiness and CheckQuorum',
      kind: 'fixed',
      rule: prose`This is Raft with two extensions: a server that hears from a leader denies vote
        requests and ignores their terms, and a leader that hears from no majority steps down.`,
      ends: 'stable',
      expect: {
        ...always,
        'no-leader-lasts': holds,
        'leads-for-ever-without-a-majority': holds,
        'commits-with-broken-connections': holds,
      },
      story: [
        linksBreak,
        denied,
        {
          when: { kind: 'step', type: 'quorumTimeout', enters: 'follower', after: broken },
          text: 'Leader {node} has not heard from a majority for too long, so it steps down.',
          label: 'No majority: steps down',
        },
        {
          when: { kind: 'fact', type: 'leads', after: broken },
          text: prose`At least three servers have voted for {node} in term {term}, so it has reached
            a majority.`,
          label: 'Leader with 3 of 4 votes',
        },
      ],
    },
  ],
};
