/** Who owns "car"? The first lesson: the store is right, and A is wronged, in one run. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  BOTH_READ_BACK,
  CONFLICT_REFUSED,
  ONE_SUCCESSFUL_PUT,
  OVERWRITES_ONLY_WHAT_IT_SAW,
  SILENT_CONFLICT,
  STORE_IS_LINEARIZABLE,
  SESSIONS_ARE_KEPT,
  EXACTLY_ONCE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson, type Variant } from '../../vocabulary.ts';

type Write = 'put' | 'update' | 'compare_and_swap';

/** Each client reads the other's value, after its own write was answered ok. */
function wronged(a: Write, b: Write): readonly Beat[] {
  return [
    {
      when: { ...reads('A', 'sedan'), after: told('A', a, 'ok') },
      text: prose`A reads *sedan*. It had been told ok for its *roadster*, and no answer ever said
        that this is gone.`,
    },
    {
      when: { ...reads('B', 'roadster'), after: told('B', b, 'ok') },
      text: prose`B reads *roadster*. It had been told ok for its *sedan*, and no answer ever said
        that this is gone.`,
    },
  ];
}

/** A write that lands on the other's. */
const replaced: readonly Beat[] = [
  {
    when: { ...lands('sedan'), after: lands('roadster') },
    text: 'B’s `update` is carried out. It replaces *roadster*, because *update always succeeds*.',
  },
  {
    when: { ...lands('roadster'), after: lands('sedan') },
    text: 'A’s `update` is carried out. It replaces *sedan*, because *update always succeeds*.',
  },
];

function told(node: string, type: Write, why: 'ok' | 'fail'): Pattern {
  return { kind: 'end', node, type, why };
}

function reads(node: string, value: string): Pattern {
  return { kind: 'end', node, type: 'get', why: 'ok', data: { value } };
}

function lands(value: string): Pattern {
  return { kind: 'fact', type: 'committed', data: { value } };
}

const NOT_SILENT = 'No client that was told ok read the other’s value this time.';

const always = {
  'store-is-linearizable': holds,
  'sessions-are-kept': holds,
  'exactly-once': holds,
  'both-clients-read-back': holds,
};

interface Mixed {
  readonly id: string;
  readonly title: string;
  readonly putter: string;
  readonly updater: string;
  /** What the updater writes. */
  readonly updated: string;
  readonly surprise: readonly Beat[];
}

/** One puts, the other updates: what the manual's rule of thumb forbids. */
function mixed({ id, title, putter, updater, updated, surprise }: Mixed): Variant {
  return {
    id,
    title,
    ends: 'silent or refused',
    expect: {
      ...always,
      'silent-conflict': sometimes(40),
      'one-successful-put-per-alias': holds,
      'conflict-refused': sometimes(50),
    },
    story: [
      {
        when: told(putter, 'put', 'ok'),
        text: `${putter} is first: its \`put\` creates the entry, and the store says ok.`,
      },
      {
        when: told(putter, 'put', 'fail'),
        text: prose`The entry was there, so this \`put\` is refused: \`alias_already_exists\`.
          This client knows that it came too late.`,
      },
      {
        when: lands(updated),
        text: `${updater}’s \`update\` is carried out, whether the entry was there or not.`,
      },
      ...surprise,
    ],
    otherwise: NOT_SILENT,
  };
}

