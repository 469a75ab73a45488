/** Lesson: the responses to two concurrent lookups arrive out of order. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  IS_ANSWERED,
  LEARNS_THE_LAST,
  OLDER_AFTER_NEWER,
} from '../../protocol/claims/words/order-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds, VERSION_HELD } from '../instance.ts';
import { showBelieved, showStored } from '../labels.ts';
import { believes } from '../patterns.ts';

const opened: Beat = {
  when: { kind: 'fact', type: 'committed', data: { value: 'open' } },
  text: 'The door is opened, and an event is sent to tell the watchman that the door has moved.',
  label: 'The door opens',
  looksBeyond: true,
};

const closed: Beat = {
  when: { kind: 'fact', type: 'committed', data: { value: 'closed' } },
  text: 'The door returns to *closed*, its initial value, which rank1 still has in its cache.',
  label: 'The door closes',
  looksBeyond: true,
};

const allHold = {
  ...contractHolds,
  'older-after-newer': holds,
  'learns-the-last': holds,
  'is-answered': holds,
};

export const lesson: Lesson = {
  id: 'kvs/out-of-order-lookups',
  title: 'Two lookups in a row',
  concept: 'Out-of-order responses',
  alsoCalled: [
    'Reordered replies',
    'out-of-order responses',
    'stale response',
    'race condition',
    'Two questions in a row',
  ],
  theme: 'notification',
  level: 'advanced',
  setting: prose`The keeper writes a door’s state at rank0, a store’s leader, and the watchman
    reads it at rank1, a replica. A read uses the version that rank1 has when it arrives, and
    returns at once for a cached value (*closed*) but only after a fetch for a new one (*open*).`,
  explanation: prose`Ordered links do not order the responses to concurrent requests. A slow
    request, such as a cache miss, is overtaken by a later and faster one, so the last response to
    arrive can hold the oldest value.`,
  reading: {
    title: 'React Router, Race Conditions',
    url: 'https://reactrouter.com/explanation/race-conditions',
  },
  fix: {
    variant: 'by-number',
    text: prose`The watchman now numbers its lookups, and ignores a response if it has already
      accepted a later one. Responses still arrive out of order, but an old value can no longer
      replace a newer one.`,
  },
  question: 'You look up a key twice and get two responses. Which response is newer?',
  source: { document: 'flux-core', where: 'kvs-watch.c, ordering note' },
  text: [
    prose`A watchman looks up the key \`door\` whenever an event says that the door has moved. The
      watchman does not wait for one response before sending the next lookup, because RFC 9
      recommends asynchronous requests. The KVS serves each lookup from the version that was current
      when the lookup arrived.`,
    prose`But the KVS does not respond in order. A rank (broker) responds immediately if it has the
      objects, and otherwise fetches them from its parent. The value *open* is new and has to be
      fetched. The value *closed* was stored before, and objects are named by their hashes, so the
      rank finds that value in its cache.`,
    prose`Every connection preserves order, and every response is correct for its version. The
      watchman can still end up believing that the door is open long after it was closed.`,
  ],
  advice: prose`Wait for the response before the next lookup, or put the responses in order. A watch
    does this for you: \`kvs-watch\` keeps its lookups in a list in commit order and responds to the
    oldest first.`,
  challenge: prose`Keep the door open for longer. When does the race become impossible? Which
    messages decide that?`,
  goal: {
    variant: 'by-arrival',
    by: { open: [100, 200] },
    keeps: ['older-after-newer'],
    why: prose`The responses arrived in order. They always do if the door stays open for longer than
      a lookup’s round trip.`,
  },
  seed: 3,
  parameters: [
    { name: 'open', title: 'Door open for up to', unit: 'ms', least: 1, most: 200, usual: 40 },
  ],
  picture: {
    lanes: { keeper: 'writer', watchman: 'reader' },
    holds: [
      showStored('door', 'door'),
      { ...VERSION_HELD, nodes: ['rank1'] },
      showBelieved('door', 'door', ['watchman']),
    ],
    labels: {
      messages: {
        'door.moved': ['door moved'],
        'kvs.load response': [
          'fetched door={object.data.door.data}',
          'door={object.data.door.data}',
        ],
      },
    },
  },
  claims: [OLDER_AFTER_NEWER, LEARNS_THE_LAST, IS_ANSWERED, ...CONTRACT],
  variants: [
    {
      id: 'by-arrival',
      title: 'last response wins',
      kind: 'buggy',
      rule: prose`The watchman does not wait for one response before it reads again, and believes
        the last to arrive.`,
      ends: 'open forever',
      expect: { ...allHold, 'older-after-newer': sometimes(16), 'learns-the-last': sometimes(16) },
      story: [
        opened,
        closed,
        {
          when: { kind: 'send', type: 'kvs.load' },
          text: 'The watchman’s lookup needs a new value, which {node} has to fetch.',
          label: 'Cache miss: this read waits',
        },
        {
          when: { kind: 'fact', type: 'believes', node: 'watchman', data: { value: 'closed' } },
          text: 'A lookup is served immediately from rank1’s cache: *closed*.',
          label: 'Cache hit: answered at once',
          looksBeyond: true,
        },
        {
          when: { violated: 'older-after-newer' },
          text: prose`Now the first lookup returns *open*, the value in its own version, and the
            watchman believes it because it arrived last.`,
          label: 'The older reply arrives last',
          looksBeyond: true,
        },
      ],
      otherwise: 'The responses arrived in order this time.',
    },
    {
      id: 'wait',
      title: 'one lookup at a time',
      kind: 'fixed',
      rule: 'The watchman sends its next read only after the response to the previous one.',
      ends: 'in order',
      expect: allHold,
      story: [
        opened,
        closed,
        {
          when: { kind: 'begin', type: 'lookup', nth: 2 },
          text: prose`The watchman sends the second lookup only after the first response, which may
            be slower but keeps the responses in order.`,
          label: 'Reads only after the reply',
        },
      ],
    },
    {
      id: 'by-number',
      title: 'request sequence numbers',
      kind: 'fixed',
      rule: prose`The watchman does not wait between reads, but numbers them and ignores a
        response that was overtaken.`,
      ends: 'in order',
      expect: allHold,
      story: [
        opened,
        closed,
        {
          when: { kind: 'fact', type: 'believes', node: 'watchman', data: { value: 'closed' } },
          text: prose`The watchman accepts *closed* and notes the number of that lookup, so that it
            can ignore any response with a lower number.`,
          label: 'The newest read wins',
        },
        {
          when: {
            kind: 'deliver',
            node: 'rank1',
            type: 'kvs.load response',
            after: believes('watchman', { value: 'closed' }),
          },
          text: prose`Only now can rank1 answer the first lookup, and the watchman ignores that
            *open* because of its lower number.`,
          label: 'The late reply is ignored',
          looksBeyond: true,
        },
      ],
    },
  ],
};
