/** Question: does the first candidate win? */
import { formatGap, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const FIRST = { term: 1 };

export const question: Question = {
  // With the default of 20 ms, nearly every vote is split.
  parameters: { travel: 10 },
  stop: { kind: 'send', type: 'RequestVote' },

  ask(run) {
    const first = run.first({ kind: 'fact', type: 'stands' })?.node ?? '';
    return {
      text: `${first} is the first to request votes. Who will be leader in this term?`,
      choices: [
        { text: first, because: 'It was the first to ask.' },
        { text: 'another server', because: 'A later candidate can still win.' },
        { text: 'no server', because: 'The vote may be split.' },
      ],
    };
  },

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
        ? `${leads.node} is leader, with ${maxVotes} of ${countServers(run)} votes.`
        : 'No server is elected.',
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
      measure: maxVotes,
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
    ...candidates.map(({ node }) => 1 + granted.filter(({ peer }) => peer === node).length),
  );
}