export const lesson: Lesson = {
  id: 'store/put-versus-update',
  title: 'Put versus update',
  alsoCalled: ['last write wins', 'race condition'],
  theme: 'conflicts',
  question: 'Two clients name one entry, and both are told ok. Who owns it?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L42–76' },
  text: [
    prose`A says that \`car\` is a *roadster*, B says that it is a *sedan*. Later each reads the
      entry back.`,
    prose`The store has done nothing wrong: some order of the calls, one after the other, explains
      every answer. But for the client that reads the other’s value something went wrong, and it
      was not told. **Both are true in the same run.**`,
    prose`The call decides whether the client can know. \`update\` always succeeds, so a conflict
      is *silent*. \`put\` fails if the entry is already there, and \`compare_and_swap\` if it
      does not hold what the client expects: then a conflict is *refused*.`,
    prose`The manual advises not to mix \`put\` and \`update\`. Mixing is no worse than \`update\`
      alone: with the usual settings it has a silent conflict in 40 runs of a hundred, and
      \`update\` alone in 81. But \`put\` protects a client only if *all* clients use it. Then
      there is no silent conflict.`,
  ],
  footnote: prose`The manual’s own example is wrong in one place: after B’s \`put\` was refused it
    has A read *sedan*. A reads *roadster*, as here; the manual was corrected sixteen days later.
    It has the error \`unmatched_content\` only since 2016.`,
  advice: 'Do not mix put and update calls.',
  challenge: prose`In “both put” no conflict is silent. Drop one message so that a client still
    cannot know whether it owns the car.`,
  goal: {
    variant: 'both-put',
    by: 'hand',
    shows: [{ kind: 'end', type: 'put', why: 'info' }],
    why: prose`A client was never answered. Its put may have been the first or not, so it cannot
      know whether the car is its own.`,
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
    SESSIONS_ARE_KEPT,
    EXACTLY_ONCE,
    ONE_SUCCESSFUL_PUT,
    CONFLICT_REFUSED,
    OVERWRITES_ONLY_WHAT_IT_SAW,
    BOTH_READ_BACK,
  ],
  variants: [
    {
      id: 'both-update',
      title: 'both update',
      ends: 'silent',
      expect: {
        ...always,
        'silent-conflict': sometimes(81),
      },
      story: [
        {
          when: { kind: 'end', type: 'update', why: 'ok' },
          text: 'A client is told ok, and from now on assumes that its own value is there.',
        },
        ...replaced,
        ...wronged('update', 'update'),
      ],
      otherwise: NOT_SILENT,
    },
    mixed({
      id: 'a-put-b-update',
      title: 'A put, B update',
      putter: 'A',
      updater: 'B',
      updated: 'sedan',
      surprise: wronged('put', 'update'),
    }),
    mixed({
      id: 'a-update-b-put',
      title: 'A update, B put',
      putter: 'B',
      updater: 'A',
      updated: 'roadster',
      surprise: wronged('update', 'put'),
    }),
    {
      id: 'both-put',
      title: 'both put',
      ends: 'refused',
      expect: {
        ...always,
        'silent-conflict': holds,
        'one-successful-put-per-alias': holds,
        'conflict-refused': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'put', why: 'ok' },
          text: prose`The first \`put\` creates the entry, and the store says ok: this client owns
            the car.`,
        },
        {
          when: { kind: 'end', type: 'put', why: 'fail' },
          text: prose`A \`put\` is refused: \`alias_already_exists\`. This client knows that the
            other was first.`,
        },
        {
          when: { kind: 'end', type: 'put', why: 'info' },
          text: prose`A \`put\` has had no answer for a minute. This client cannot know whether it
            was carried out.`,
        },
        {
          when: { ...reads('A', 'roadster'), after: told('A', 'put', 'ok') },
          text: 'A reads *roadster*, its own value.',
        },
        {
          when: { ...reads('A', 'sedan'), after: told('A', 'put', 'fail') },
          text: 'A reads *sedan*. It was told that it came too late, so it expects that.',
        },
      ],
    },
    {
      id: 'compare-and-swap',
      title: 'compare-and-swap',
      ends: 'refused',
      expect: {
        ...always,
        'silent-conflict': holds,
        'conflict-refused': holds,
        'overwrites-only-what-it-saw': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'ok' },
          text: prose`The entry was *free*, as this client had expected, and now it is its own.
            \`compare_and_swap\` needs the entry to exist: so *free* was put there before the run.`,
        },
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: prose`The other client is refused: \`unmatched_content\`. The answer says what is
            there instead.`,
        },
        {
          when: { kind: 'end', type: 'get' },
          text: 'A client reads the owner’s value.',
        },
      ],
    },
    {
      id: 'get-then-compare-and-swap',
      title: 'get, then swap',
      ends: 'silent or refused',
      expect: {
        ...always,
        'silent-conflict': sometimes(49),
        'conflict-refused': sometimes(68),
        'overwrites-only-what-it-saw': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: 'This client looks before it swaps, and sees what is there.',
        },
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'ok', nth: 2 },
          text: prose`The second swap succeeds as well: it replaced exactly what its client had
            read, and that was the other client’s value.`,
        },
        ...wronged('compare_and_swap', 'compare_and_swap'),
      ],
      otherwise: NOT_SILENT,
    },
  ],
};
