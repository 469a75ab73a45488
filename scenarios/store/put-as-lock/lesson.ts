/** An entry that is used as a lock: what a death, an expiry and a lost answer make of it. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  LOCK_NEVER_FREE,
  REFUSED_BY_OWN_PUT,
  REMOVED_ANOTHERS_LOCK,
  TWO_HOLDERS,
} from '../../../sim-core/protocols/store/lock-claim-words.ts';
import { EVERYBODY_HEARS } from '../../../sim-core/protocols/store/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { ofEach } from '../two-clients.ts';

const alone = {
  'two-holders': holds,
  'removed-anothers-lock': holds,
  'everybody-is-answered': holds,
};

const expires: Pattern = { kind: 'timerFired', node: 'server', type: 'expiry' };
/** The lock is given back for the first time: its `put` made version 1, its removal makes 2. */
const removed: Pattern = {
  kind: 'fact',
  node: 'server',
  type: 'committed',
  data: { version: 2 },
};
const answerLost: Pattern = { kind: 'lose', type: 'reply' };

function hasIt(client: string): Pattern {
  return { kind: 'fact', node: client, type: 'holds' };
}

function dies(client: string): Pattern {
  return { kind: 'crash', node: client, after: hasIt(client) };
}

const taken = ofEach((client, other) => ({
  when: hasIt(client),
  unless: hasIt(other),
  text: `${client}’s \`put\` succeeds. There was no such entry: ${client} has the lock.`,
}));

const expired: readonly Beat[] = [
  ...taken,
  {
    when: expires,
    text: prose`The entry expires, and the store removes it. It cannot know whether the owner is
      dead or only slow.`,
  },
  ...ofEach((owner, other) => ({
    when: { ...hasIt(other), after: { ...expires, after: dies(owner) } },
    text: `${owner} is dead, and ${other} gets the lock. That is what the expiry is for.`,
  })),
  {
    when: { violated: 'two-holders' },
    text: prose`The first owner is still at work. Two clients have the lock now. Each was told ok,
      and neither knows of the other.`,
  },
];

const IN_TIME = prose`No two clients had the lock at once this time: when the second one got it, the
  first was done, or dead.`;

