/**
 * Lesson: two modules in one process each cache their own root. A historical bug, fixed in 2018.
 */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  IS_ANSWERED,
  LEARNS_THE_LAST,
  OLDER_AFTER_NEWER,
} from '../../../sim-core/protocols/kvs/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { contractHolds } from '../instance.ts';

const written: Beat = {
  when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
  text: 'A has changed the limit to 20 and gets an ack from `kvs`, which has the new root.',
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
  title: 'Write, then watch (historical)',
  alsoCalled: ['Two caches', 'read your writes', 'stale cache', 'cache coherence'],
  theme: 'notification',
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
      title: 'separate roots',
      ends: 'goes back in time',
      expect: { ...allHold, 'older-after-newer': sometimes(47), 'read-your-writes': sometimes(47) },
      story: [
        written,
        {
          when: { kind: 'fact', type: 'observed', data: { watcher: 'A.2', version: 0 } },
          text: 'A’s watch goes to `kvs-watch`, whose own copy of the root is still version 0.',
          label: 'Watch cache is at version 0',
        },
        {
          when: { violated: 'older-after-newer' },
          text: prose`A starts watching and gets 10. \`kvs-watch\` has not received the new root
            yet, so it read the old one.`,
          label: 'A reads 10 after writing 20',
        },
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'A',
            data: { value: '20' },
            after: { kind: 'fact', type: 'believes', node: 'A', data: { value: '10' } },
          },
          text: 'Then `kvs-watch` receives the new root, and A gets 20.',
          label: 'The watch cache catches up',
        },
      ],
      otherwise: '`kvs-watch` already had the new root when A started watching, so A got 20.',
    },
    {
      id: 'lookup-plus',
      title: 'one root',
      ends: 'reads its own write',
      expect: allHold,
      story: [
        written,
        {
          when: { kind: 'fact', type: 'observed', data: { watcher: 'A.2' } },
          text: prose`The watch starts from the state of \`kvs\`: the value 20 and its version. The
            event that reaches \`kvs-watch\` later contains nothing new for A.`,
          label: 'A reads its own 20',
        },
      ],
    },
  ],
};
