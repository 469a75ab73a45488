/**
 * Lesson: two modules in one process each cache their own root. A historical bug, fixed in 2018.
 */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  IS_ANSWERED,
  LEARNS_THE_LAST,
  OLDER_AFTER_NEWER,
} from '../../protocol/claims/words/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';

const written: Beat = {
  when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
  text: 'A has changed the limit to 20 and gets an ack from `kvs`, which is now at version 1.',
  label: 'A’s write of 20 is acked',
};

const allHold = {
  ...contractHolds,
  'older-after-newer': holds,
  'learns-the-last': holds,
  'is-answered': holds,
};

export const lesson: Lesson = {
  id: 'kvs/two-caches',
  title: 'Write, then watch',
  concept: 'Read-your-writes consistency',
  alsoCalled: [
    'Write, then watch (historical)',
    'Two caches',
    'read your writes',
    'stale cache',
    'cache coherence',
    'Write, then watch (museum)',
  ],
  theme: 'notification',
  level: 'advanced',
  setting: prose`rank0 is a key-value store with two modules, whose versions its lane shows:
    \`kvs\` commits and acks writes, and \`kvs-watch\` serves watches and hears of each commit
    after a random delay. A and B are clients, and a watch returns a value at once and then
    reports every change.`,
  explanation: prose`Two modules that each cache the latest version are two replicas, even inside
    one server. A client that writes through one and reads through the other can get a value older
    than its own acknowledged write.`,
  reading: {
    title: 'Jepsen, Read Your Writes',
    url: 'https://jepsen.io/consistency/models/read-your-writes',
  },
  fix: {
    variant: 'lookup-plus',
    text: prose`A new watch now takes its first value and version from \`kvs\`, the module that
      acked the write. \`kvs-watch\` ignores announcements that are not newer than that version,
      so its lag is harmless.`,
  },
  question:
    'You write 20 to a key and get an ack. Which value do you read next, on the same machine?',
  source: { document: 'flux-core', where: 'issue 1838 and pull request 1863 (2018)' },
  text: [
    prose`A client changes \`queue.limit\` and starts watching it once the write is acknowledged.
      Everything happens at one broker, but two modules are involved: \`kvs\` handles commits and
      lookups, and \`kvs-watch\` handles watches. Each learns of new roots independently, from
      events.`,
    prose`The modules therefore behave like two eventually consistent replicas. A client that
      switches from one to the other can read an older version, although nothing crossed a
      network.`,
    prose`The fix is a single source of truth. \`kvs-watch\` starts from the current root of
      \`kvs\`, and \`kvs.lookup-plus\` reports which version that is. Older events that arrive later
      are ignored.`,
  ],
  footnote: prose`This is a historical bug, fixed in 2018. The issue argues that the bug could
    occur, but nobody reported a case. Here \`kvs-watch\` receives a new root a few milliseconds
    after \`kvs\`. The real lag is not documented.`,
  advice: prose`Keep one copy, and ask the module that has it. If there must be two copies, each
    response has to state its version.`,
  challenge: prose`Make A wait before it watches. How long must it wait to avoid the race? Would you
    rely on that?`,
  goal: {
    variant: 'separate',
    by: { pause: [11, 100] },
    keeps: ['older-after-newer'],
    why: prose`A waited long enough this time. But no document bounds how far the other cache can
      lag.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'behind',
      title: 'kvs-watch lags by up to',
      unit: 'ms',
      least: 0,
      most: 100,
      usual: 10,
    },
    { name: 'pause', title: 'A watches within', unit: 'ms', least: 0, most: 100, usual: 10 },
  ],
  picture: {
    lanes: { rank0: 'store' },
    holds: [
      { name: 'kvs', part: 'kvs', path: ['namespaces', 'primary', 'rootseq'] },
      {
        name: 'kvs-watch',
        part: 'kvs-watch',
        path: ['namespaces', 'primary', 'commit', 'rootseq'],
      },
    ],
  },
  claims: [OLDER_AFTER_NEWER, LEARNS_THE_LAST, IS_ANSWERED, ...CONTRACT],
  variants: [
    {
      id: 'separate',
      title: 'two separate caches',
      kind: 'buggy',
      rule: prose`A new watch takes its first value from the latest version that \`kvs-watch\` has
        heard of.`,
      ends: 'goes back in time',
      expect: { ...allHold, 'older-after-newer': sometimes(47), 'read-your-writes': sometimes(47) },
      story: [
        written,
        {
          when: { kind: 'fact', type: 'observed', data: { watcher: 'A.2', version: 0 } },
          text: 'A’s watch goes to `kvs-watch`, which is still at version 0.',
          label: 'Watch cache is at version 0',
        },
        {
          when: { violated: 'older-after-newer' },
          text: prose`A gets 10 from version 0, because \`kvs-watch\` had not heard of version 1
            when A’s watch arrived.`,
          label: 'A reads 10 after writing 20',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'A',
            data: { value: '20' },
            after: { kind: 'fact', type: 'believes', node: 'A', data: { value: '10' } },
          },
          text: 'Then `kvs-watch` hears of version 1, and A gets 20.',
          label: 'The watch cache catches up',
        },
        {
          when: {
            kind: 'fact',
            type: 'observed',
            data: { watcher: 'A.2', response: 1, version: 1 },
          },
          text: prose`\`kvs-watch\` already has version 1 when A’s watch arrives, so the watch
            starts with 20.`,
          label: 'Watch cache is up to date',
          looksBeyond: true,
        },
      ],
      otherwise: '`kvs-watch` already had version 1 when A started watching, so A got 20.',
    },
    {
      id: 'lookup-plus',
      title: 'single source of truth',
      kind: 'fixed',
      rule: 'A new watch takes its first value from the latest version in `kvs`.',
      ends: 'reads its own write',
      expect: allHold,
      story: [
        written,
        {
          when: { kind: 'fact', type: 'observed', data: { watcher: 'A.2' } },
          text: prose`A’s watch starts from the value 20 and its version in \`kvs\`, whether or not
            \`kvs-watch\` has heard of the commit yet.`,
          label: 'A reads its own 20',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'timerFired',
            type: 'behind',
            after: { kind: 'fact', type: 'observed', data: { watcher: 'A.2' } },
          },
          text: prose`Only now does \`kvs-watch\` hear of the commit, but A’s watch did not depend
            on that.`,
          label: 'kvs-watch hears only now',
        },
      ],
    },
  ],
};
