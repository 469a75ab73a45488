/** Lesson: watchers miss some changes of a key, depending on their flags. */
import { CONTRACT, WATCH_ENDED } from '../../protocol/claims/words/claim-words.ts';
import { MISSED_BY_FLAG, VALUE_CHANGES } from '../../protocol/claims/words/unheard-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { IS_PUT, labelCommits, showBelieved } from '../labels.ts';

const allHold = {
  ...contractHolds,
  'unheard-by-watch': holds,
  'unheard-by-watch-uniq': holds,
  'unheard-by-watch-full': holds,
  'watch-ended': holds,
  'value-changes': holds,
};

const watched: Beat = {
  when: { kind: 'fact', type: 'watches' },
  text: 'rank0 starts the first watch of `queue.limit`, and looks up the current value.',
  label: 'A watch on the key starts',
};

export const lesson: Lesson = {
  id: 'kvs/unheard-write',
  title: 'Three watchers of one key',
  concept: 'Missed notification',
  alsoCalled: ['A write without a notification', 'missed notification', 'stale value'],
  theme: 'notification',
  level: 'advanced',
  setting: prose`rank0 is a key-value store with directories, in which the admin changes the key
    \`queue.limit\`. Three clients watch that key: WATCH and WATCH_UNIQ hear only of writes that
    name the key itself, and WATCH_FULL hears of any change in its value.`,
  explanation: prose`To keep watches cheap, a store matches them against the names that were
    written, not the values that changed. A value that changes indirectly, with its directory,
    notifies no such watcher, and the watcher stays stale without an error.`,
  reading: {
    title: 'Flux, flux_kvs_lookup(3): watch flags',
    url: 'https://github.com/flux-framework/flux-core/blob/0cfb2919357d06a426db0fff01dcd369f81c4ab0/doc/man3/flux_kvs_lookup.rst',
  },
  fix: {
    variant: 'written',
    text: prose`The admin now writes the key itself, so the commit names it and every kind of
      watch is notified. To change several keys atomically, write them all in one transaction
      instead of replacing their directory.`,
  },
  question: 'A key’s value changes. Which of the clients that watch the key are notified?',
  source: { document: 'Flux RFC 9', where: 'General Guidelines, L67–68' },
  text: [
    prose`Three clients watch the key \`queue.limit\`, each with a different flag. An administrator
      changes the limit from 10 to 20. All three clients asked to be notified of changes, but they
      see different things.`,
    prose`Each new KVS version lists the keys that were *written*. \`WATCH\` and \`WATCH_UNIQ\` read
      their key again only if it is listed. If the administrator replaces the whole directory
      \`queue\`, then \`queue.limit\` changes without being listed. \`WATCH_FULL\` checks every
      version and detects the change.`,
    prose`So a client that joins after the change reads 20, while one that was already watching
      still believes that the limit is 10.`,
  ],
  advice: prose`For data which should be persisted and produce a notification, prefer to write to
    the KVS in a way that supports watches.`,
  challenge: prose`To change several settings at once, put them in one transaction, so that each key
    is listed. \`WATCH_FULL\` would also detect a replaced directory. Why not always use it? If
    other keys are written constantly, how many lookups does each watcher cause?`,
  goal: null,
  seed: 8,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 500, usual: 60 },
  ],
  picture: {
    lanes: { rank0: 'store', admin: 'writer', clients: 'watcher' },
    holds: [showBelieved('limit', 'queue.limit', ['WATCH', 'WATCH_UNIQ', 'WATCH_FULL'])],
    labels: {
      messages: labelCommits([
        '{key=queue}replace queue/ (limit={ops.0.dirent.data.limit.data})',
        '{key=queue}replace queue/',
        '{value=gone}delete {key}',
        '{value=gone}delete limit',
        `${IS_PUT}commit {key}={value}`,
        `${IS_PUT}limit={value}`,
      ]),
    },
  },
  claims: [...MISSED_BY_FLAG, WATCH_ENDED, VALUE_CHANGES, ...CONTRACT],
  variants: [
    {
      id: 'directory-replaced',
      title: 'parent directory replaced',
      kind: 'buggy',
      rule: prose`The admin replaces the whole directory \`queue\`, with a write that names only
        the directory.`,
      ends: 'no notification',
      expect: {
        ...allHold,
        'unheard-by-watch': sometimes(50),
        'unheard-by-watch-uniq': sometimes(49),
      },
      story: [
        watched,
        {
          when: { kind: 'fact', type: 'committed', data: { key: 'queue' } },
          text: prose`The directory \`queue\` is replaced by one in which the limit is 20, but the
            new version lists only the key \`queue\`.`,
          label: 'Its directory is replaced',
        },
        {
          when: { violated: 'unheard-by-watch' },
          text: prose`The change is committed and acknowledged, but the client that uses \`WATCH\`
            is not notified and still believes that the limit is 10.`,
          label: 'WATCH is never notified',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'WATCH_FULL',
            data: { value: '20' },
            after: { kind: 'fact', type: 'believes', node: 'WATCH_FULL', data: { value: '10' } },
          },
          text: '`WATCH_FULL` has checked the new version and found a different value.',
          label: 'WATCH_FULL sees 20',
        },
      ],
      otherwise:
        'The clients that could have missed the change joined after it and read the new value.',
    },
    {
      id: 'made-again',
      title: 'key deleted and recreated',
      kind: 'tempting',
      rule: prose`The admin deletes the key and then creates it again, and any watch that finds
        its key missing ends for good.`,
      ends: 'the watch ends',
      expect: { ...allHold, 'watch-ended': sometimes(82) },
      story: [
        watched,
        {
          when: { kind: 'fact', type: 'noticed' },
          text: prose`The key is gone, so \`ENOENT\` ends the watch of {node} whatever its flags,
            but at least {node} learns that its watch has ended.`,
          label: 'Key deleted: the watch ends',
        },
        {
          when: { kind: 'end', type: 'commit', why: 'ok', nth: 2 },
          text: prose`The key is recreated with the value 20, but a watch that has ended does not
            report it.`,
          label: 'Recreated with 20',
          looksBeyond: true,
        },
      ],
      otherwise: 'No watch ended this time, because no client was watching while the key was gone.',
    },
    {
      id: 'written',
      title: 'key written directly',
      kind: 'fixed',
      rule: 'The admin writes the key itself, first with its old value and then with the new one.',
      ends: 'notified',
      expect: allHold,
      story: [
        watched,
        {
          when: { kind: 'end', type: 'commit', why: 'ok' },
          text: prose`The key is written with its existing value, which a running \`WATCH\` reports,
            but \`WATCH_UNIQ\` and \`WATCH_FULL\` do not, because they compare values.`,
          label: 'Written with the same value',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'commit', why: 'ok', nth: 2 },
          text: prose`Then a write that names the key itself sets it to 20, so every client that is
            already watching is notified.`,
          soFar: 'Then a write that names the key itself sets it to 20.',
          label: 'The key itself is set to 20',
          looksBeyond: true,
        },
        {
          // The admin is one of the four that believe the new value.
          when: { kind: 'fact', type: 'believes', data: { value: '20' }, nth: 4 },
          text: 'All three watchers now know that the limit is 20.',
          label: 'All three know 20',
          looksBeyond: true,
        },
      ],
    },
  ],
};
