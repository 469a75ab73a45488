/** A server that may die between any two of its steps, and a client that asks again. */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at, when } from '../../../sim-core/kernel/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import {
  rpcClient,
  rpcStepServer,
  type ServerStep,
} from '../../../sim-core/protocols/rpc/index.ts';
import { neverExecuted, noneExecutedTwice } from '../../../sim-core/protocols/rpc/retry-claims.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { byTiles } from '../../../sim-core/teaching/grade.ts';
import { holds, violated, type Claim } from '../../../sim-core/checkers/claim.ts';
import { lesson as executedTwice } from '../../rpc/executed-twice/lesson.ts';
import { FAMILY } from '../../rpc/family.ts';
import { connectAtOnce } from '../../rpc/orders.ts';
import { calmConnections, prose, within } from '../../vocabulary.ts';
import { trialOf, type How } from '../made.ts';
import { KEY_AND_EFFECT as card } from './cards.ts';
import { comesBefore, nothingLaid, stepsOf } from './tiles.ts';

export const challenge = byTiles(card, (tiles) =>
  tiles.length === 0
    ? nothingLaid
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), words),
);

const STEPS: Readonly<Record<string, ServerStep>> = {
  look: 'look',
  work: 'work',
  key: 'key',
  both: 'both',
  answer: 'answer',
};

const dies = { kind: 'crash' } as const;

/** Twice at most: the third and last time that C asks, it is served. */
function script(how: How) {
  if (how === 'smallest') return [at(0, crash('S')), when(dies, restart('S'))];
  return [
    at(ms(300), crash('S')),
    at(ms(3100), crash('S')),
    when(dies, restart('S'), { after: ms(300), times: 2 }),
  ];
}

export function trial(tiles: readonly string[]): Trial {
  return trialOf({
    card,
    family: FAMILY,
    source: executedTwice.source,
    claims: [noneExecutedTwice(), neverExecuted(), isAnswered()],
    story: [
      { when: { kind: 'crash', node: 'S' }, text: 'The server dies. Only its disk is left.' },
      {
        when: { kind: 'timerFired', node: 'C', type: 'patience' },
        text: 'C has had no answer for 2.5 s, and asks again with the same key.',
      },
      {
        when: { kind: 'fact', type: 'recalled' },
        text: 'The server finds the key, and takes the payment to be made.',
      },
      { when: { violated: 'executed-twice' }, text: 'The same payment is made a second time.' },
    ],
    build: (how) => ({
      nodes: [
        rpcClient('C', {
          servers: ['S'],
          requests: how === 'smallest' ? 1 : 3,
          think: within(0, 300),
        }),
        rpcStepServer('S', stepsOf(STEPS, tiles), within(20, 100)),
      ],
      network: calmConnections,
      script: script(how),
      ends: seconds(30),
    }),
    search: { endless: [], patient: ['client/patience'], prompt: connectAtOnce('C', 'S') },
  });
}

function isAnswered(): Claim {
  return {
    name: 'each-request-is-answered',
    kind: 'eventually',
    sentence: 'Each request is answered, if not the first time that it is sent.',
    source: 'what the challenge asks for',
    monitor() {
      const open = new Map<string, number>();
      let answered = 0;
      return {
        see({ kind, node, n, index, why }) {
          if (kind === 'begin') open.set(`${node}#${n}`, index);
          if (kind !== 'end' || why !== 'ok') return;
          answered++;
          open.delete(`${node}#${n}`);
        },
        verdict() {
          if (open.size === 0) return holds('C had an answer each time.', answered);
          return violated('C asked three times, and was never answered.', [...open.values()]);
        },
      };
    },
  };
}

const words: Words<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('answer'),
      hint: 'C waits, and asks again. What is it waiting for?',
    },
    {
      like: (tiles) => !tiles.includes('work') && !tiles.includes('both'),
      hint: 'C gets an answer. But what for?',
    },
    {
      like: (tiles) => !tiles.includes('look'),
      hint: 'C asks a second time. How could the server know that it has done this already?',
    },
    {
      like: comesBefore('answer', 'work'),
      hint: 'C has its answer, and the server dies. Who will still make the payment?',
    },
    {
      like: comesBefore('answer', 'both'),
      hint: 'C has its answer, and the server dies. Who will still make the payment?',
    },
    {
      like: comesBefore('work', 'key'),
      hint: 'Let the server die right after the payment. What does it find when C asks again?',
    },
    {
      like: comesBefore('key', 'work'),
      hint: 'Let the server die right after it has written the key. What is missing now?',
    },
  ],
  hint: 'Let the server die after each of its steps. What does it find on its disk?',
  idea: prose`Between two steps there is always room to die. With the payment first it may be made
    twice, with the key first it may never be made. So make one step of the two.`,
};
