/** Two modules of one process, each with a root of its own. From the museum: mended in 2018. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  IS_ANSWERED,
  LEARNS_THE_LAST,
  OLDER_AFTER_NEWER,
} from '../../../sim-core/protocols/kvs/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const written: Beat = {
  when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
  text: 'A has changed the limit to 20, and is told so by `kvs`, which has the new root.',
};

const fine = {
  ...kept,
  'older-after-newer': holds,
  'learns-the-last': holds,
  'is-answered': holds,
};

export const lesson: Lesson = {
  id: 'kvs/two-caches',
  title: 'Write, then watch (museum)',
  alsoCalled: ['Two caches', 'read your writes', 'stale cache', 'cache coherence'],
  theme: 'notification',
  question: 'You write 20, and are told ok. What do you read next, on the same machine?',
  source: { document: 'flux-core', where: 'issue 1838 and pull request 1863 (2018)' },
  text: [
    prose`A client changes \`queue.limit\`, and when that is acknowledged it begins to watch it.
      Everything happens at one broker. But two modules serve it: \`kvs\` takes commits and
      lookups, and \`kvs-watch\` takes watches. Each learns of new roots by itself, from events.`,
    prose`So they are like two machines: copies that agree in the end. A client that goes from one to the other can read an older version, though nothing was sent over a network.`,
    prose`The cure is one source of truth. \`kvs-watch\` begins with whatever \`kvs\` has now, and
      \`kvs.lookup-plus\` says which version that is. Older news that arrives later is ignored.`,
  ],
  footnote: prose`From the museum: mended in 2018. The issue argues that this could happen, and
    nobody reported that it did. Here \`kvs-watch\` hears of a new root some milliseconds after
    \`kvs\`; how far apart the two really were is not documented.`,
  advice: prose`Keep one copy, and ask the module that has it. Where there must be two, each answer has to
    say which version it is from.`,
  challenge: prose`Let A wait before it watches. How long must it wait, so that the race is gone?
    And would you build on that?`,
  goal: {
    variant: 'separate',
    by: { pause: [11, 100] },
    keeps: ['older-after-newer'],
    why: prose`A waited for long enough this time. But no document says how far behind the
      other cache can be.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'behind',
      title: 'kvs-watch is behind by up to',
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
      title: 'each its own root',
      ends: 'back in time',
      expect: { ...fine, 'older-after-newer': sometimes(47), 'read-your-writes': sometimes(47) },
      story: [
        written,
        {
          when: { violated: 'older-after-newer' },
          text: prose`A begins to watch, and is told 10. \`kvs-watch\` has not heard of the new root
            yet, and has looked at the old one.`,
        },
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'A',
            data: { value: '20' },
            after: { kind: 'fact', type: 'believes', node: 'A', data: { value: '10' } },
          },
          text: 'Then `kvs-watch` hears of it, too, and A is told 20.',
        },
      ],
      otherwise: 'When A began to watch, `kvs-watch` had heard of the new root, so A was told 20.',
    },
    {
      id: 'lookup-plus',
      title: 'one root',
      ends: 'its own write first',
      expect: fine,
      story: [
        written,
        {
          when: { kind: 'fact', type: 'observed', data: { watcher: 'A.2' } },
          text: prose`The watch begins with what \`kvs\` has: 20, and its version. When the event
            reaches \`kvs-watch\`, it has nothing new for A.`,
        },
      ],
    },
  ],
};
