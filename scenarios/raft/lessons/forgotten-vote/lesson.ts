/** Forgotten vote: a vote that was not persisted. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import {
  A_COMMAND_COMMITS,
  ONE_LEADER,
  SAFETY,
  TWO_LEADERS_IN_A_TERM,
} from '../../protocol/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { citeThesis } from '../readings.ts';
import { raftPaper, safe } from '../safe.ts';

const granted = { kind: 'send', type: 'RequestVoteReply', data: { voteGranted: true } } as const;
const crash = { kind: 'crash' } as const;

const voted: readonly Beat[] = [
  {
    when: granted,
    text: '{node} votes for {peer} in term {term}, and cannot take that vote back once it is sent.',
    label: '{node} votes for {peer}',
  },
  {
    when: { ...crash, after: granted },
    text: '{node} crashes right after it has voted.',
    label: '{node} crashes',
    looksBeyond: true,
  },
];

const votesAgain: Beat = {
  when: { ...granted, data: { voteGranted: true, term: 1 } },
  where: { field: 'node', is: 'equal', latest: { kind: 'restart' } },
  text: '{peer}’s request reaches the restarted {node}, which votes a second time in term 1.',
  label: 'Votes again in term 1',
};

const elected: Beat = {
  when: { kind: 'fact', type: 'leads' },
  text: '{node} has two of three votes, including its own, and becomes leader of term {term}.',
  label: 'Leader with 2 of 3 votes',
};

const twice: Beat = {
  when: { violated: 'two-leaders-in-a-term' },
  text: prose`{node} is elected as a second leader of term {term}, because {vote.peer} has
    unknowingly voted twice and given each leader a majority.`,
  earlier: { vote: { kind: 'deliver', type: 'RequestVoteReply' } },
  label: 'Second leader, same term',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'raft/forgotten-vote',
  title: 'A voter restarts',
  concept: 'Double voting',
  alsoCalled: [
    'A forgotten vote',
    'double vote',
    'persistent state',
    'amnesia',
    'A voter that comes back',
  ],
  theme: 'consensus',
  level: 'intermediate',
  setting: prose`S1 to S3 are Raft servers, and A is their client. Their election timeouts are
    nearly equal, so two of them may be candidates at once.`,
  explanation: prose`Two majorities always share a server, so a term has one leader as long as no
    server votes twice. A vote is a promise that outlives a crash: the candidate still counts it. A
    voter that forgets its vote can give a second candidate a majority too.`,
  reading: citeThesis('basics', 'Persisted state and server restarts'),
  fix: {
    variant: 'on-the-disk',
    text: prose`Each server now writes \`votedFor\` to disk before it sends its vote. After a
      restart it still knows that it has voted in this term, and denies any other candidate.`,
  },
  question:
    'A server votes in an election, crashes and restarts. May it vote again in the same term?',
  source: raftPaper('Figure 2: persistent state'),
  text: [
    prose`A term has at most one leader because no server votes twice in one term. A vote held only
      in memory is lost when the voter crashes, but the candidate still counts that vote. The voter
      restarts, another candidate asks, and the voter votes again. Now one term has two majorities
      and two leaders.`,
    prose`So the vote must be on disk *before* it is sent. A store that acknowledges a write before
      it is durable has the same bug.`,
    prose`Random crashes would hardly ever trigger this: a voter must crash in the few milliseconds
      between two candidates’ requests. So here every server crashes as soon as it has voted for
      another, and restarts shortly afterwards.`,
  ],
  advice: 'Updated on stable storage before responding to RPCs.',
  challenge: prose`Keep the voter down for longer. When does its second vote come too late to do
    harm?`,
  goal: {
    variant: 'in-memory',
    by: { down: [3, 100] },
    keeps: ['two-leaders-in-a-term'],
    why: prose`By the time the voter restarted, that term’s election was over, so the voter could
      not vote a second time.`,
  },
  seed: 1,
  parameters: [
    { name: 'down', title: 'A voter restarts after', unit: 'ms', least: 1, most: 100, usual: 2 },
  ],
  picture: {
    holds: [{ name: 'votedFor', part: 'raft', path: ['votedFor'] }],
  },
  claims: [TWO_LEADERS_IN_A_TERM, ONE_LEADER, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'in-memory',
      title: 'votedFor in memory only',
      kind: 'buggy',
      rule: 'This Raft has one bug: a voter does not save its vote (`votedFor`) or term to disk.',
      ends: 'two leaders',
      expect: {
        'two-leaders-in-a-term': sometimes(35),
        'one-leader': holds,
        // Very rarely, every term has a split vote or two leaders that depose each other.
        'a-command-commits': { is: 'sometimes', share: ratio(1, 5000) },
      },
      story: [
        ...voted,
        {
          when: { kind: 'restart' },
          text: '{node} restarts and forgets its vote, because it saved nothing when it voted.',
          label: 'Restarts, vote forgotten',
        },
        votesAgain,
        elected,
        twice,
      ],
      otherwise: 'No term had two leaders this time: no forgotten vote decided an election.',
    },
    {
      id: 'on-the-disk',
      title: 'votedFor on disk',
      kind: 'fixed',
      rule: 'This is standard Raft: `votedFor` is saved to disk before the vote is sent.',
      ends: 'one leader per term',
      expect: {
        ...safe,
        'two-leaders-in-a-term': holds,
        'one-leader': holds,
        'a-command-commits': holds,
      },
      story: [
        ...voted,
        {
          when: { kind: 'restart' },
          text: '{node} restarts, and its disk has both the term and the vote.',
          label: 'Restarts, remembers its vote',
        },
        {
          ...votesAgain,
          when: { ...granted, data: { voteGranted: false, term: 1 } },
          text: prose`{peer}’s request reaches the restarted {node}, which denies it a second vote
            in term 1.`,
          label: 'Denies a second vote',
        },
        elected,
      ],
    },
  ],
};
