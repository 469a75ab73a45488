/** Two lookups at once, and their answers cross. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  IS_ANSWERED,
  LEARNS_THE_LAST,
  OLDER_AFTER_NEWER,
} from '../../../sim-core/protocols/kvs/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept, VERSION_HELD } from '../instance.ts';

const opened: Beat = {
  when: { kind: 'fact', type: 'committed', data: { value: 'open' } },
  text: 'The door is opened, and an event tells the watchman that it has moved.',
};

const closed: Beat = {
  when: { kind: 'fact', type: 'committed', data: { value: 'closed' } },
  text: prose`The door is closed again. The whole KVS is now as it was at first, so it has the same
    hash as at first.`,
};

const fine = {
  ...kept,
  'older-after-newer': holds,
  'learns-the-last': holds,
  'is-answered': holds,
};

export const lesson: Lesson = {
  id: 'kvs/out-of-order-lookups',
  title: 'Two questions in a row',
  alsoCalled: ['Answers that cross', 'out-of-order responses', 'stale response', 'race condition'],
  theme: 'notification',
  question: 'You ask twice, and get two answers. Which of them is the newer one?',
  source: { document: 'flux-core', where: 'kvs-watch.c, ordering note' },
  text: [
    prose`A watchman looks up \`door\` whenever an event says that it has moved, and does not wait
      for one answer before asking again: RFC 9 wants asynchronous requests. The KVS answers each
      lookup from the version that was there when it came.`,
    prose`But it does not answer them in order. What a rank has, it answers at once; what it does
      not have, it must fetch from above. *open* is new, and has to be fetched. *closed* was there
      before. Objects are named by their hashes, so the rank finds the old one in its cache.`,
    prose`Every connection keeps its order, and every answer is right for its version. Still the watchman can end up believing that the door is open, when it has long been closed.`,
  ],
  advice: prose`Wait for the answer before the next lookup, or put the answers in order. A watch
    does it for you: \`kvs-watch\` keeps a list of its lookups in commit order, and responds from
    its head.`,
  challenge: prose`Let the door stand open for longer. When does the race become impossible? Which
    messages decide that?`,
  goal: {
    variant: 'by-arrival',
    by: { open: [100, 200] },
    keeps: ['older-after-newer'],
    why: prose`The answers did not cross. They cannot, where the door stays open for longer than
      a lookup and its answer take.`,
  },
  seed: 3,
  parameters: [
    { name: 'open', title: 'It stays open up to', unit: 'ms', least: 1, most: 200, usual: 40 },
  ],
  picture: {
    messages: [
      'door.moved',
      'kvs.commit',
      'kvs.lookup',
      'kvs.lookup response',
      'kvs.load',
      'kvs.load response',
    ],
    holds: [VERSION_HELD],
  },
  claims: [OLDER_AFTER_NEWER, LEARNS_THE_LAST, IS_ANSWERED, ...CONTRACT],
  variants: [
    {
      id: 'by-arrival',
      title: 'as they come',
      ends: 'open for ever',
      expect: { ...fine, 'older-after-newer': sometimes(16), 'learns-the-last': sometimes(16) },
      story: [
        opened,
        closed,
        {
          when: { kind: 'send', type: 'kvs.load' },
          text: 'The first lookup needs something that rank 1 does not have. It has to be fetched.',
        },
        {
          when: { kind: 'fact', type: 'believes', node: 'watchman', data: { value: 'closed' } },
          text: 'The second lookup is answered at once, from the cache: *closed*.',
        },
        {
          when: { violated: 'older-after-newer' },
          text: prose`Now the first lookup is answered, from its own version: *open*. This answer
            came last, so the watchman believes it.`,
        },
      ],
      otherwise: 'The answers did not cross this time.',
    },
    {
      id: 'wait',
      title: 'one at a time',
      ends: 'in order',
      expect: fine,
      story: [
        opened,
        closed,
        {
          when: { kind: 'begin', type: 'lookup', nth: 2 },
          text: prose`The watchman looks again only when the first answer is there. That may be
            later, but the answers are never in the wrong order.`,
        },
      ],
    },
    {
      id: 'by-number',
      title: 'by their numbers',
      ends: 'in order',
      expect: fine,
      story: [
        opened,
        closed,
        {
          when: { kind: 'fact', type: 'believes', node: 'watchman', data: { value: 'closed' } },
          text: prose`*closed* is the answer to the second lookup. The answer to the first one is
            older, so it is ignored when it comes.`,
        },
      ],
    },
  ],
};
