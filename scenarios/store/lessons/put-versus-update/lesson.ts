/** Put versus update, the first lesson. The store is correct, yet A silently loses its write. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  BOTH_READ_BACK,
  CONFLICT_REFUSED,
  ONE_SUCCESSFUL_PUT,
  OVERWRITES_ONLY_WHAT_IT_SAW,
  SILENT_CONFLICT,
  STORE_IS_LINEARIZABLE,
  SESSION_GUARANTEES_HOLD,
  EXACTLY_ONCE,
} from '../../protocol/claims/words/claim-words.ts';
import {
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
  type Variant,
} from '../../../shared/vocabulary.ts';
import { forEachClient } from '../two-clients.ts';

type Write = 'put' | 'update' | 'compare_and_swap';

/** Story steps in which a client reads the other's value after its own write was acknowledged. */
function readsOtherValue(a: Write, b: Write): readonly Beat[] {
  return [
    {
      when: { ...reads('A', 'sedan'), after: returns('A', a, 'ok') },
      text: prose`A reads *sedan*, although its write of *roadster* succeeded and no reply ever said
        that it was overwritten.`,
      label: 'A reads sedan, not roadster',
    },
    {
      when: { ...reads('B', 'roadster'), after: returns('B', b, 'ok') },
      text: prose`B reads *roadster*, although its write of *sedan* succeeded and no reply ever said
        that it was overwritten.`,
      label: 'B reads roadster, not sedan',
    },
  ];
}

/** Story steps in which one client's write overwrites the other's. */
const replaced: readonly Beat[] = [
  {
    when: { ...committed('sedan'), after: committed('roadster') },
    text: prose`The server executes B’s \`update\`, which overwrites *roadster* because *update
      always succeeds*.`,
    label: 'B overwrites A’s roadster',
  },
  {
    when: { ...committed('roadster'), after: committed('sedan') },
    text: prose`The server executes A’s \`update\`, which overwrites *sedan* because *update always
      succeeds*.`,
    label: 'A overwrites B’s sedan',
  },
];

function returns(node: string, type: Write, why: 'ok' | 'fail'): Pattern {
  return { kind: 'end', node, type, why };
}

function reads(node: string, value: string): Pattern {
  return { kind: 'end', node, type: 'get', why: 'ok', data: { value } };
}

function committed(value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { value } };
}

const NOT_SILENT = 'In this run no client read the other’s value after a successful write.';

const alwaysHold = {
  'store-is-linearizable': holds,
  'sessions-are-kept': holds,
  'exactly-once': holds,
  'both-clients-read-back': holds,
};

interface MixedConfig {
  readonly id: string;
  readonly title: string;
  readonly rule: string;
  readonly putter: string;
  readonly updater: string;
  /** The value that the updater writes. */
  readonly updated: string;
  readonly surprise: readonly Beat[];
}

/**
 * Creates a variant in which one client puts and the other updates, against the manual's advice.
 */
function mixedVariant({ putter, updater, updated, surprise, ...names }: MixedConfig): Variant {
  return {
    ...names,
    kind: 'tempting',
    ends: 'silent or rejected',
    expect: {
      ...alwaysHold,
      'silent-conflict': sometimes(40),
      'one-successful-put-per-alias': holds,
      'conflict-refused': sometimes(50),
    },
    story: [
      {
        when: returns(putter, 'put', 'ok'),
        text: `${putter} is first, so its \`put\` creates the entry and succeeds.`,
        label: `${putter} creates the entry`,
      },
      {
        when: returns(putter, 'put', 'fail'),
        text: prose`The entry exists, so ${putter}’s \`put\` is rejected with
          \`alias_already_exists\`, and ${putter} knows that it was too late.`,
        label: `${putter}’s put is rejected`,
      },
      {
        when: committed(updated),
        text: `The server executes ${updater}’s \`update\`, whether or not the entry exists.`,
        label: `${updater}’s update always succeeds`,
      },
      ...surprise,
    ],
    otherwise: NOT_SILENT,
  };
}

