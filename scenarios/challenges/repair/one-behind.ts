/**
 * Repair challenge. A client abandons requests while the server is down, and then receives replies
 * to old requests.
 */
import { ratio } from '../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at, when } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { rpcClient, rpcServer, type ClientOptions } from '../../rpc/protocol/index.ts';
import { lateReplyTaken, sentAfterGivingUp } from '../../rpc/protocol/retry-claims.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createSwitchChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../rpc/family.ts';
import { connectAtOnce } from '../../rpc/lessons/reductions.ts';
import { lesson as reconnect } from '../../rpc/lessons/reconnect/lesson.ts';
import { reliableNetwork, prose, within } from '../../shared/vocabulary.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { ONE_BEHIND as card } from './cards.ts';

export const challenge = createSwitchChallenge(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), feedback),
);

type RetryConfig = Pick<ClientOptions, 'renews' | 'socket'> & { readonly waits?: number };

const CONFIGS: Readonly<Record<string, RetryConfig>> = {
  relaxed: { renews: false, socket: { relaxed: true } },
  longer: { renews: false, socket: { relaxed: true }, waits: 5000 },
  correlated: { renews: false, socket: { relaxed: true, correlate: true } },
  lingering: { renews: true, socket: { linger: -1 } },
  fresh: { renews: true },
};

const onCrash = { kind: 'crash' } as const;

/** The server is down for 3 s or 6 s. */
const OUTAGE = [
  at(seconds(1), crash('S')),
  when(onCrash, restart('S'), { after: ms(3000), chance: ratio(1, 2) }),
  when(onCrash, restart('S'), { after: ms(6000) }),
];

export function trial(does: string): Trial {
  const { waits = 2500, ...config } = CONFIGS[does] ?? {};
  return createTrial({
    card,
    family: FAMILY,
    source: reconnect.source,
    claims: [lateReplyTaken(), sentAfterGivingUp()],
    story: [
      {
        when: { kind: 'crash', node: 'S' },
        text: 'The server crashes, and C keeps sending requests.',
        looksBeyond: true,
      },
      {
        when: { kind: 'end', node: 'C', why: 'info' },
        text: 'C times out. It abandons this request and goes on to the next one.',
      },
      {
        when: { violated: 'late-reply-taken-for-the-new-one' },
        text: 'C gets the reply to an earlier request and does not notice.',
      },
      {
        when: { violated: 'sent-after-giving-up' },
        text: 'The server receives a request that C has abandoned. Its work will be wasted.',
        looksBeyond: true,
      },
    ],
    build: (mode) => ({
      nodes: [
        rpcClient('C', {
          servers: ['S'],
          requests: mode === 'smallest' ? 2 : 5,
          think: within(0, 1000),
          patience: [within(waits, waits)],
          compares: false,
          ...config,
        }),
        rpcServer('S', { work: { takes: [within(200, 600)] } }),
      ],
      network: reliableNetwork,
      // In the minimal model, the server may crash at any time and restart at any later time.
      script: mode === 'smallest' ? [at(0, crash('S')), when(onCrash, restart('S'))] : OUTAGE,
      ends: seconds(30),
    }),
    search: { disabled: [], eager: [...connectAtOnce('C', 'S'), 'client/think'] },
  });
}

const feedback: Feedback<string> = {
  known: [
    {
      like: (does) => does === 'relaxed',
      hint: 'Where is the old reply when C discards the replies that have arrived?',
    },
    {
      like: (does) => does === 'longer',
      hint: 'The bug is rarer now. How long can a server be down?',
    },
    {
      like: (does) => does === 'correlated',
      hint: 'The replies match now. But what does the server do when it restarts?',
    },
  ],
  hint: 'C has closed its socket. What happens to the request that is still queued in it?',
  idea: prose`You cannot discard a reply that has not arrived yet. A request ID keeps the replies
    apart, but the server still works on requests that no client is waiting for. Only a socket that
    is closed with *LINGER* 0 drops those requests.`,
};
