/** Question: does the first candidate win? */
import {
  formatGap,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { getClusterConfig } from './clusters.ts';
import sampled from './outcomes.json' with { type: 'json' };

const FIRST = { term: 1 };

export const question: Question = {
  // With the default of 20 ms, nearly every vote is split.
  parameters: { travel: 10 },
  // Before a request arrives or another server times out.
  stop: (run) =>
    pickEarlier(
      run.first({ kind: 'deliver', type: 'RequestVote' }),
      run.first({ kind: 'timerFired', nth: 2 }),
    ),

  ask({ variant, parameters }) {
    const { low, high } = getClusterConfig(variant, parameters).timeouts;
    const timeouts = low === high ? `exactly ${low}` : `${low} to ${high}`;
    return {
      text: prose`Election timeouts are ${timeouts} ms, and a message takes 1 to
        ${String(parameters['travel'])} ms. The first server has timed out, and requests votes for
        term 1.`,
      choices: [
        {
          text: 'The first candidate wins term 1',
          because: 'It is the first to ask.',
        },
        {
          text: 'A later candidate wins term 1',
          because: 'Its requests may travel faster.',
        },
        { text: 'No server wins term 1', because: 'Each candidate keeps its own vote.' },
        {
          text: 'Two candidates both win term 1',
          because: 'Each can win over the servers that it reaches first.',
          whyNot: 'Any two majorities share a server, and that server votes only once per term.',
          violates: 'election-safety',
        },
      ],
    };
  },
  order: [2, 0, 1, 3],
  sampled,
  // Three servers split the vote only if all of them time out together.
  rareSeeds: [286],

  tell(run) {
    const leads = run.first({ kind: 'fact', type: 'leads', data: FIRST });
    const candidates = run.all({ kind: 'fact', type: 'stands', data: FIRST });
    const first = candidates[0] ?? null;
    // A candidate that starts after a leader is elected makes no difference.
    const second =
      candidates.find((one) => one !== first && one.index < (leads?.index ?? Infinity)) ?? null;
    const maxVotes = countMaxVotes(run);
    const winner = candidates.find(({ node }) => node === leads?.node) ?? null;
    const whyFirstWon = second
      ? `${second.node} asked ${formatGap(first, second)} later and reached fewer servers first.`
      : 'No other server timed out before the first candidate had a majority.';
    return {
      right: !leads ? 2 : winner === first ? 0 : 1,
      happened: leads
        ? `${leads.node} gets a majority, and is leader in term 1.`
        : 'The vote is split, so term 1 has no leader.',
      because: !leads
        ? prose`${String(candidates.length)} servers requested votes at nearly the same time, and
          each voted for itself. None got more than ${String(maxVotes)} of
          ${String(countServers(run))} votes.`
        : winner === first
          ? whyFirstWon
          : `It asked ${formatGap(first, winner)} later, but reached more servers first.`,
      decides: second ?? leads,
      label: second ? `${second.node} asks too` : 'a majority',
      shows: leads ?? run.first({ kind: 'fact', type: 'stands', data: { term: 2 } }),
      measure: first ? maxVotes : null,
    };
  },

  often: {
    ask: 'In how many of 100 runs is no leader elected in the first term?',
    counts: [2],
    yes: 'had no leader in the first term',
    no: 'had a leader in the first term',
    by: { title: 'Most votes for any candidate', unit: 'times' },
  },
  next: {
    ask: 'Which guarantee is violated if no leader is elected?',
    answer: 'None. Raft guarantees at most one leader per term, not that there is one.',
  },
};

function countServers(run: RunHistory): number {
  const requests = run.all({ kind: 'send', type: 'RequestVote', data: FIRST });
  return new Set(requests.flatMap(({ node, peer }) => [node, peer])).size;
}

/** Returns the most votes that any candidate got in the first term, including its own. */
function countMaxVotes(run: RunHistory): number {
  const granted = run.all({
    kind: 'send',
    type: 'RequestVoteReply',
    data: { ...FIRST, voteGranted: true },
  });
  const candidates = run.all({ kind: 'fact', type: 'stands', data: FIRST });
  return Math.max(
    0,
    ...candidates.map(({ node }) => {
      const voters = granted.filter(({ peer }) => peer === node).map((vote) => vote.node);
      return 1 + new Set(voters).size;
    }),
  );
}
