/** Two processes look at a new query, and the first that does writes down how it may move. */
import { ratio } from '../../../sim-core/base/integers.ts';
import { seconds } from '../../../sim-core/base/time.ts';
import { when } from '../../../sim-core/kernel/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { isAccepted } from '../../../sim-core/protocols/flowkit/claims.ts';
import { flowRedis, query, type Piece } from '../../../sim-core/protocols/flowkit/index.ts';
import { acceptedAndNeverRun } from '../../../sim-core/protocols/flowkit/state-claims.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { byTiles } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../queries/family.ts';
import { answersAtOnce, flowKit, forSeconds, REDIS, smallest } from '../../queries/flowkit.ts';
import { lesson as halfBuiltMachine } from '../../queries/half-built-machine/lesson.ts';
import { calmConnections, prose, within } from '../../vocabulary.ts';
import { trialOf } from '../made.ts';
import { STATE_LAST as card } from './cards.ts';
import { comesBefore, nothingLaid, stepsOf } from './tiles.ts';

export const challenge = byTiles(card, (tiles) =>
  tiles.length === 0
    ? nothingLaid
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), words),
);

const PIECES: Readonly<Record<string, readonly Piece[]>> = {
  state: ['state'],
  again: ['state'],
  queue: ['queue'],
  execute: ['execute', 'others'],
};

/**
 * What a process asks first is on its way as soon as it likes, and what B writes only A would see.
 * That A may die makes no difference here: it may as well be slow for ever.
 */
const PROMPT = [`A>${REDIS}:GET`, ...['GET', 'HSET', 'SETNX'].map((type) => `B>${REDIS}:${type}`)];

/** A may die after whatever was written. */
const written = { kind: 'fact', type: 'committed' } as const;

export function trial(tiles: readonly string[]): Trial {
  const queries = { Q: query(forSeconds(1, 2)) };
  return trialOf({
    card,
    family: FAMILY,
    source: halfBuiltMachine.source,
    claims: [acceptedAndNeverRun(), isAccepted()],
    story: [
      {
        when: { ...written, data: { key: 'Q-state', value: 'known' } },
        text: 'The state is written. A process that finds it takes the rest for granted.',
      },
      { when: { kind: 'crash', node: 'A' }, text: 'A dies. What it has written stays.' },
      {
        when: { violated: 'accepted-and-never-run' },
        text: 'The user is told that the query is accepted, but no process will ever run it.',
      },
    ],
    build: (how) => {
      const isSmall = how === 'smallest';
      const all = stepsOf(PIECES, tiles).flat();
      // No query comes as far as to the other rules.
      const order = isSmall ? all.filter((piece) => piece !== 'others') : all;
      const look = { query: 'Q', does: 'look', order, rest: within(0, 20) } as const;
      const store = { query: 'Q', does: 'store', order, rest: within(0, 200) } as const;
      const dies = when(written, crash('A'), { chance: ratio(1, 20), times: 20 });
      return {
        nodes: flowKit(
          {
            A: { queries, users: {}, makers: { colleague: look } },
            B: { queries, users: {}, makers: { analyst: store } },
          },
          flowRedis(REDIS, { isInRedis: true }),
        ),
        network: calmConnections,
        script: isSmall ? [] : [dies],
        ends: seconds(8),
      };
    },
    search: smallest(['A', 'B'], [], [...PROMPT, ...answersAtOnce(['A', 'B'])]),
  });
}

const words: Words<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('state') && !tiles.includes('again'),
      hint: 'Where would a query go from, if it has no state?',
    },
    {
      like: (tiles) => !tiles.includes('queue') || !tiles.includes('execute'),
      hint: 'Which moves does a query make until it runs? It needs a rule for each.',
    },
    {
      like: (tiles) => tiles[0] === 'state' || tiles[0] === 'again',
      hint: 'Let the first process die after one step. What does the second take for granted?',
    },
    {
      like: comesBefore('state', 'queue'),
      hint: 'The state is there, and a rule is still missing. Which move is refused just then?',
    },
    {
      like: comesBefore('state', 'execute'),
      hint: 'The query is in the queue now. Which move is refused when its turn comes?',
    },
  ],
  hint: 'Stop after each step. Would a process that finds a state find all the rules, too?',
  idea: prose`What others look at comes last, as in *Tidy up*. As long as the state is missing, no
    process takes the rest for granted, and half of the rules do no harm.`,
};