export const lesson: Lesson = {
  id: 'store/put-as-lock',
  title: 'An entry as a lock',
  alsoCalled: ['distributed lock', 'fencing token'],
  theme: 'waiting',
  question: 'A client takes the lock with a put. Who frees it if that client does not?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L123' },
  text: [
    prose`\`put\` fails if the entry is there, and so an entry can be a lock: a client whose
      \`put\` succeeds has it, and removes the entry when its work is done. That works as long as
      no client dies and no answer is lost.`,
    prose`If the owner dies, the lock is never removed. An entry that expires cures that, but now
      a *slow* owner loses the lock as well, and is not told. It goes on working while the next
      owner works, too, and then removes the next owner’s lock. With \`remove_if\` it does not.
      But two clients have already held the lock at once.`,
    prose`Answers may also be lost. A client that puts again is refused because of its own lock;
      one that removes again may remove a lock that another client has taken since. A new token
      for each turn cures both: the client can read whose lock it is, and \`remove_if\` removes
      only its own.`,
  ],
  footnote: prose`The manual is from 2012. \`remove_if\` came with version 1.0, entries that
    expire with 1.1. Here an entry that was to expire stays if the server is restarted. The store
    has no cure for a slow owner. The resource that the lock protects would have to refuse clients
    whose token is older than one that it has already seen.`,
  advice: prose`wrpme provides way to synchronize clients. For example, put fails if the entry already
    exists and update always succeed.`,
  challenge: prose`Let the lock last for 500 ms. Now there are never two owners. Which client has
    to wait for that, and when?`,
  goal: {
    variant: 'expiry-and-remove',
    by: { expiry: [500, 500] },
    keeps: ['two-holders'],
    why: prose`There are never two owners. But if an owner dies, the next client waits until the
      500 ms are over.`,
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
      title: 'A lock that expires lasts',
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
    EVERYBODY_HEARS,
  ],
  variants: [
    {
      id: 'owner-dies',
      title: 'its owner dies',
      ends: 'taken for ever',
      expect: { ...alone, 'lock-never-free': sometimes(32) },
      story: [
        ...taken,
        ...ofEach((owner) => ({
          when: dies(owner),
          unless: removed,
          text: prose`${owner} dies. The entry stays: for the store it is an entry like any
            other.`,
        })),
        ...ofEach((owner, other) => ({
          when: { kind: 'step', node: other, enters: 'gaveUp', after: dies(owner) },
          unless: removed,
          text: prose`${other} has asked again and again, and gives up. No client is left that
            would remove the entry.`,
        })),
      ],
      otherwise: 'No client had to wait for the lock of a dead one this time.',
    },
    {
      id: 'put-and-remove',
      title: 'no client dies',
      ends: 'one after the other',
      expect: { ...alone, 'lock-never-free': holds },
      story: [
        ...taken,
        {
          when: { kind: 'end', type: 'put', why: 'fail' },
          text: '`alias_already_exists`: the other client had the lock. This one will ask again.',
        },
        {
          when: removed,
          text: 'Its owner is done, and the lock is given back.',
        },
        ...ofEach((client, other) => ({
          when: { ...hasIt(client), after: hasIt(other) },
          text: `Now ${client} has it.`,
        })),
      ],
    },
    {
      id: 'expiry-and-remove',
      title: 'it expires',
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
          text: prose`The first owner is done, and removes the lock. But now it is the other’s,
            and a third client could take it.`,
        },
      ],
      otherwise: IN_TIME,
    },
    {
      id: 'expiry-and-remove-if',
      title: 'it expires, and remove_if',
      ends: 'two owners, still',
      expect: { ...alone, 'two-holders': sometimes(30), 'lock-never-free': holds },
      story: [
        ...expired,
        ...ofEach((owner) => ({
          when: { kind: 'end', node: owner, type: 'remove_if', why: 'fail', after: expires },
          text: prose`${owner} is done. \`remove_if\` does not find its token, and removes nothing.
            Only now, after its work, does ${owner} learn that it had lost the lock.`,
        })),
      ],
      otherwise: IN_TIME,
    },
    {
      id: 'put-again',
      title: 'an answer is lost',
      ends: 'refused by itself',
      expect: {
        'refused-by-own-put': sometimes(31),
        'lock-never-free': sometimes(31),
        'removed-anothers-lock': sometimes(12),
        'two-holders': sometimes(7),
        'everybody-is-answered': holds,
      },
      story: [
        {
          when: answerLost,
          text: 'An answer is lost. The client cannot know whether its call was carried out.',
        },
        {
          when: { violated: 'refused-by-own-put' },
          text: prose`A client that had no answer puts again, and is refused because of its own
            lock. It does not know that it has one.`,
        },
        {
          when: { violated: 'removed-anothers-lock' },
          text: prose`A client that had no answer removes again. The first call had been carried
            out, and now the lock is another’s.`,
        },
        { when: { violated: 'two-holders' }, text: 'So the next `put` succeeds: two owners.' },
      ],
      otherwise: 'No lost answer did any harm this time.',
    },
    {
      id: 'look-and-remove-if',
      title: 'a token for each turn',
      ends: 'one after the other',
      expect: { ...alone, 'refused-by-own-put': holds },
      story: [
        {
          when: answerLost,
          text: 'An answer is lost. The client cannot know whether its call was carried out.',
        },
        ...[1, 2].flatMap((turn) =>
          ofEach((client) => ({
            when: { kind: 'end', node: client, type: 'get', data: { value: `${client}${turn}` } },
            text: prose`${client} reads the entry, and finds its own token for this turn: it has
              the lock, and now it knows.`,
          })),
        ),
        ...ofEach((client) => ({
          when: {
            kind: 'end',
            node: client,
            type: 'remove_if',
            why: 'fail',
            after: { ...answerLost, node: client },
          },
          text: prose`${client} had already given the lock back. Its second \`remove_if\` does not
            remove another client’s lock.`,
        })),
      ],
    },
  ],
};
