/** A large entry, read piece by piece: the exception to the store's guarantees. */
import {
  EXACTLY_ONCE,
  SESSIONS_ARE_KEPT,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import {
  CONFLICT_IS_REPORTED,
  MIXED_CONTENT_ACCEPTED,
  MIXED_CONTENT_WOULD_BE_SEEN,
  REOPEN_COMPLETES,
  STREAM_ENDS,
} from '../../../sim-core/protocols/store/stream-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const always = {
  'conflict-is-reported': holds,
  'stream-ends': holds,
  'store-is-linearizable': holds,
  'sessions-are-kept': holds,
  'exactly-once': holds,
} as const;

const conflict = { kind: 'end', type: 'get_stream', why: 'fail' } as const;

const interrupted: readonly Beat[] = [
  {
    when: { kind: 'end', type: 'get_stream', why: 'ok' },
    text: 'A shows the first scene. The other scenes are still in the store.',
  },
  {
    when: { kind: 'fact', type: 'committed' },
    text: 'B replaces the film by another cut. No lock prevents that.',
  },
];

const unchanged = 'This time the film did not change between two scenes that A read.';

export const lesson: Lesson = {
  id: 'store/streaming',
  title: 'A film that changes while it plays',
  alsoCalled: ['torn read', 'resumed download', 'optimistic concurrency'],
  theme: 'conflicts',
  question: 'A is watching a film when another cut takes its place. What does A see?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012)',
    where: 'Guarantees, L37: the notable exception; “Streaming”, Conflicts',
  },
  text: [
    prose`A film is too large to fetch whole, and A would like to show it while it comes. So the
      store has *streams*, one of its few exceptions to the guarantees: a stream does not lock its
      entry, because a client that forgot to close one would lock out all others. So B can replace
      the film by another cut while A is watching.`,
    prose`The next call then says \`conflict\`, and that stream is over. The manual’s advice is to
      open another one, and to set its offset to the previous position if need be. A does so. It
      misses no scene and sees none twice, but it has seen **the beginning of one film and the end
      of another**. That is what the error had warned of.`,
    prose`Whether A may go on where it was depends on the entry. In a log that only grows, it may.
      For a film it has two choices: to *stop*, or to *start over* and see some scenes again.`,
  ],
  footnote: prose`The manual’s stream tracker has a token, and does not say what it is; here it is
    the entry’s version. Its buffers have 1 KiB to 10 MiB, where ours has room for one scene.`,
  advice: prose`The client must therefore close its streaming handle and reopen a new one to resume
    streaming.`,
  challenge: prose`Let the scenes last longer, until A hardly ever sees the film without an
    interruption. What could A ask the new stream before it goes on where it was, and for how long
    would the answer be true?`,
  goal: {
    variant: 'starts-over',
    by: { scene: [50, 200] },
    shows: [{ violated: 'mixed-content-would-be-seen' }],
    why: prose`Another cut came while A was watching. A can ask the new stream for the film’s
      version, but the film may change again after the answer.`,
  },
  seed: 3,
  parameters: [
    { name: 'scene', title: 'A scene lasts up to', unit: 'ms', least: 0, most: 200, usual: 20 },
    { name: 'cut', title: 'Another cut within', unit: 'ms', least: 0, most: 1000, usual: 100 },
  ],
  picture: { holds: [{ name: 'version', part: 'store', path: ['versions', 'film'] }] },
  claims: [
    MIXED_CONTENT_ACCEPTED,
    MIXED_CONTENT_WOULD_BE_SEEN,
    CONFLICT_IS_REPORTED,
    REOPEN_COMPLETES,
    STREAM_ENDS,
    STORE_IS_LINEARIZABLE,
    SESSIONS_ARE_KEPT,
    EXACTLY_ONCE,
  ],
  variants: [
    {
      id: 'goes-on',
      title: 'go on where it was',
      ends: 'two films mixed',
      expect: {
        ...always,
        'mixed-content-accepted': sometimes(42),
        'mixed-content-would-be-seen': sometimes(42),
        'reopen-completes': holds,
      },
      story: [
        ...interrupted,
        {
          when: conflict,
          text: '`conflict`. A opens another stream, and sets it to the scene that it was waiting for.',
        },
        {
          when: { violated: 'mixed-content-accepted' },
          text: prose`A has come to the end, and thinks that it has seen the film. It saw the
            beginning of one cut and the end of another.`,
        },
      ],
      otherwise: unchanged,
    },
    {
      id: 'stops',
      title: 'stop',
      ends: 'refused',
      expect: {
        ...always,
        'mixed-content-accepted': holds,
        'mixed-content-would-be-seen': sometimes(42),
      },
      story: [
        ...interrupted,
        {
          when: conflict,
          text: prose`\`conflict\`. A closes the stream. It knows that it has seen only a part of
            the film.`,
        },
      ],
      otherwise: unchanged,
    },
    {
      id: 'starts-over',
      title: 'start over',
      ends: 'whole, some scenes twice',
      expect: {
        ...always,
        'mixed-content-accepted': holds,
        'mixed-content-would-be-seen': sometimes(42),
        'reopen-completes': holds,
      },
      story: [
        ...interrupted,
        {
          when: conflict,
          text: '`conflict`. A forgets what it has seen, and starts again at the beginning.',
        },
        {
          when: { kind: 'fact', type: 'believes', after: conflict },
          text: prose`A has seen one cut from beginning to end, and before that the beginning of
            another.`,
        },
      ],
      otherwise: unchanged,
    },
  ],
};
