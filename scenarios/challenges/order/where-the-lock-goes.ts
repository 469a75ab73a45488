/** Two clients add one each to a counter: where in their program does the lock go? */
import { storeClient, storeServer } from '../../../sim-core/protocols/store/index.ts';
import { takeSteps, type Step } from '../../../sim-core/protocols/store/programs/steps.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { byTiles } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { calmConnections, prose, within } from '../../vocabulary.ts';
import { CLIENTS, CONTENTS, COUNTER, countingStory, endsAtTwelve, MANUAL } from '../counting.ts';
import { trialOf } from '../made.ts';
import { WHERE_THE_LOCK_GOES as card } from './cards.ts';
import { comesBefore, nothingLaid, stepsOf } from './tiles.ts';

export const challenge = byTiles(card, (tiles) =>
  tiles.length === 0
    ? nothingLaid
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), words),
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
  const program = takeSteps(stepsOf(STEPS, tiles), {
    think: within(0, 40),
    again: within(20, 40),
    tries: 20,
  });
  const [first = '', second = ''] = CLIENTS;
  return trialOf({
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
      network: calmConnections,
      script: [],
    }),
    search: {
      endless: ['store/timeout'],
      patient: ['program/again'],
      prompt: CLIENTS.map((client) => `server>${client}`),
    },
  });
}

const words: Words<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('get') || !tiles.includes('update'),
      hint: 'To add one, a client has to know what is there, and write what it comes to. Does it?',
    },
    {
      like: comesBefore('update', 'get'),
      hint: 'What does a client add one to, if it has not read the counter yet?',
    },
    {
      like: (tiles) => !tiles.includes('lock'),
      hint: 'Both may read 10. What would make one of them wait until the other is done?',
    },
    {
      like: (tiles) => !tiles.includes('unlock'),
      hint: 'One client is done, and the other still waits. For what?',
    },
    {
      like: comesBefore('unlock', 'lock'),
      hint: 'Whose lock does a client remove, if it has not taken one yet?',
    },
    {
      like: comesBefore('lock', 'look'),
      hint: 'A client has the lock, and waits until there is none. Who would remove it?',
    },
    {
      like: comesBefore('get', 'lock'),
      hint: 'How old is the number that a client has read, when it gets the lock?',
    },
    {
      like: comesBefore('unlock', 'update'),
      hint: 'The lock is free, and the new number is not written yet. What can the other read now?',
    },
  ],
  hint: 'Follow both clients up to the moment when the second one writes. What had it read?',
  idea: prose`A lock protects only what happens while you have it. If a client reads first and locks
    afterwards, more is lost than without any lock: the clients line up to write what is old.`,
};
