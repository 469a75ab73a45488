/** Streaming a large entry in chunks, an exception to the store's guarantees. */
import {
  EXACTLY_ONCE,
  SESSION_GUARANTEES_HOLD,
  STORE_IS_LINEARIZABLE,
} from '../../protocol/claims/words/claim-words.ts';
import {
  CONFLICT_IS_REPORTED,
  MIXED_CONTENT_ACCEPTED,
  MIXED_CONTENT_WOULD_BE_SEEN,
  REOPEN_COMPLETES,
  STREAM_ENDS,
} from '../../protocol/claims/words/stream-claim-words.ts';
import {
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';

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
    text: 'A shows the first scene while the other scenes are still in the store.',
    label: 'A plays the first scene',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', type: 'committed' },
    text: 'B replaces the film with another cut, and no lock prevents that.',
    label: 'B replaces the film',
  },
];

/** Label templates for a `get_stream`. Each scene has eleven characters. */
const SCENES: readonly string[] = [0, 1, 2].flatMap((n) => [
  `{offset=${n * 11}}get scene ${n + 1}`,
  `{offset=${n * 11}}scene ${n + 1}`,
]);

const unchanged = 'In this run the film did not change between two of A’s reads.';

export const lesson: Lesson = {
  id: 'store/streaming',
  title: 'A film that changes while it plays',
  concept: 'Torn read',
  alsoCalled: ['torn read', 'resumed download', 'optimistic concurrency'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`The server is a key-value store that streams a film to client A, one scene per
    request. A stream takes no lock: if client B replaces the film, A’s next request fails with
    \`conflict\`.`,
  explanation: prose`A value that is read in pieces can change between two pieces. Each piece is
    correct, but a reader that carries on at the same offset assembles a value that was never
    stored.`,
  reading: {
    title: 'MDN, If-Range header',
    url: 'https://developer.mozilla.org/docs/Web/HTTP/Headers/If-Range',
  },
  fix: {
    variant: 'starts-over',
    text: prose`After a conflict, A now discards what it has read and starts from the first scene.
      A stream that ends without a conflict comes from a single version, so A always finishes one
      whole film.`,
  },
  question:
    'Client A is streaming a film when another client replaces the film with a different cut. What does A see?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012)',
    where: 'Guarantees, L37: the notable exception; “Streaming”, Conflicts',
  },
  text: [
    prose`A film is too large to fetch at once, and client A wants to play it as it arrives. For
      this the store has *streams*, one of the few exceptions to its guarantees. A stream does not
      lock its entry, because a client that forgot to close its stream would block all other
      clients. B can therefore replace the film with another cut while A is watching.`,
    prose`A’s next read then fails with \`conflict\`, which ends the stream. The manual advises
      opening a new stream and, if necessary, setting its offset to the previous position. A follows
      this advice. It skips no scene and repeats none, but it sees **the beginning of one film and
      the end of another**. The \`conflict\` error was a warning that the film had changed.`,
    prose`Whether A can safely resume depends on the entry. For an append-only log, resuming is
      safe. For a film, A has two choices: *stop*, or *start over* and see some scenes again.`,
  ],
  footnote: prose`The manual’s stream tracker has a token, which the manual does not explain. Here
    the token is the entry’s version. The buffers in wrpme hold 1 KiB to 10 MiB. The buffer in this
    model holds one scene.`,
  advice: prose`The client must therefore close its streaming handle and reopen a new one to resume
    streaming.`,
  challenge: prose`Make the scenes longer, until A hardly ever sees the film without an
    interruption. What could A ask the new stream before resuming, and how long would the reply stay
    true?`,
  goal: {
    variant: 'starts-over',
    by: { scene: [50, 200] },
    shows: [{ violated: 'mixed-content-would-be-seen' }],
    why: prose`The film was replaced while A was watching. A can ask the new stream for the film’s
      version, but the film may change again after the reply.`,
  },
  seed: 3,
  parameters: [
    { name: 'scene', title: 'A scene lasts up to', unit: 'ms', least: 0, most: 200, usual: 20 },
    { name: 'cut', title: 'Another cut within', unit: 'ms', least: 0, most: 1000, usual: 100 },
  ],
  picture: {
    holds: [{ name: 'film version', part: 'store', path: ['versions', 'film'] }],
    labels: {
      messages: {
        get_stream: SCENES,
        open_stream: ['open_stream', 'open'],
        update: ['update film: another cut', 'update film'],
      },
      operations: {
        get_stream: [...SCENES.map((scene) => `{outcome=ok}${scene}`), '{error=conflict}conflict'],
        open_stream: ['{outcome=ok}open: ok'],
        update: ['{outcome=ok}update film: ok'],
      },
    },
  },
  claims: [
    MIXED_CONTENT_ACCEPTED,
    MIXED_CONTENT_WOULD_BE_SEEN,
    CONFLICT_IS_REPORTED,
    REOPEN_COMPLETES,
    STREAM_ENDS,
    STORE_IS_LINEARIZABLE,
    SESSION_GUARANTEES_HOLD,
    EXACTLY_ONCE,
  ],
  variants: [
    {
      id: 'goes-on',
      title: 'resume at the same offset',
      kind: 'buggy',
      rule: 'After a conflict, A opens a new stream and resumes at the same position.',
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
          text: prose`A gets \`conflict\`, so it opens a new stream and seeks to the scene that it
            was waiting for.`,
          label: 'A resumes despite conflict',
          looksBeyond: true,
        },
        {
          when: { violated: 'mixed-content-accepted' },
          text: prose`A thinks that it has seen the film, but it saw the beginning of one cut and
            the end of another.`,
          label: 'A saw parts of two films',
        },
      ],
      otherwise: unchanged,
    },
    {
      id: 'stops',
      title: 'abort on conflict',
      kind: 'correct',
      rule: 'After a conflict, A stops watching.',
      ends: 'rejected',
      expect: {
        ...always,
        'mixed-content-accepted': holds,
        'mixed-content-would-be-seen': observed(sometimes(42)),
      },
      story: [
        ...interrupted,
        {
          when: conflict,
          text: prose`A gets \`conflict\` and closes the stream, knowing that it has not seen the
            whole film.`,
          label: 'A stops at the conflict',
        },
      ],
      otherwise: unchanged,
    },
    {
      id: 'starts-over',
      title: 'restart on conflict',
      kind: 'fixed',
      rule: prose`After a conflict, A discards what it has read and starts again from the first
        scene.`,
      ends: 'complete, with repeats',
      expect: {
        ...always,
        'mixed-content-accepted': holds,
        'mixed-content-would-be-seen': observed(sometimes(42)),
        'reopen-completes': holds,
      },
      story: [
        ...interrupted,
        {
          when: conflict,
          text: prose`A gets \`conflict\`, so it discards anything that it has read and starts from
            the beginning.`,
          label: 'A starts over',
        },
        {
          when: { kind: 'fact', type: 'believes', after: conflict },
          text: 'A has started again after the conflict, and has now seen one complete cut.',
          label: 'A saw one complete film',
        },
      ],
      otherwise: unchanged,
    },
  ],
};
