/** Durability. Shows whether an acknowledged write survives a power failure. */
import {
  SESSION_GUARANTEES_HOLD,
  STORE_IS_LINEARIZABLE,
} from '../../protocol/claims/words/claim-words.ts';
import {
  ACKNOWLEDGED_WRITE_LOST,
  ANSWERED_IN_THE_END,
  REFUSED_WRITE_NEVER_APPEARS,
} from '../../protocol/claims/words/durability-claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { forEachClient } from '../two-clients.ts';

const acknowledged: Beat = {
  when: { kind: 'end', type: 'put', why: 'ok' },
  text: '{node} gets ok, so as far as it knows, its entry is stored.',
  label: '{node} gets ok',
};

const rejected = { kind: 'end', type: 'put', why: 'fail' } as const;

const secondWrite = { kind: 'fact', type: 'committed', nth: 2 } as const;

const durable = {
  'acknowledged-write-lost': holds,
  'answered-in-the-end': holds,
  'store-is-linearizable': holds,
  'sessions-are-kept': holds,
} as const;

export const lesson: Lesson = {
  id: 'store/reply-means-done',
  title: 'The reply was ok',
  concept: 'Durability and fsync',
  alsoCalled: ['linearizable', 'durability', 'fsync', 'write-back cache', 'The answer was ok'],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`The server is a key-value store on a single machine. Clients A and B each write
    one entry at a random time, and read it back later.`,
  explanation: prose`A write is durable only once it is on disk. A server that replies while the
    data is still in a cache is faster, but a power failure in that window erases a write that the
    client was told had succeeded.`,
  reading: {
    title: 'PostgreSQL, Asynchronous Commit',
    url: 'https://postgresql.org/docs/current/wal-async-commit.html',
  },
  fix: {
    variant: 'sync',
    text: prose`The server now replies only after the entry has been synced to disk. A power
      failure can still interrupt a write, but that client gets no *ok*, so no acknowledged entry
      is lost.`,
  },
  question: 'The store acknowledges a write, and then the power fails. Is the entry still there?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Guarantees, L33–34' },
  text: [
    prose`Client A puts \`car\`, client B puts \`bike\`, and the power fails for ten milliseconds.
      Later both clients read their entries. The manual says that requests are durable, and that a
      request has been fully executed once the server replies. That is only true if the server
      process (the daemon) waits for its disk before it replies.`,
    prose`With the *write cache*, which is on by default, the daemon replies first. The entry exists
      only in memory until the disk has synced. If only the daemon’s process crashes, nothing is
      lost, because the operating system still writes the buffered data. A test that only kills
      processes therefore finds nothing. **Pull the plug.**`,
    prose`With \`--sync\` the reply waits for the disk, so ok means that the entry is on disk. A
      call that got *no* reply is different: its write may or may not have survived. A rejected
      write, such as one that fails with \`no_memory\`, never appears.`,
    prose`When its memory is full, the daemon does not reject writes. It *evicts* entries and
      reloads them from disk on demand. With \`--transient\` there is no disk, so an evicted entry
      is lost even though its write was acknowledged and the power never failed.`,
  ],
  footnote: prose`The manual contradicts itself. Its page on persistence says that a processed put
    has been fully acknowledged by the disk layer. Its page on the daemon says that data may not be
    on disk yet when a request completes. The manual does not say how an entry larger than the
    memory is rejected, so this model replies \`no_memory\`. The real wrpme uses statistics to
    choose what to evict. This model evicts the least recently used entry.`,
  advice: prose`Should you need every write to be synced to disk, you can do so with the --sync
    option.`,
  challenge: prose`In the variant *fsync before the reply*, crash the server manually before A
    gets its reply. Find one crash time after which \`car\` exists and one after which it does not.
    How could A find out whether \`car\` exists?`,
  goal: {
    variant: 'sync',
    by: 'hand',
    edits: { kinds: ['crash'], at: ['server'] },
    shows: [
      {
        kind: 'end',
        node: 'A',
        type: 'get',
        why: 'ok',
        after: { kind: 'end', node: 'A', type: 'put', why: 'info' },
      },
    ],
    why: prose`\`car\` exists, although A never got a reply. After a crash at another time, \`car\`
      does not exist, and A gets no reply either. A has to read the entry to tell the two cases
      apart.`,
  },
  seed: 14,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 40 },
    { name: 'sync', title: 'A disk sync takes', unit: 'ms', least: 1, most: 20, usual: 10 },
  ],
  picture: {
    holds: [
      { name: 'car', part: 'store', path: ['entries', 'car', 'content'] },
      { name: 'bike', part: 'store', path: ['entries', 'bike', 'content'] },
    ],
  },
  claims: [
    ACKNOWLEDGED_WRITE_LOST,
    REFUSED_WRITE_NEVER_APPEARS,
    ANSWERED_IN_THE_END,
    STORE_IS_LINEARIZABLE,
    SESSION_GUARANTEES_HOLD,
  ],
  variants: [
    {
      id: 'write-cache',
      title: 'write cache',
      kind: 'buggy',
      rule: prose`The server replies *ok* as soon as an entry is in the operating system’s write
        cache, and the entry reaches the disk a little later.`,
      ends: 'acknowledged but lost',
      expect: {
        'acknowledged-write-lost': sometimes(21),
        'answered-in-the-end': holds,
        'store-is-linearizable': sometimes(21),
        'sessions-are-kept': sometimes(21),
      },
      story: [
        ...forEachClient((client) => ({
          when: { kind: 'end', node: client, type: 'put', why: 'ok' },
          text: `${client} gets ok, so as far as it knows, its entry is stored.`,
          label: `${client}’s write is acknowledged`,
        })),
        {
          when: { kind: 'crash' },
          text: 'The power fails, and any data that was not yet synced to disk is lost.',
          label: 'Power cut wipes write cache',
        },
        {
          when: { violated: 'acknowledged-write-lost' },
          text: prose`{call.peer}’s read of *{key}* finds no entry, although its write was
            acknowledged.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Acknowledged entry is gone',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'put', why: 'info' },
          unless: { kind: 'end', type: 'put', why: 'ok' },
          text: '{node} gets no reply, so the server has promised it nothing.',
          label: 'No reply, so no promise',
        },
      ],
      otherwise: 'Nothing was lost in this run. Every acknowledged write was on disk.',
    },
    {
      id: 'sync',
      title: 'fsync before the reply',
      kind: 'fixed',
      rule: 'The server replies *ok* only after the entry has been synced to disk.',
      ends: 'all there',
      expect: durable,
      story: [
        {
          when: { kind: 'synced' },
          text: 'An entry is synced to disk, and only now does the server send the reply.',
          label: 'On disk before the reply',
        },
        {
          when: { kind: 'crash' },
          text: 'The power fails, but every acknowledged entry is on disk.',
          label: 'The power fails',
        },
        {
          when: { kind: 'end', type: 'put', why: 'info' },
          text: prose`{node} got no reply, so it has to read its entry to find out whether the entry
            exists.`,
          label: 'No reply: outcome unknown',
        },
      ],
    },
    {
      id: 'process-dies',
      title: 'write cache, process crash only',
      kind: 'correct',
      rule: prose`The server replies *ok* as soon as an entry is in the operating system’s write
        cache, and the operating system never fails.`,
      ends: 'all there',
      expect: durable,
      story: [
        acknowledged,
        {
          when: { kind: 'crash' },
          text: prose`The daemon is killed, but the operating system keeps running and writes any
            buffered data.`,
          label: 'Only the process is killed',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok' },
          text: prose`{node} reads its entry and finds *{value}*, with the same daemon as in the
            variant *write cache* but another failure.`,
          label: 'The entry has survived',
        },
      ],
    },
    {
      id: 'no-memory',
      title: 'fsync, entry too large',
      kind: 'correct',
      rule: prose`The server syncs an entry to disk before it replies *ok*, and A’s entry is too
        large for its memory.`,
      ends: 'rejected, never stored',
      expect: { ...durable, 'refused-write-never-appears': holds },
      story: [
        {
          when: rejected,
          text: prose`{node}’s write is rejected with \`no_memory\`, because the \`car\` needs more
            memory than the daemon has.`,
          label: 'car is too large',
        },
        {
          when: { kind: 'end', node: 'A', type: 'get', why: 'fail', after: rejected },
          text: 'A reads its entry and does not find it, which matches the rejection.',
          label: 'car was never stored',
        },
      ],
      otherwise: 'A did not get `no_memory` in this run, because the power failed too soon.',
    },
    {
      id: 'evicted',
      title: 'fsync, memory for one entry',
      kind: 'correct',
      rule: prose`The server syncs an entry to disk before it replies *ok*, and evicts entries
        because only one fits in its memory.`,
      ends: 'evicted but still there',
      expect: durable,
      story: [
        {
          when: secondWrite,
          text: prose`Only one entry fits in memory, so writing *{key}* evicts the first entry, but
            does not delete it from the disk.`,
          label: 'One entry is evicted to disk',
        },
        {
          when: { kind: 'end', type: 'get', why: 'ok', after: secondWrite },
          text: prose`{node} reads its entry, *{value}*, which the daemon loads from disk if it is
            not in memory.`,
          label: 'The entry is still readable',
        },
      ],
      otherwise: 'There were never two entries in this run.',
    },
    {
      id: 'transient',
      title: 'no disk, memory for one entry',
      kind: 'buggy',
      rule: prose`The server never fails, but it has no disk, and evicts entries because only one
        fits in its memory.`,
      ends: 'evicted and lost',
      expect: {
        'acknowledged-write-lost': breaks,
        'answered-in-the-end': holds,
        'store-is-linearizable': breaks,
        'sessions-are-kept': breaks,
      },
      story: [
        acknowledged,
        {
          when: secondWrite,
          text: prose`Only one entry fits in memory, so writing *{key}* evicts the first entry, and
            there is no disk to keep it.`,
          label: 'The first entry is evicted',
        },
        {
          when: { violated: 'acknowledged-write-lost' },
          text: '{call.peer}’s read of *{key}* finds no entry, although the power never failed.',
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Acknowledged entry is gone',
          looksBeyond: true,
        },
      ],
    },
  ],
};
