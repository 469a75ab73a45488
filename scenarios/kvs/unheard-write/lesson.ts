/** Which changes of a key its watchers hear of: not all, and it depends on a flag. */
import { CONTRACT, WATCH_ENDED } from '../../../sim-core/protocols/kvs/claim-words.ts';
import { UNHEARD, VALUE_CHANGES } from '../../../sim-core/protocols/kvs/unheard-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const fine = {
  ...kept,
  'unheard-by-watch': holds,
  'unheard-by-watch-uniq': holds,
  'unheard-by-watch-full': holds,
  'watch-ended': holds,
  'value-changes': holds,
};

const watched: Beat = {
  when: { kind: 'fact', type: 'watches' },
  text: 'A client begins to watch `queue.limit`, and is told what it is now.',
};

export const lesson: Lesson = {
  id: 'kvs/unheard-write',
  title: 'Three watchers of one key',
  alsoCalled: ['An unheard write', 'missed notification', 'stale value'],
  theme: 'notification',
  question: 'A value changes. Which of its watchers are told?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L67–68' },
  text: [
    prose`Three clients watch \`queue.limit\`, each with a different flag. An administrator changes
      it from 10 to 20. All three have asked to be told when it changes, and they are told
      different things.`,
    prose`A new version of the KVS comes with the names of the keys that were *written*. \`WATCH\`
      and \`WATCH_UNIQ\` look again only if their key is among them. If the administrator replaces the whole directory \`queue\`, then \`queue.limit\` changes, and its name is not among them. \`WATCH_FULL\` looks at every version, and finds out.`,
    prose`So a client that comes after the change reads 20, and one that was watching before still believes 10.`,
  ],
  advice: prose`For data which should be persisted and produce a notification, prefer to write to
    the KVS in a way that supports watches.`,
  challenge: prose`To change several settings at once, put them all in one transaction: then each key is named. \`WATCH_FULL\` would hear of the directory, too. Why not always use it? Think of a KVS in which other keys are written all the time: how often does each watcher have to look?`,
  goal: null,
  seed: 8,
  parameters: [
    { name: 'think', title: 'Each begins within', unit: 'ms', least: 0, most: 500, usual: 60 },
  ],
  claims: [...UNHEARD, WATCH_ENDED, VALUE_CHANGES, ...CONTRACT],
  variants: [
    {
      id: 'directory-replaced',
      title: 'its directory is replaced',
      ends: 'silent',
      expect: {
        ...fine,
        'unheard-by-watch': sometimes(50),
        'unheard-by-watch-uniq': sometimes(49),
      },
      story: [
        watched,
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'queue' } },
          text: prose`The directory \`queue\` is replaced by a new one, in which the limit is 20.
            The new version names one key: \`queue\`.`,
        },
        {
          when: { violated: 'unheard-by-watch' },
          text: prose`The change is made, and acknowledged. The client that watches with \`WATCH\` still takes the limit to be 10, and is not told otherwise.`,
        },
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'WATCH_FULL',
            data: { value: '20' },
            after: { kind: 'fact', type: 'believes', node: 'WATCH_FULL', data: { value: '10' } },
          },
          text: '`WATCH_FULL` has looked at the new version, and has found a different value.',
        },
      ],
      otherwise:
        'The clients that could have missed the change came after it, and read the new value.',
    },
    {
      id: 'made-again',
      title: 'unlinked, and made again',
      ends: 'told, and left alone',
      expect: { ...fine, 'watch-ended': sometimes(82) },
      story: [
        watched,
        {
          when: { kind: 'fact', type: 'noticed' },
          text: prose`The key is gone: \`ENOENT\`, and that ends the watch, whatever its flags. At least the watcher is told that its watch is over.`,
        },
        {
          when: { kind: 'end', type: 'commit', why: 'ok', nth: 2 },
          text: 'The key is back, with 20. A client whose watch has ended is not told.',
        },
      ],
      otherwise: 'No watch was ended this time: no client was watching while the key was gone.',
    },
    {
      id: 'written',
      title: 'the key is written',
      ends: 'heard',
      expect: fine,
      story: [
        watched,
        {
          when: { kind: 'end', type: 'commit', why: 'ok' },
          text: prose`First the key is written with the value that it has already. \`WATCH\` tells
            of that, too, because the key was named. \`WATCH_UNIQ\` and \`WATCH_FULL\` compare,
            and say nothing.`,
        },
        {
          when: { kind: 'end', type: 'commit', why: 'ok', nth: 2 },
          text: prose`Then it is written with 20. This is the way that supports watches: every watcher hears of it.`,
        },
      ],
    },
  ],
};
