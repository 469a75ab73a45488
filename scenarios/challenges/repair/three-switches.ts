/** An entry as a lock, with everything at once: owners die, and answers are lost. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import type { Beat } from '../../../sim-core/run/lesson.ts';
import { ofEach } from '../../store/two-clients.ts';
import { ratio } from '../../../sim-core/base/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { when } from '../../../sim-core/kernel/script.ts';
import { crash, THAT_NODE } from '../../../sim-core/network/faults.ts';
import { storeClient, storeServer } from '../../../sim-core/protocols/store/index.ts';
import {
  lockNeverFree,
  refusedByOwnLock,
  removedAnothersLock,
  twoHolders,
} from '../../../sim-core/protocols/store/lock-claims.ts';
import { lock } from '../../../sim-core/protocols/store/programs/lock.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { bySwitches } from '../../../sim-core/teaching/grade.ts';
import { connectionBreaks } from '../../store/broken-connections.ts';
import { FAMILY } from '../../store/family.ts';
import { lesson as putAsLock } from '../../store/put-as-lock/lesson.ts';
import { calmConnections, prose, within } from '../../vocabulary.ts';
import { trialOf } from '../made.ts';
import { THREE_SWITCHES as card } from './cards.ts';

type Switches = { readonly [id: string]: string };

export const challenge = bySwitches(card, (switches) =>
  gradeRule(card, { answer: switches, steps: 3 }, trial(switches), words),
);

const LASTS: Readonly<Record<string, number>> = { soon: 50, late: 500 };

const PACE = { rest: within(0, 40), work: within(0, 120), again: within(20, 40) };

export function trial({ expires = '', release, onSilence }: Switches): Trial {
  const lasts = LASTS[expires];
  const program = (client: string) =>
    lock(
      {
        alias: 'lock',
        token: client,
        turns: 2,
        tries: 40,
        release: release === 'remove' ? 'remove' : 'remove_if',
        onSilence: onSilence === 'look' ? 'look' : 'put again',
        ...(lasts === undefined ? {} : { expires: ms(lasts) }),
      },
      PACE,
    );
  const dies = when(hasIt, crash(THAT_NODE), {
    chance: ratio(1, 3),
    after: ms(2),
  });
  const breaks = ['A', 'B'].flatMap((client) =>
    connectionBreaks(client, { answers: ratio(1, 10) }),
  );
  return trialOf({
    card,
    family: FAMILY,
    source: putAsLock.source,
    claims: [twoHolders(), removedAnothersLock(), lockNeverFree(), refusedByOwnLock()],
    story,
    build: () => ({
      nodes: [
        storeClient('A', 'server', [program('A')], ms(50)),
        storeServer('server', {}, { expiry: lasts !== undefined }),
        storeClient('B', 'server', [program('B')], ms(50)),
      ],
      network: calmConnections,
      script: [dies, ...breaks],
    }),
  });
}

const hasIt: Pattern = { kind: 'fact', type: 'holds' };

const story: readonly Beat[] = [
  ...ofEach((owner) => ({
    when: { kind: 'crash', node: owner, after: { ...hasIt, node: owner } },
    unless: { kind: 'fact', type: 'releases', node: owner },
    text: `${owner} dies while it has the lock.`,
  })),
  {
    when: { kind: 'lose', type: 'reply' },
    text: 'An answer is lost. The client cannot know whether its call was carried out.',
  },
  {
    when: { violated: 'refused-by-own-put' },
    text: 'This client is refused because of its own lock. It does not know that it has one.',
  },
  {
    when: { violated: 'removed-anothers-lock' },
    text: 'This removes a lock, but it is the other client’s by now.',
  },
  { when: { violated: 'two-holders' }, text: 'Two clients have the lock now.' },
  {
    when: { violated: 'lock-never-free' },
    text: 'From here on this client asks for the lock in vain.',
  },
];

const words: Words<Switches> = {
  known: [
    {
      like: ({ expires }) => expires === 'never',
      hint: 'An owner dies while it has the lock. Who removes it?',
    },
    {
      like: ({ expires }) => expires === 'soon',
      hint: 'An owner works for up to 120 ms. Whose lock is it after 50?',
    },
    {
      like: ({ onSilence }) => onSilence === 'put again',
      hint: 'The first `put` was carried out, only its answer is lost. What does the second find?',
    },
    {
      like: ({ release }) => release === 'remove',
      hint: 'A client had no answer, and removes a second time. Whose lock is it by then?',
    },
  ],
  hint: 'What if an owner dies, and what if an answer is lost? Ask that of each switch.',
  idea: prose`Each switch cures one thing: a dead owner, another’s lock, a lost answer. With two of
    the three right, it looks almost mended. And it still trusts its owner to be done in 500 ms.`,
};
