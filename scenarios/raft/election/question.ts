/** The first to ask for votes: does it win? */
import { apart, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const FIRST = { term: 1 };

export const question: Question = {
  // With the usual 20 ms nearly every vote is split.
  parameters: { travel: 10 },
  stop: { kind: 'send', type: 'RequestVote' },

  ask(run) {
    const first = run.first({ kind: 'fact', type: 'stands' })?.node ?? '';
    return {
      text: `${first} is the first to ask the others for their votes. Who will lead in this term?`,
      choices: [
        { text: first, because: 'It was the first to ask.' },
        { text: 'another server', because: 'One that asks later can still win.' },
        { text: 'no server', because: 'The votes may be split.' },
      ],
    };
  },

  tell(run) {
    const leads = run.first({ kind: 'fact', type: 'leads', data: FIRST });
    const candidates = run.all({ kind: 'fact', type: 'stands', data: FIRST });
    const first = candidates[0] ?? null;
    // One that asks when the others have a leader makes no difference.
    const second =
      candidates.find((one) => one !== first && one.index < (leads?.index ?? Infinity)) ?? null;
    const most = mostVotes(run);
    const winner = candidates.find(({ node }) => node === leads?.node) ?? null;
    const alone = second
      ? `${second.node} asked ${apart(first, second)} later, and came first to fewer of the others.`
      : 'No other server lost patience before it had a majority.';
    return {
      right: !leads ? 2 : winner === first ? 0 : 1,
      happened: leads
        ? `${leads.node} leads, with ${most} of ${serversIn(run)} votes.`
        : 'No server leads.',
      because: !leads
        ? prose`${String(candidates.length)} servers asked at nearly the same time, and each had
          voted for itself. None got more than ${String(most)} of ${String(serversIn(run))} votes.`
        : winner === first
          ? alone
          : `It asked ${apart(first, winner)} later, but more of the others heard from it first.`,
      decides: second ?? leads,
      label: second ? `${second.node} asks, too` : 'a majority',
      shows: leads ?? run.first({ kind: 'fact', type: 'stands', data: { term: 2 } }),
      measure: most,
    };
  },

  often: {
    ask: 'In how many of 100 runs does no server lead in the first term?',
    counts: [2],
    yes: 'had no leader in the first term',
    no: 'had a leader in the first term',
    by: { title: 'Votes for the candidate that got most', unit: 'times' },
  },
  next: {
    ask: 'Whose promise is broken if no server leads?',
    answer: 'None. Raft promises at most one leader in a term, and not that there is one.',
  },
};

function serversIn(run: Played): number {
  const asked = run.all({ kind: 'send', type: 'RequestVote', data: FIRST });
  return new Set(asked.flatMap(({ node, peer }) => [node, peer])).size;
}

/** In the first term, with its own vote. */
function mostVotes(run: Played): number {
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
