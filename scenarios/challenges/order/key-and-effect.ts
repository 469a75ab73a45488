/** Ordering challenge. The server may crash between any two steps, and the client retries. */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at, when } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { rpcClient, rpcStepServer, type ServerStep } from '../../rpc/protocol/index.ts';
import { neverExecuted, noneExecutedTwice } from '../../rpc/protocol/retry-claims.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createTileChallenge } from '../../../sim-core/teaching/grade.ts';
import { holds, violated, type Claim } from '../../../sim-core/checkers/claims/claim.ts';
import { lesson as executedTwice } from '../../rpc/lessons/executed-twice/lesson.ts';
import { FAMILY } from '../../rpc/family.ts';
import { connectAtOnce } from '../../rpc/lessons/reductions.ts';
import { reliableNetwork, prose, within } from '../../shared/vocabulary.ts';
import { createTrial, type BuildMode } from '../shared/player-scenario.ts';
import { KEY_AND_EFFECT as card } from './cards.ts';
import { comesBefore, noSteps, tilesToSteps } from './tiles.ts';

export const challenge = createTileChallenge(card, (tiles) =>
  tiles.length === 0
    ? noSteps
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), feedback),
);

const STEPS: Readonly<Record<string, ServerStep>> = {
  look: 'look',
  work: 'work',
  key: 'key',
  both: 'both',
  answer: 'answer',
};

const onCrash = { kind: 'crash' } as const;

/** The server crashes at most twice, so C's third and last attempt is served. */
function script(mode: BuildMode) {
  if (mode === 'smallest') return [at(0, crash('S')), when(onCrash, restart('S'))];
  return [
    at(ms(300), crash('S')),
    at(ms(3100), crash('S')),
    when(onCrash, restart('S'), { after: ms(300), times: 2 }),
  ];
}

export function trial(tiles: readonly string[]): Trial {
  return createTrial({
    card,
    family: FAMILY,
    source: executedTwice.source,
    claims: [noneExecutedTwice(), neverExecuted(), isAnswered()],
    story: [
      { when: { kind: 'crash', node: 'S' }, text: 'The server crashes. Only its disk survives.' },
      {
        when: { kind: 'timerFired', node: 'C', type: 'patience' },
        text: 'C has had no reply for 2.5 s and retries with the same key.',
      },
      {
        when: { kind: 'fact', type: 'recalled' },
        text: 'The server finds the key and assumes that the payment was made.',
      },
      { when: { violated: 'executed-twice' }, text: 'The same payment is made a second time.' },
    ],
    build: (mode) => ({
      nodes: [
        rpcClient('C', {
          servers: ['S'],
          requests: mode === 'smallest' ? 1 : 3,
          think: within(0, 300),
        }),
        rpcStepServer('S', tilesToSteps(STEPS, tiles), within(20, 100)),
      ],
      network: reliableNetwork,
      script: script(mode),
      ends: seconds(30),
    }),
    search: { disabled: [], whenIdle: ['client/patience'], eager: connectAtOnce('C', 'S') },
  });
}

function isAnswered(): Claim {
  return {
    name: 'each-request-is-answered',
    kind: 'eventually',
    sentence: 'Every request gets a reply, possibly after a retry.',
    source: 'the goal of the challenge',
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
          if (open.size === 0) return holds('C got a reply to every request.', answered);
          return violated('C tried three times and never got a reply.', [...open.values()]);
        },
      };
    },
  };
}

const feedback: Feedback<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('answer'),
      hint: 'C waits and retries. What is it waiting for?',
    },
    {
      like: (tiles) => !tiles.includes('work') && !tiles.includes('both'),
      hint: 'C gets a reply. But was the payment made?',
    },
    {
      like: (tiles) => !tiles.includes('look'),
      hint:
        'C sends the request a second time. How could the server know that it has already ' +
        'executed this request?',
    },
    {
      like: comesBefore('answer', 'work'),
      hint: 'C gets its reply, and then the server crashes. Who will make the payment now?',
    },
    {
      like: comesBefore('answer', 'both'),
      hint: 'C gets its reply, and then the server crashes. Who will make the payment now?',
    },
    {
      like: comesBefore('work', 'key'),
      hint:
        'Suppose the server crashes right after the payment. What does the server find when C ' +
        'retries?',
    },
    {
      like: comesBefore('key', 'work'),
      hint: 'Suppose the server crashes right after it writes the key. What is missing?',
    },
  ],
  hint:
    'Imagine a crash after each of the server’s steps. What does the restarted server find on ' +
    'disk?',
  idea: prose`A server can crash between any two steps. If the payment comes first, it may be made
    twice. If the key comes first, the payment may never be made. So do both in one atomic step.`,
};
