/**
 * Prediction challenge. A server copes with four clients. When a fifth joins, fewer than four get a
 * reply.
 */
import type { Prediction } from '../../../sim-core/teaching/prediction.ts';
import { prose } from '../../shared/vocabulary.ts';

const RUNS = 15;

export const oneMoreClient: Prediction = {
  card: {
    id: 'predict/one-more-client',
    kind: 'predict',
    level: 2,
    minutes: 3,
    title: 'One more client',
    ask: prose`A server handles one request at a time, and each request takes *0.9 s*. A client
      waits *2.5 s* for a reply, retries, and gives up after its third attempt. When four clients
      send requests at once, all four get a reply. Now a fifth client joins. How many of the five
      get a reply in most runs?`,
    par: 1,
    play: {
      by: 'guess',
      guesses: [
        {
          id: 'answered',
          ask: 'Clients that get a reply',
          of: 'one',
          options: ['5', '4', '3', '2', '0'].map((id) => ({ id, text: id })),
        },
      ],
    },
  },
  truths: {
    answered: {
      of: 'most runs',
      link: '#/rpc/retry-storm?variant=fixed&clients=5',
      runs: RUNS,
      tell: (run) => `${run.all({ kind: 'end', type: 'call', why: 'ok' }).length}`,
      says: (truth) => `In most runs, *${truth}* of the five clients get a reply.`,
    },
  },
  known: [
    {
      like: ({ answered }) => answered === '4',
      hint: prose`Is only the extra client left waiting? Whose request is the server working on at 5
        s?`,
    },
    {
      like: ({ answered }) => answered === '5',
      hint: 'How long does a client wait, and what does it then add to the queue?',
    },
  ],
  hint: prose`The first two clients get a reply in time. What do the others send when they time
    out?`,
  idea: prose`A retry adds work to a server that is already overloaded. The server then works for
    clients that have stopped waiting.`,
};
