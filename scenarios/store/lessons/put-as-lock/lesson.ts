/** An entry used as a lock, under crashes, expiry and lost replies. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  LOCK_NEVER_FREE,
  REFUSED_BY_OWN_PUT,
  REMOVED_ANOTHERS_LOCK,
  TWO_HOLDERS,
} from '../../protocol/claims/words/lock-claim-words.ts';
import { EVERYBODY_IS_ANSWERED } from '../../protocol/claims/words/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { forEachClient } from '../two-clients.ts';

const exclusive = {
  'two-holders': holds,
  'removed-anothers-lock': holds,
  'everybody-is-answered': holds,
};

const expires: Pattern = { kind: 'timerFired', node: 'server', type: 'expiry' };
/** The first release of the lock. The `put` created version 1, and the removal creates 2. */
const removed: Pattern = {
  kind: 'fact',
  node: 'server',
  type: 'committed',
  data: { version: 2 },
};
const replyLost: Pattern = { kind: 'lose', type: 'reply' };

function holdsLock(client: string): Pattern {
  return { kind: 'fact', node: client, type: 'holds' };
}

function crashesWithLock(client: string): Pattern {
  return { kind: 'crash', node: client, after: holdsLock(client) };
}

const taken = forEachClient((client, other) => ({
  when: holdsLock(client),
  unless: holdsLock(other),
  text: prose`${client}’s \`put\` succeeds because the entry did not exist, so ${client} holds the
    lock.`,
  label: `${client} takes the lock`,
}));

const handedOver: readonly Beat[] = [
  {
    when: removed,
    text: 'The owner, {call.peer}, finishes and releases the lock.',
    earlier: { call: { kind: 'deliver', node: 'server' } },
    label: 'The owner releases the lock',
  },
  ...forEachClient((client, other) => ({
    when: { ...holdsLock(client), after: holdsLock(other) },
    text: `Now ${client} holds the lock.`,
    label: `${client} takes the lock next`,
  })),
];

const expired: readonly Beat[] = [
  ...taken,
  {
    when: expires,
    text: prose`The entry expires and the store removes it, without knowing whether the owner has
      crashed or is just slow.`,
    label: 'The lock expires',
  },
  ...forEachClient((owner, other) => ({
    when: { ...holdsLock(other), after: { ...expires, after: crashesWithLock(owner) } },
    text: `${owner} has crashed, and ${other} gets the lock, which is the purpose of the expiry.`,
    label: `${other} takes over after the crash`,
    looksBeyond: true,
  })),
  {
    when: { violated: 'two-holders' },
    text: prose`{node} gets the lock while the first owner is still working, so A and B both hold
      it, and neither knows.`,
    label: 'Both clients hold the lock',
    looksBeyond: true,
  },
];

const NO_OVERLAP = prose`No two clients held the lock at once in this run. The first had finished or
  crashed by the time the second got it.`;