export const lesson: Lesson = {
  id: 'store/put-versus-update',
  title: 'Put versus update',
  concept: 'Last write wins',
  alsoCalled: ['last writer wins', 'race condition', 'conditional write'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a key-value store that executes requests in order of arrival and
    never fails. Clients A and B each write to the key \`car\` at a random time, and later read it
    back.`,
  explanation: prose`A key holds one value, so each unconditional write replaces the one before
    it. Both writers get *ok*, and the first is never told that its value is gone. The store is
    correct: *ok* means that a value was stored, not that it will stay.`,
  reading: {
    title: 'Amazon S3, How to prevent object overwrites with conditional writes',
    url: 'https://docs.aws.amazon.com/AmazonS3/latest/userguide/conditional-writes.html',
  },
  fix: {
    variant: 'both-put',
    text: prose`Both clients now write with \`put\`, which succeeds only if the key does not exist
      yet. The first write stays, and the second is rejected, so each client knows whether its
      value was stored.`,
  },
  question:
    'Two clients write to the same key, and both writes succeed. Whose value does the key hold?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L42–76' },
  text: [
    prose`Client A sets \`car\` to *roadster*, and client B sets it to *sedan*. Later each client
      reads the entry back.`,
    prose`The store is correct, because some sequential order of the calls explains every reply. But
      the client that reads the other’s value has lost its write without being notified. **In the
      same run, the store is correct and a write is lost.**`,
    prose`The choice of call determines whether the client finds out. \`update\` always succeeds, so
      a conflict is *silent*. \`put\` fails if the entry exists, and \`compare_and_swap\` fails if
      the entry does not hold the expected value, so the conflicting write is *rejected*.`,
    prose`The manual advises against mixing \`put\` and \`update\`. Mixing is no worse than
      \`update\` alone. With the default settings, a silent conflict occurs in 40% of runs when the
      calls are mixed, and in 81% with \`update\` alone. But \`put\` protects a client only if *all*
      clients use it. Then there are no silent conflicts.`,
  ],
  footnote: prose`The manual’s own example has a mistake: it says that A reads *sedan* after B’s
    \`put\` is rejected. A actually reads *roadster*, as in this lesson, and the manual was
    corrected sixteen days later. The manual first documented \`unmatched_content\`, the error of a
    failed swap, in 2016.`,
  advice: 'Do not mix put and update calls.',
  challenge: prose`In the variant *both put (create if absent)*, no conflict is silent. Drop one
    message so that a client still cannot know whether it owns the car.`,
  goal: {
    variant: 'both-put',
    by: 'hand',
    edits: { kinds: ['drop'], most: 1 },
    shows: [{ kind: 'end', type: 'put', why: 'info' }],
    why: prose`A client never got a reply. Its \`put\` may or may not have been first, so the client
      cannot know whether it owns the car.`,
  },
  seed: 19,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 60 },
    { name: 'pause', title: 'Then reads back within', unit: 'ms', least: 0, most: 1000, usual: 60 },
  ],
  picture: { holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }] },
  claims: [
    SILENT_CONFLICT,
    STORE_IS_LINEARIZABLE,
    SESSION_GUARANTEES_HOLD,
    EXACTLY_ONCE,
    ONE_SUCCESSFUL_PUT,
    CONFLICT_REFUSED,
    OVERWRITES_ONLY_WHAT_IT_SAW,
    BOTH_READ_BACK,
  ],
  variants: [
    {
      id: 'both-update',
      title: 'both update (last write wins)',
      kind: 'buggy',
      rule: 'Both write with `update`, which creates the key or overwrites its value.',
      ends: 'silent',
      expect: {
        ...alwaysHold,
        'silent-conflict': sometimes(81),
      },
      story: [
        ...forEachClient((client, other) => ({
          when: returns(client, 'update', 'ok'),
          unless: returns(other, 'update', 'ok'),
          text: `${client} gets *ok*, and now assumes that \`car\` holds its value.`,
          label: `${client}’s write is acknowledged`,
        })),
        ...replaced,
        ...readsOtherValue('update', 'update'),
        {
          when: { kind: 'fact', type: 'read', data: { version: 1 } },
          text: prose`{call.peer}’s read arrives before the second write, and finds {call.peer}’s
            own value.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Read before the other write',
        },
      ],
      otherwise: NOT_SILENT,
    },
    mixedVariant({
      id: 'a-put-b-update',
      title: 'A put, B update',
      rule: prose`A writes with \`put\`, which fails if the key exists, and B with \`update\`,
        which always overwrites.`,
      putter: 'A',
      updater: 'B',
      updated: 'sedan',
      surprise: readsOtherValue('put', 'update'),
    }),
    mixedVariant({
      id: 'a-update-b-put',
      title: 'A update, B put',
      rule: prose`A writes with \`update\`, which always overwrites, and B with \`put\`, which
        fails if the key exists.`,
      putter: 'B',
      updater: 'A',
      updated: 'roadster',
      surprise: readsOtherValue('update', 'put'),
    }),
    {
      id: 'both-put',
      title: 'both put (create if absent)',
      kind: 'fixed',
      rule: 'Both write with `put`, which creates the key and fails if it already exists.',
      ends: 'rejected',
      expect: {
        ...alwaysHold,
        'silent-conflict': holds,
        'one-successful-put-per-alias': holds,
        'conflict-refused': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'put', why: 'ok' },
          text: '{node}’s `put` is the first, so it creates the entry and {node} owns the car.',
          label: '{node}’s put wins',
        },
        {
          when: { kind: 'end', type: 'put', why: 'fail' },
          text: prose`{node}’s \`put\` is rejected because the key exists, so {node} knows that it
            was not first.`,
          label: '{node}’s put is rejected',
        },
        {
          when: { kind: 'end', type: 'put', why: 'info' },
          text: prose`{node}’s \`put\` times out after a minute, and {node} cannot know whether it
            was executed.`,
          label: 'Timeout: outcome unknown',
        },
        {
          when: { ...reads('A', 'roadster'), after: returns('A', 'put', 'ok') },
          text: 'A reads *roadster*, its own value.',
          label: 'A reads its own roadster',
        },
        {
          when: { ...reads('A', 'sedan'), after: returns('A', 'put', 'fail') },
          text: 'A reads *sedan*, as it expects, because its `put` was rejected.',
          label: 'A reads sedan, as expected',
        },
      ],
    },
    {
      id: 'compare-and-swap',
      title: 'compare-and-swap',
      kind: 'fixed',
      rule: prose`Both write with compare-and-swap, which succeeds only if the key still holds its
        initial value, *free*.`,
      ends: 'rejected',
      expect: {
        ...alwaysHold,
        'silent-conflict': holds,
        'conflict-refused': holds,
        'overwrites-only-what-it-saw': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'ok' },
          text: prose`The entry was *free*, as {node} expected, so {node} now owns it (*free* was
            stored before the run, because \`compare_and_swap\` needs an existing entry).`,
          label: '{node}’s CAS wins',
        },
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: prose`{node}’s swap is rejected with \`unmatched_content\`, and the reply contains
            the current value, *{value}*.`,
          label: '{node}’s CAS is rejected',
        },
        {
          when: { kind: 'end', type: 'get' },
          text: '{node} reads the owner’s value, *{value}*.',
          label: 'The winner’s value is read',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'get-then-compare-and-swap',
      title: 'read, then compare-and-swap',
      kind: 'tempting',
      rule: prose`Each client first reads the key, and then replaces whatever it read with
        compare-and-swap.`,
      ends: 'silent or rejected',
      expect: {
        ...alwaysHold,
        'silent-conflict': sometimes(49),
        'conflict-refused': sometimes(68),
        'overwrites-only-what-it-saw': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: '{node} reads the current value, *{value}*, before it swaps.',
          label: 'The value is read before CAS',
        },
        ...forEachClient((client) => ({
          when: {
            ...returns(client, 'compare_and_swap', 'ok'),
            data: { value: client === 'A' ? 'sedan' : 'roadster' },
          },
          text: prose`{node}’s swap also succeeds, because it replaces exactly what {node} had read:
            the first owner’s *{value}*.`,
          label: '{node}’s CAS succeeds too',
          looksBeyond: true,
        })),
        ...readsOtherValue('compare_and_swap', 'compare_and_swap'),
      ],
      otherwise: NOT_SILENT,
    },
  ],
};
