/** Repair challenge. An entry is used as a lock while owners crash and replies are lost. */
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import type { Beat } from '../../../sim-core/lesson/lesson.ts';
import { forEachClient } from '../../store/lessons/two-clients.ts';
import { ratio } from '../../../sim-core/base/random/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { when } from '../../../sim-core/kernel/schedule/script.ts';
import { crash, THAT_NODE } from '../../../sim-core/network/faults.ts';
import { storeClient, storeServer } from '../../store/protocol/index.ts';
import {
  lockNeverFree,
  refusedByOwnLock,
  removedAnothersLock,
  twoHolders,
} from '../../store/protocol/claims/lock-claims.ts';
import { lock } from '../../store/protocol/programs/lock.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createSwitchChallenge } from '../../../sim-core/teaching/grade.ts';
import { connectionBreaks } from '../../store/lessons/broken-connections.ts';
import { FAMILY } from '../../store/family.ts';
import { lesson as putAsLock } from '../../store/lessons/put-as-lock/lesson.ts';
import { reliableNetwork, prose, within } from '../../shared/vocabulary.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { THREE_SWITCHES as card } from './cards.ts';

type Switches = { readonly [id: string]: string };

export const challenge = createSwitchChallenge(card, (switches) =>
  gradeRule(card, { answer: switches, steps: 3 }, trial(switches), feedback),
);

const EXPIRY_MS: Readonly<Record<string, number>> = { soon: 50, late: 500 };

const TIMING = { rest: within(0, 40), work: within(0, 120), again: within(20, 40) };

export function trial({ expires = '', release, onSilence }: Switches): Trial {
  const expiryMs = EXPIRY_MS[expires];
  const program = (client: string) =>
    lock(
      {
        alias: 'lock',
        token: client,
        turns: 2,
        tries: 40,
        release: release === 'remove' ? 'remove' : 'remove_if',
        onSilence: onSilence === 'look' ? 'look' : 'put again',
        ...(expiryMs === undefined ? {} : { expires: ms(expiryMs) }),
      },
      TIMING,
    );
  const ownerCrash = when(acquiresLock, crash(THAT_NODE), {
    chance: ratio(1, 3),
    after: ms(2),
  });
  const breaks = ['A', 'B'].flatMap((client) =>
    connectionBreaks(client, { answers: ratio(1, 10) }),
  );
  return createTrial({
    card,
    family: FAMILY,
    source: putAsLock.source,
    claims: [twoHolders(), removedAnothersLock(), lockNeverFree(), refusedByOwnLock()],
    story,
    build: () => ({
      nodes: [
        storeClient('A', 'server', [program('A')], ms(50)),
        storeServer('server', {}, { expiry: expiryMs !== undefined }),
        storeClient('B', 'server', [program('B')], ms(50)),
      ],
      network: reliableNetwork,
      script: [ownerCrash, ...breaks],
    }),
  });
}

const acquiresLock: Pattern = { kind: 'fact', type: 'holds' };

const story: readonly Beat[] = [
  ...forEachClient((owner) => ({
    when: { kind: 'crash', node: owner, after: { ...acquiresLock, node: owner } },
    unless: { kind: 'fact', type: 'releases', node: owner },
    text: `${owner} crashes while it holds the lock.`,
  })),
  {
    when: { kind: 'lose', type: 'reply' },
    text: 'The reply to {node} is lost, so {node} cannot know whether its call was executed.',
    looksBeyond: true,
  },
  {
    when: { violated: 'refused-by-own-put' },
    text: '{node} is rejected because of its own lock. It does not know that it holds the lock.',
  },
  {
    when: { violated: 'removed-anothers-lock' },
    text: 'This request removes the lock, which now belongs to the other client.',
  },
  { when: { violated: 'two-holders' }, text: 'Two clients now hold the lock.' },
  {
    when: { violated: 'lock-never-free' },
    text: 'From here on, every attempt by this client to get the lock fails.',
    looksBeyond: true,
  },
];

const feedback: Feedback<Switches> = {
  known: [
    {
      like: ({ expires }) => expires === 'never',
      hint: 'An owner crashes while it holds the lock. Who removes the lock?',
    },
    {
      like: ({ expires }) => expires === 'soon',
      hint: 'An owner works for up to 120 ms. Who holds the lock after 50 ms?',
    },
    {
      like: ({ onSilence }) => onSilence === 'put again',
      hint: 'The first `put` was executed, but its reply was lost. What does the retry find?',
    },
    {
      like: ({ release }) => release === 'remove',
      hint: 'A client got no reply and repeats its `remove`. Who holds the lock by then?',
    },
  ],
  hint: 'For each switch, ask what happens if an owner crashes or a reply is lost.',
  idea: prose`Each switch fixes one problem: a crashed owner, removing another client’s lock, or a
    lost reply. With two of the three right, the lock looks almost fixed. Even with all three, it
    assumes that the owner finishes within 500 ms.`,
};