export const lesson: Lesson = {
  id: 'store/put-as-lock',
  title: 'An entry as a lock',
  concept: 'Distributed lock',
  alsoCalled: ['distributed lock', 'fencing token'],
  theme: 'waiting',
  level: 'intermediate',
  setting: prose`The server is a key-value store in which clients A and B use one entry as a lock.
    A client acquires it with \`put\`, which fails while the entry exists, and releases it by
    removing the entry.`,
  explanation: prose`A lock in a store outlives its owner, because the store cannot tell a crashed
    client from a slow one. Without an expiry, a crash blocks every other client forever. With
    one, a slow owner loses the lock without knowing it.`,
  reading: {
    title: 'Redis, Distributed Locks with Redis',
    url: 'https://github.com/redis/redis-doc/blob/0bc34278efa31a5941125fa1489a1a80b2b0a7a7/docs/manual/patterns/distributed-locks.md',
  },
  fix: {
    text: prose`No variant is a complete fix. An expiry frees a crashed owner’s lock, but lets a
      slow owner overlap with the next. Real systems combine a lease with fencing tokens, so that
      the protected resource rejects the old owner.`,
  },
  question:
    'A client acquires a lock by creating an entry. Who releases the lock if that client never does?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L123' },
  text: [
    prose`\`put\` fails if the entry exists, so an entry can serve as a lock. The client whose
      \`put\` succeeds holds the lock, and removes the entry after finishing its work. This scheme
      works as long as no client crashes and no reply is lost.`,
    prose`If the owner crashes, the lock is never released. An expiring entry fixes that, but now a
      *slow* owner also loses the lock, without being notified. The slow owner keeps working
      alongside the next owner, and then removes the next owner’s lock. \`remove_if\` prevents the
      wrong removal, but two clients have still held the lock at once.`,
    prose`Replies can also be lost. A retried \`put\` is rejected because of the client’s own lock.
      A retried \`remove\` may release a lock that another client has taken since. A new token for
      each acquisition fixes both problems: the client can read who holds the lock, and its
      \`remove_if\` removes the lock only if the token matches.`,
  ],
  footnote: prose`The manual is from 2012. \`remove_if\` was added in version 1.0, and expiry in
    1.1. In this model an entry no longer expires after a server restart. The store cannot protect
    against a slow owner. The protected resource would have to check fencing tokens, and reject any
    token older than one it has already seen.`,
  advice: prose`wrpme provides way to synchronize clients. For example, put fails if the entry
    already exists and update always succeed.`,
  challenge: prose`In the variant *lease*, set the lock’s expiry to 500 ms. Now there are never two
    owners. Which client has to wait as a result, and when?`,
  goal: {
    variant: 'expiry-and-remove',
    by: { expiry: [500, 500] },
    keeps: ['two-holders'],
    why: prose`There are never two owners. But if an owner crashes, the next client waits until the
      500 ms have passed.`,
  },
  seed: 39,
  parameters: [
    {
      name: 'work',
      title: 'The owner works for up to',
      unit: 'ms',
      least: 0,
      most: 150,
      usual: 120,
    },
    {
      name: 'expiry',
      title: 'The lock expires after',
      unit: 'ms',
      least: 10,
      most: 500,
      usual: 50,
    },
  ],
  picture: { holds: [{ name: 'lock', part: 'store', path: ['entries', 'lock', 'content'] }] },
  claims: [
    REFUSED_BY_OWN_PUT,
    LOCK_NEVER_FREE,
    TWO_HOLDERS,
    REMOVED_ANOTHERS_LOCK,
    EVERYBODY_IS_ANSWERED,
  ],
  variants: [
    {
      id: 'owner-dies',
      title: 'no expiry, the owner may crash',
      kind: 'buggy',
      rule: prose`The entry never expires, and the owner may crash for good while it holds the
        lock.`,
      ends: 'locked forever',
      expect: { ...exclusive, 'lock-never-free': sometimes(32) },
      story: [
        ...taken,
        ...forEachClient((owner) => ({
          when: crashesWithLock(owner),
          unless: removed,
          text: prose`${owner} crashes, and its lock remains because the store treats it like any
            other entry.`,
          soFar: `${owner} crashes, but its lock remains in the store like any other entry.`,
          label: `${owner} crashes, never unlocks`,
          looksBeyond: true,
        })),
        ...forEachClient((owner, other) => ({
          when: { kind: 'step', node: other, enters: 'gaveUp', after: crashesWithLock(owner) },
          unless: removed,
          text: prose`${other} gives up after many attempts, because no client is left to remove the
            entry.`,
          label: `${other} gives up: still locked`,
          looksBeyond: true,
        })),
        ...handedOver,
      ],
      otherwise: 'In this run no client had to wait for a crashed client’s lock.',
    },
    {
      id: 'put-and-remove',
      title: 'no expiry, no failures',
      kind: 'correct',
      rule: 'The entry never expires, no client crashes, and no call times out.',
      ends: 'one after the other',
      expect: { ...exclusive, 'lock-never-free': holds },
      story: [
        ...taken,
        {
          when: { kind: 'end', type: 'put', why: 'fail' },
          text: prose`{node}’s \`put\` has failed with \`alias_already_exists\` because {owner.node}
            held the lock, so {node} has to retry.`,
          earlier: { owner: { kind: 'end', type: 'put', why: 'ok' } },
          label: 'Rejected: the lock is taken',
        },
        ...handedOver,
      ],
    },
    {
      id: 'expiry-and-remove',
      title: 'lease',
      kind: 'tempting',
      rule: prose`The entry expires after a fixed time without notice, and the owner may crash for
        good while it holds the lock.`,
      ends: 'two owners',
      expect: {
        'two-holders': sometimes(30),
        'removed-anothers-lock': sometimes(25),
        'lock-never-free': holds,
        'everybody-is-answered': holds,
      },
      story: [
        ...expired,
        {
          when: { violated: 'removed-anothers-lock' },
          text: prose`{call.peer} finishes and removes the lock, which is no longer its own, so a
            third client could take it.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Removes the other’s lock',
          looksBeyond: true,
        },
      ],
      otherwise: NO_OVERLAP,
    },
    {
      id: 'expiry-and-remove-if',
      title: 'lease, conditional release',
      kind: 'tempting',
      rule: prose`The entry expires after a fixed time without notice, the owner may crash, and a
        client removes the entry only if it holds that client’s token.`,
      ends: 'still two owners',
      expect: { ...exclusive, 'two-holders': sometimes(30), 'lock-never-free': holds },
      story: [
        ...expired,
        ...forEachClient((owner) => ({
          when: { kind: 'end', node: owner, type: 'remove_if', why: 'fail', after: expires },
          text: prose`\`remove_if\` does not find ${owner}’s token and removes nothing, so
            ${owner} learns that it lost the lock only after doing its work.`,
          label: `${owner} learns it lost the lock`,
        })),
      ],
      otherwise: NO_OVERLAP,
    },
    {
      id: 'put-again',
      title: 'lost replies, blind retry',
      kind: 'buggy',
      rule: prose`No client crashes, but replies can be lost, and a client then repeats its
        \`put\` or \`remove\`.`,
      ends: 'rejected by its own put',
      expect: {
        'refused-by-own-put': sometimes(31),
        'lock-never-free': sometimes(31),
        'removed-anothers-lock': sometimes(17),
        'two-holders': sometimes(7),
        'everybody-is-answered': holds,
      },
      story: [
        {
          when: replyLost,
          text: 'The reply to {node} is lost, so {node} cannot know whether its call was executed.',
          label: 'The reply to {node} is lost',
          looksBeyond: true,
        },
        {
          when: { violated: 'refused-by-own-put' },
          text: prose`{node} got no reply and retries its \`put\`, which fails because of a lock
            that {node} does not know is its own.`,
          label: 'Rejected by its own lock',
        },
        {
          when: { violated: 'removed-anothers-lock' },
          text: prose`{call.peer} got no reply and retries its \`remove\`, but the first one had
            succeeded, so the retry removes the next owner’s lock.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Retry frees the other’s lock',
          looksBeyond: true,
        },
        {
          when: { violated: 'two-holders' },
          text: '{node}’s `put` therefore succeeds, and the lock has two owners.',
          label: 'Both clients hold the lock',
          looksBeyond: true,
        },
      ],
      otherwise: 'No lost reply did any harm in this run.',
    },
    {
      id: 'look-and-remove-if',
      title: 'lost replies, unique token',
      kind: 'correct',
      rule: prose`No client crashes, but replies can be lost, so each acquisition writes a unique
        token that the client can read back and must match to release.`,
      ends: 'one after the other',
      expect: { ...exclusive, 'refused-by-own-put': holds },
      story: [
        {
          when: replyLost,
          text: 'The reply to {node} is lost, so {node} cannot know whether its call was executed.',
          label: 'The reply to {node} is lost',
          looksBeyond: true,
        },
        ...[1, 2].flatMap((turn) =>
          forEachClient((client) => ({
            when: { kind: 'end', node: client, type: 'get', data: { value: `${client}${turn}` } },
            text: prose`${client} reads the entry and finds its current token, so it knows that it
              holds the lock.`,
            label: `${client} finds its own token`,
            isContext: true as const,
          })),
        ),
        ...forEachClient((client) => ({
          when: {
            kind: 'end',
            node: client,
            type: 'remove_if',
            why: 'fail',
            after: { ...replyLost, node: client },
          },
          text: prose`${client} had already released the lock, so its repeated \`remove_if\` removes
            nothing, even if the lock has a new owner.`,
          label: `${client}’s retry removes nothing`,
          looksBeyond: true,
        })),
      ],
      otherwise: 'No reply was lost in this run.',
    },
  ],
};
