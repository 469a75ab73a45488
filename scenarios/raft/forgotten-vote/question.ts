/** Question: a server votes, crashes and restarts at once. Does its vote still count? */
import { getField } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const VOTE = { kind: 'send', type: 'RequestVoteReply', data: { voteGranted: true } } as const;

export const question: Question = {
  stop: VOTE,

  ask(run) {
    const request = run.last({ kind: 'deliver', type: 'RequestVote' });
    const down = String(run.parameters['down'] ?? 0);
    return {
      text: prose`${request?.node ?? ''} is about to vote for ${request?.peer ?? ''}. The voter then
        crashes and restarts after ${down} ms. How many servers will be elected in this term?`,
      choices: [
        { text: 'one', because: 'Each server has only one vote.' },
        { text: 'two', because: 'The voter may vote again.' },
        { text: 'none', because: 'The vote is lost in the crash.' },
      ],
    };
  },

  tell(run) {
    const vote = run.first(VOTE);
    const term = Number(getField(vote, 'term'));
    const leaders = run.all({ kind: 'fact', type: 'leads', data: { term } });
    const votes = run.all({ ...VOTE, data: { term, voteGranted: true } });
    const secondVote = votes.find((one) => {
      return votes.some(({ node, peer, index }) => {
        return index < one.index && node === one.node && peer !== one.peer;
      });
    });
    const names = leaders.map(({ node }) => node).join(' and ');
    return {
      right: [2, 0, 1][leaders.length] ?? 1,
      happened:
        leaders.length === 0 ? 'None.' : `${leaders.length === 1 ? 'One' : 'Two'}: ${names}.`,
      because:
        leaders.length > 1
          ? prose`${secondVote?.node ?? ''} forgot its vote and voted again, for
            ${secondVote?.peer ?? ''}. Both candidates have a majority.`
          : run.variant === 'on-the-disk'
            ? 'The vote was on disk before it was sent, so the voter remembered it after the ' +
              'restart.'
            : secondVote
              ? `${secondVote.node} voted twice, but that was not enough for a second majority.`
              : 'No other candidate asked for a vote while the voter could still have voted again.',
      decides: leaders.length > 1 ? (secondVote ?? null) : vote,
      label:
        leaders.length > 1 ? `${secondVote?.node ?? ''} votes again` : `${vote?.node ?? ''} votes`,
      shows: leaders.at(-1) ?? null,
    };
  },

  often: {
    ask: 'In how many of 100 runs does this term have two leaders?',
    counts: [1],
    yes: 'had two leaders',
    no: 'had at most one leader',
  },
  next: {
    ask: 'Which guarantee is violated?',
    answer: 'Raft’s guarantee of at most one leader per term.',
  },
};
