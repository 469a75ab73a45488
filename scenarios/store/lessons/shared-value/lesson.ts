/**
 * A shared value, "stock3". Repeats the run of *both update* from “Put versus update”, and checks
 * it against a different claim.
 */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  BOTH_READ_BACK,
  READS_THE_NEWEST,
  SILENT_CONFLICT,
  STORE_IS_LINEARIZABLE,
  SESSION_GUARANTEES_HOLD,
  EXACTLY_ONCE,
} from '../../protocol/claims/words/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { forEachClient } from '../two-clients.ts';

const story: readonly Beat[] = [
  ...forEachClient((client, other) => ({
    when: acknowledged(client),
    unless: acknowledged(other),
    text: `${client} writes its price for \`stock3\`, and the write succeeds.`,
    label: `${client}’s price is acknowledged`,
  })),
  {
    when: { ...committed('504.5'), after: committed('503.5') },
    text: 'B overwrites A’s price of 503.5 with 504.5, because `update` always succeeds.',
    label: 'B overwrites A’s 503.5',
  },
  {
    when: { ...committed('503.5'), after: committed('504.5') },
    text: 'A overwrites B’s price of 504.5 with 503.5, because `update` always succeeds.',
    label: 'A overwrites B’s 504.5',
  },
];

function acknowledged(node: string): Pattern {
  return { kind: 'end', node, type: 'update', why: 'ok' };
}

function committed(value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { value } };
}

/** Matches a client reading the other's value after its own write was acknowledged. */
function readsOther(node: string, value: string): Pattern {
  return { kind: 'end', node, type: 'get', data: { value }, after: acknowledged(node) };
}

export const lesson: Lesson = {
  id: 'store/shared-value',
  title: 'A shared value',
  concept: 'Linearizability',
  alsoCalled: ['last write wins', 'race condition'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a linearizable key-value store: it executes one request at a time,
    and a read returns the latest write. Clients A and B each overwrite a shared price, \`stock3\`,
    at a random time, and read it back once their write is acknowledged.`,
  explanation: prose`Linearizability promises that a read returns the latest write, whichever
    client made it. It does not promise that you read your own value. The same run is therefore
    right or wrong, depending on what the application expects.`,
  reading: {
    title: 'etcd, API guarantees',
    url: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
  },
  fix: {
    variant: 'newest',
    text: prose`No message changes. The clients now treat the price as shared and expect the
      newest one, which is exactly what a linearizable store guarantees. A client that needs its
      own value back needs its own key.`,
  },
  question: 'Two clients overwrite a price that they share. Is that a conflict?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L80–86' },
  text: [
    prose`Clients A and B both \`update\` the price of \`stock3\`, and each reads the price later.
      With the same seed, every message is the same as in the first variant of the lesson
      *Put versus update*.`,
    prose`The run alone does not show whether the two writes conflict. A client that expects its
      *own* price back gets the wrong one. A client that wants the *newest* price always gets the
      right one. **The writes conflict only if a client expects its own price.**`,
  ],
  advice:
    'As you can see, what was previously considered a conflict is now the expected behaviour.',
  challenge: prose`In the variant *expects its own price*, find a seed with no silent conflict. What
    had the first client done before the other wrote?`,
  goal: {
    variant: 'mine',
    by: 'seed',
    keeps: ['silent-conflict', 'store-is-linearizable'],
    why: 'The first client had read its price back before the other one wrote.',
  },
  seed: 19,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 60 },
    { name: 'pause', title: 'Then reads back within', unit: 'ms', least: 0, most: 1000, usual: 60 },
  ],
  picture: { holds: [{ name: 'stock3', part: 'store', path: ['entries', 'stock3', 'content'] }] },
  claims: [
    SILENT_CONFLICT,
    READS_THE_NEWEST,
    STORE_IS_LINEARIZABLE,
    SESSION_GUARANTEES_HOLD,
    EXACTLY_ONCE,
    BOTH_READ_BACK,
  ],
  variants: [
    {
      id: 'mine',
      title: 'expects its own price',
      kind: 'buggy',
      rule: 'Each client expects to read the price that it wrote itself.',
      ends: 'silent conflict',
      expect: {
        'silent-conflict': sometimes(81),
        'store-is-linearizable': holds,
        'sessions-are-kept': holds,
        'exactly-once': holds,
        'both-clients-read-back': holds,
      },
      story: [
        ...story,
        {
          when: readsOther('A', '504.5'),
          text: prose`A reads 504.5 although its write of 503.5 succeeded, which is a conflict if A
            expected its own price.`,
          label: 'A expects 503.5, reads 504.5',
        },
        {
          when: readsOther('B', '503.5'),
          text: prose`B reads 503.5 although its write of 504.5 succeeded, which is a conflict if B
            expected its own price.`,
          label: 'B expects 504.5, reads 503.5',
        },
      ],
      otherwise: 'In this run no client read the other’s price after a successful write.',
    },
    {
      id: 'newest',
      title: 'expects the newest price',
      kind: 'fixed',
      rule: 'Each client expects to read the newest price, whichever client wrote it.',
      ends: 'as expected',
      expect: {
        'reads-the-newest': holds,
        'store-is-linearizable': holds,
        'sessions-are-kept': holds,
        'exactly-once': holds,
        'both-clients-read-back': holds,
      },
      story: [
        ...story,
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: prose`{node} reads what it wanted: {value}, the newest price when its read arrived,
            whichever client wrote it.`,
          label: '{node} reads {value}',
        },
      ],
    },
  ],
};
