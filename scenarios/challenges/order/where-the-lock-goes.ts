/**
 * Ordering challenge. Two clients each increment a counter, and the player places the lock in their
 * program.
 */
import { storeClient, storeServer } from '../../store/protocol/index.ts';
import { takeSteps, type Step } from '../../store/protocol/programs/steps.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createTileChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { reliableNetwork, prose, within } from '../../shared/vocabulary.ts';
import {
  CLIENTS,
  CONTENTS,
  COUNTER,
  countingStory,
  endsAtTwelve,
  MANUAL,
} from '../shared/counting.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { WHERE_THE_LOCK_GOES as card } from './cards.ts';
import { comesBefore, noSteps, tilesToSteps } from './tiles.ts';

export const challenge = createTileChallenge(card, (tiles) =>
  tiles.length === 0
    ? noSteps
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), feedback),
);

const LOCK = { resource: 'lock', mode: 'exclusive' } as const;

const STEPS: Readonly<Record<string, Step>> = {
  look: { request: () => ({ type: 'get', alias: 'lock' }), until: 'fail' },
  lock: {
    request: () => ({ type: 'put', alias: 'lock', content: 'taken' }),
    until: 'ok',
    before: { fact: 'wants', ...LOCK },
    after: { fact: 'holds', ...LOCK },
  },
  get: { request: () => ({ type: 'get', alias: COUNTER }) },
  update: {
    request: ({ [COUNTER]: read = '' }) => {
      return { type: 'update', alias: COUNTER, content: String(Number(read) + 1) };
    },
  },
  unlock: {
    request: () => ({ type: 'remove', alias: 'lock' }),
    before: { fact: 'releases', ...LOCK },
  },
};

export function trial(tiles: readonly string[]): Trial {
  const program = takeSteps(tilesToSteps(STEPS, tiles), {
    think: within(0, 40),
    again: within(20, 40),
    tries: 20,
  });
  const [first = '', second = ''] = CLIENTS;
  return createTrial({
    card,
    family: FAMILY,
    source: MANUAL,
    claims: [endsAtTwelve()],
    story: countingStory,
    build: () => ({
      nodes: [
        storeClient(first, 'server', [program]),
        storeServer('server', CONTENTS),
        storeClient(second, 'server', [program]),
      ],
      network: reliableNetwork,
      script: [],
    }),
    search: {
      disabled: ['store/timeout'],
      whenIdle: ['program/again'],
      eager: CLIENTS.map((client) => `server>${client}`),
    },
  });
}

const feedback: Feedback<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('get') || !tiles.includes('update'),
      hint: 'To add one, a client must read the counter and write the new value. Does it do both?',
    },
    {
      like: comesBefore('update', 'get'),
      hint: 'What does a client add one to if it has not read the counter yet?',
    },
    {
      like: (tiles) => !tiles.includes('lock'),
      hint: 'Both may read 10. What would make one client wait until the other is done?',
    },
    {
      like: (tiles) => !tiles.includes('unlock'),
      hint: 'One client is done, and the other is still waiting. For what?',
    },
    {
      like: comesBefore('unlock', 'lock'),
      hint: 'Whose lock does a client remove if it has not acquired one yet?',
    },
    {
      like: comesBefore('lock', 'look'),
      hint: 'A client holds the lock and waits until there is no lock. Who would remove it?',
    },
    {
      like: comesBefore('get', 'lock'),
      hint: 'How old is the value that a client has read by the time it gets the lock?',
    },
    {
      like: comesBefore('unlock', 'update'),
      hint:
        'The lock is free, but the new value is not written yet. What can the other client read ' +
        'now?',
    },
  ],
  hint: 'Follow both clients until the second one writes. Which value had that client read?',
  idea: prose`A lock protects only what happens while you hold it. Reading before locking loses more
    updates than using no lock at all, because the clients queue up to write stale values.`,
};
