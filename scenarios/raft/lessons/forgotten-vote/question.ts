/** Question: a server votes, crashes and restarts at once. Does its vote still count? */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const VOTE = { kind: 'send', type: 'RequestVoteReply', data: { voteGranted: true } } as const;

export const question: Question = {
  stop: VOTE,

  ask: ({ parameters }) => ({
    text: prose`A server is about to vote for a candidate, and its vote will arrive. Right after
      sending it, the voter crashes, and restarts ${String(parameters['down'])} ms later. A message
      takes 1 to 20 ms.`,
    choices: [
      { text: 'This term has exactly one leader', because: 'Each server has only one vote.' },
      {
        text: 'This term has two leaders',
        because: 'The voter may vote again.',
        violates: 'two-leaders-in-a-term',
      },
      {
        text: 'This term has no leader',
        because: 'The crash cancels the vote.',
        whyNot: prose`The vote was sent before the crash. With the candidate’s own vote, it makes
          two of three.`,
      },
    ],
  }),
  order: [1, 0, 2],
  sampled,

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
        leaders.length > 1
          ? `${names} are both elected in term ${term}.`
          : `${names === '' ? 'No server' : `Only ${names}`} is elected in term ${term}.`,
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
