/**
 * Ordering challenge. Two processes access a new query, and the first one writes its state and
 * transition rules.
 */
import { ratio } from '../../../sim-core/base/random/integers.ts';
import { seconds } from '../../../sim-core/base/time.ts';
import { when } from '../../../sim-core/kernel/schedule/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { isAccepted } from '../../queries/protocol/claims/claims.ts';
import { flowRedis, query, type MachinePiece } from '../../queries/protocol/index.ts';
import { acceptedAndNeverRun } from '../../queries/protocol/claims/state-claims.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createTileChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../queries/family.ts';
import {
  eagerRedisReplies,
  flowKit,
  forSeconds,
  REDIS,
  searchSettings,
} from '../../queries/lessons/flowkit.ts';
import { lesson as halfBuiltMachine } from '../../queries/lessons/half-built-machine/lesson.ts';
import { reliableNetwork, prose, within } from '../../shared/vocabulary.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { STATE_LAST as card } from './cards.ts';
import { comesBefore, noSteps, tilesToSteps } from './tiles.ts';

export const challenge = createTileChallenge(card, (tiles) =>
  tiles.length === 0
    ? noSteps
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), feedback),
);

const PIECES: Readonly<Record<string, readonly MachinePiece[]>> = {
  state: ['state'],
  again: ['state'],
  queue: ['queue'],
  execute: ['execute', 'others'],
};

/**
 * Deliveries that the search makes eagerly. A process can send its first request at any time, and
 * only A would see B's writes. A's crash is not modelled, because it is equivalent to A being slow
 * forever.
 */
const EAGER = [`A>${REDIS}:GET`, ...['GET', 'HSET', 'SETNX'].map((type) => `B>${REDIS}:${type}`)];

/** A may crash after any write. */
const written = { kind: 'fact', type: 'committed' } as const;

export function trial(tiles: readonly string[]): Trial {
  const queries = { Q: query(forSeconds(1, 2)) };
  return createTrial({
    card,
    family: FAMILY,
    source: halfBuiltMachine.source,
    claims: [acceptedAndNeverRun(), isAccepted()],
    story: [
      {
        when: { ...written, data: { key: 'Q-state', value: 'known' } },
        text: 'The state is written. A process that finds it assumes that the rules exist.',
      },
      { when: { kind: 'crash', node: 'A' }, text: 'A crashes. Its writes remain.' },
      {
        when: { violated: 'accepted-and-never-run' },
        text: 'The query is reported as accepted, but no process will ever run it.',
        looksBeyond: true,
      },
    ],
    build: (mode) => {
      const isSmall = mode === 'smallest';
      const pieces = tilesToSteps(PIECES, tiles).flat();
      // No query gets far enough to use the other rules.
      const order = isSmall ? pieces.filter((piece) => piece !== 'others') : pieces;
      const look = { query: 'Q', does: 'look', order, rest: within(0, 20) } as const;
      const store = { query: 'Q', does: 'store', order, rest: within(0, 200) } as const;
      const crashAfterWrite = when(written, crash('A'), { chance: ratio(1, 20), times: 20 });
      return {
        nodes: flowKit(
          {
            A: { queries, users: {}, makers: { colleague: look } },
            B: { queries, users: {}, makers: { analyst: store } },
          },
          flowRedis(REDIS, { isInRedis: true }),
        ),
        network: reliableNetwork,
        script: isSmall ? [] : [crashAfterWrite],
        ends: seconds(8),
      };
    },
    search: searchSettings(['A', 'B'], [], [...EAGER, ...eagerRedisReplies(['A', 'B'])]),
  });
}

const feedback: Feedback<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('state') && !tiles.includes('again'),
      hint: 'How could a query make a transition if it has no state?',
    },
    {
      like: (tiles) => !tiles.includes('queue') || !tiles.includes('execute'),
      hint: 'Which transitions does a query make before it runs? Each needs a rule.',
    },
    {
      like: (tiles) => tiles[0] === 'state' || tiles[0] === 'again',
      hint:
        'Suppose the first process crashes after one step. ' +
        'What does the second process assume?',
    },
    {
      like: comesBefore('state', 'queue'),
      hint:
        'The state exists, but a rule is still missing. Which transition is rejected at that ' +
        'moment?',
    },
    {
      like: comesBefore('state', 'execute'),
      hint: 'The query is now queued. Which transition is rejected when the query is due to run?',
    },
  ],
  hint: 'Stop after each step. Would a process that finds a state also find all the rules?',
  idea: prose`Write last the value that other processes check, as in the challenge *Tidy up*. While
    the state is missing, no process assumes that the rules exist, so an incomplete set of rules
    does no harm.`,
};
