/** A client that gives up questions, and a server that was down: whose answer comes next? */
import { ratio } from '../../../sim-core/base/integers.ts';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at, when } from '../../../sim-core/kernel/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { rpcClient, rpcServer, type ClientOptions } from '../../../sim-core/protocols/rpc/index.ts';
import { lateReplyTaken, sentAfterGivingUp } from '../../../sim-core/protocols/rpc/retry-claims.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { bySwitches } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../rpc/family.ts';
import { connectAtOnce } from '../../rpc/orders.ts';
import { lesson as reconnect } from '../../rpc/reconnect/lesson.ts';
import { calmConnections, prose, within } from '../../vocabulary.ts';
import { trialOf } from '../made.ts';
import { ONE_BEHIND as card } from './cards.ts';

export const challenge = bySwitches(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), words),
);

type Way = Pick<ClientOptions, 'renews' | 'socket'> & { readonly waits?: number };

const WAYS: Readonly<Record<string, Way>> = {
  relaxed: { renews: false, socket: { relaxed: true } },
  longer: { renews: false, socket: { relaxed: true }, waits: 5000 },
  correlated: { renews: false, socket: { relaxed: true, correlate: true } },
  lingering: { renews: true, socket: { linger: -1 } },
  fresh: { renews: true },
};

const dies = { kind: 'crash' } as const;

/** The server is down for 3 s, or for 6. */
const AWAY = [
  at(seconds(1), crash('S')),
  when(dies, restart('S'), { after: ms(3000), chance: ratio(1, 2) }),
  when(dies, restart('S'), { after: ms(6000) }),
];

export function trial(does: string): Trial {
  const { waits = 2500, ...way } = WAYS[does] ?? {};
  return trialOf({
    card,
    family: FAMILY,
    source: reconnect.source,
    claims: [lateReplyTaken(), sentAfterGivingUp()],
    story: [
      { when: { kind: 'crash', node: 'S' }, text: 'The server dies, and C goes on asking.' },
      {
        when: { kind: 'end', node: 'C', why: 'info' },
        text: 'C has waited in vain. It gives up this question, and will ask the next one.',
      },
      {
        when: { violated: 'late-reply-taken-for-the-new-one' },
        text: 'C gets an answer, but it is the one to an earlier question. C does not notice.',
      },
      {
        when: { violated: 'sent-after-giving-up' },
        text: 'The server gets a question that C has given up. It will work for nothing.',
      },
    ],
    build: (how) => ({
      nodes: [
        rpcClient('C', {
          servers: ['S'],
          requests: how === 'smallest' ? 2 : 5,
          think: within(0, 1000),
          patience: [within(waits, waits)],
          compares: false,
          ...way,
        }),
        rpcServer('S', { work: { takes: [within(200, 600)] } }),
      ],
      network: calmConnections,
      // Where orders are tried, it may die at any moment, and come back at any later one.
      script: how === 'smallest' ? [at(0, crash('S')), when(dies, restart('S'))] : AWAY,
      ends: seconds(30),
    }),
    search: { endless: [], prompt: [...connectAtOnce('C', 'S'), 'client/think'] },
  });
}

const words: Words<string> = {
  known: [
    {
      like: (does) => does === 'relaxed',
      hint: 'Where is the old answer when C throws away what has arrived?',
    },
    {
      like: (does) => does === 'longer',
      hint: 'It has become rarer. How long may a server be down?',
    },
    {
      like: (does) => does === 'correlated',
      hint: 'The answers are right now. But what does the server do when it is back?',
    },
  ],
  hint: 'C has closed its socket. What about the question that is still in it?',
  idea: prose`You cannot throw away what has not come yet. A number in each request keeps the
    answers apart, but the server still works on questions that no client waits for. Only a socket
    that is closed with *LINGER* 0 drops them.`,
};
