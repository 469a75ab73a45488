/** One seat is left, and two want it. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  CONFLICT_REFUSED,
  STORE_IS_LINEARIZABLE,
} from '../../../sim-core/protocols/store/claim-words.ts';
import { EVERYBODY_HEARS } from '../../../sim-core/protocols/store/reply-claim-words.ts';
import {
  BOOKED_TWICE,
  REFUSED_BY_OWN_BOOKING,
} from '../../../sim-core/protocols/store/taking-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';
import { ofEach } from '../two-clients.ts';

const always = { 'everybody-is-answered': holds, 'store-is-linearizable': holds };

/** @param free what a client is told that looks at a free seat */
function looks(free: Pick<Pattern, 'why' | 'data'>): readonly Beat[] {
  return [
    ...ofEach((client) => ({
      when: { kind: 'end', node: client, type: 'get', ...free },
      text: `${client} looks, and sees that the seat is free. It thinks about it.`,
    })),
    ...ofEach((client, other) => ({
      when: { kind: 'end', node: client, type: 'get', data: { value: other } },
      text: `${client} looks, and sees that ${other} has the seat.`,
    })),
  ];
}

const seesFree = looks({ data: { value: 'free' } });
const seesNoEntry = looks({ why: 'fail' });

function hasSeat(client: string): Pattern {
  return { kind: 'fact', node: client, type: 'holds' };
}

const booked = ofEach((client, other) => ({
  when: hasSeat(client),
  unless: hasSeat(other),
  text: `${client} books, and is told ok.`,
}));

const ONE_SAW =
  'One client had booked before the other looked, and the other saw that the seat was taken.';

export const lesson: Lesson = {
  id: 'store/last-seat',
  title: 'The last seat',
  alsoCalled: ['check-then-act', 'TOCTOU', 'time of check to time of use', 'double booking'],
  theme: 'conflicts',
  question: 'One seat is left, and two clients are looking at it. Who gets it?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L121' },
  text: [
    prose`Seat 14c is the last one. A and B look, see that it is *free*, think about it, and book.
      It was free when they looked. Both are told ok, and both turn up at the gate.`,
    prose`The seat may be taken while a client thinks, so the booking itself has to check. If only
      booked seats have entries, \`put\` fails for the second client. If free seats have entries,
      too, \`compare_and_swap\` fails, because the seat is no longer *free*.`,
    prose`A refusal can be wrong, too. If the answer to a booking is lost and the client books
      again, it is refused because of its own first booking. Then both clients may be told that
      the seat is taken, and it stays empty.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: prose`There is always an update delay, whatever system you’re using. The question is, what
    delay can your business case tolerate?`,
  challenge: prose`Let the clients think for 10 ms, as in a test, and then for a whole second, as
    people do. How often do both book?`,
  goal: {
    variant: 'look-think-update',
    by: { think: [1000, 1000] },
    shows: [{ violated: 'booked-twice' }],
    why: prose`Both have booked, as in nearly every run in which clients think for so long. With
      10 ms it is about one run in five.`,
  },
  seed: 2,
  parameters: [
    { name: 'think', title: 'Each thinks for up to', unit: 'ms', least: 0, most: 1000, usual: 100 },
  ],
  picture: { holds: [{ name: 'seat', part: 'store', path: ['entries', 'seat 14c', 'content'] }] },
  claims: [
    BOOKED_TWICE,
    REFUSED_BY_OWN_BOOKING,
    CONFLICT_REFUSED,
    EVERYBODY_HEARS,
    STORE_IS_LINEARIZABLE,
  ],
  variants: [
    {
      id: 'look-think-update',
      title: 'look, think, update',
      ends: 'booked twice',
      expect: { ...always, 'booked-twice': sometimes(45) },
      story: [
        ...seesFree,
        ...booked,
        ...ofEach((client, other) => ({
          when: { ...hasSeat(client), after: hasSeat(other) },
          text: prose`${client} books as well, relying on what it saw before. It is told ok, too:
            \`update\` always succeeds. The seat is booked twice, and ${other} is not told.`,
        })),
      ],
      otherwise: ONE_SAW,
    },
    {
      id: 'put-per-seat',
      title: 'an entry for each booked seat',
      ends: 'refused',
      expect: { ...always, 'booked-twice': holds, 'conflict-refused': sometimes(55) },
      story: [
        ...seesNoEntry,
        ...booked,
        ...ofEach((client) => ({
          when: { kind: 'end', node: client, type: 'put', why: 'fail' },
          text: `\`alias_already_exists\`: ${client} is too late, and is told so.`,
        })),
      ],
      otherwise: ONE_SAW,
    },
    {
      id: 'compare-and-swap',
      title: 'compare_and_swap',
      ends: 'refused',
      expect: { ...always, 'booked-twice': holds, 'conflict-refused': sometimes(54) },
      story: [
        ...seesFree,
        ...booked,
        ...ofEach((client) => ({
          when: { kind: 'end', node: client, type: 'compare_and_swap', why: 'fail' },
          text: prose`\`unmatched_content\`: ${client} is refused, because the seat is no longer
            free. The answer says whose it is.`,
        })),
      ],
      otherwise: ONE_SAW,
    },
    {
      id: 'put-answer-lost',
      title: 'an answer is lost',
      ends: 'refused by itself',
      expect: { ...always, 'booked-twice': holds, 'refused-by-own-booking': sometimes(20) },
      story: [
        ...seesNoEntry,
        ...ofEach((client) => ({
          when: {
            kind: 'lose',
            node: client,
            type: 'reply',
            after: { kind: 'fact', type: 'committed', data: { value: client } },
          },
          unless: hasSeat(client),
          text: `${client} has booked the seat, and the answer that says so is lost.`,
        })),
        {
          when: { violated: 'refused-by-own-booking' },
          text: prose`The client that had booked the seat books again, and is told that it is
            taken. If the other one was told so, too, the seat stays empty.`,
        },
      ],
      otherwise: 'The client that booked the seat was told so this time.',
    },
  ],
};
