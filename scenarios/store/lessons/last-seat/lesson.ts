/** Check-then-act. Two clients try to book the last seat. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  CONFLICT_REFUSED,
  STORE_IS_LINEARIZABLE,
} from '../../protocol/claims/words/claim-words.ts';
import { EVERYBODY_IS_ANSWERED } from '../../protocol/claims/words/reply-claim-words.ts';
import {
  BOOKED_TWICE,
  REFUSED_BY_OWN_BOOKING,
} from '../../protocol/claims/words/check-then-act-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';
import { forEachClient } from '../two-clients.ts';

const always = { 'everybody-is-answered': holds, 'store-is-linearizable': holds };

/** @param free the result of reading a free seat */
function readBeats(free: Pick<Pattern, 'why' | 'data'>): readonly Beat[] {
  return [
    ...forEachClient((client) => ({
      when: { kind: 'end', node: client, type: 'get', ...free },
      text: `${client} reads the seat, sees that it is free, and starts thinking.`,
      label: `${client} sees that the seat is free`,
    })),
    ...forEachClient((client, other) => ({
      when: { kind: 'end', node: client, type: 'get', data: { value: other } },
      text: `${client} reads the seat and sees that ${other} has it.`,
      label: `${client} sees that ${other} has the seat`,
    })),
  ];
}

const seesFree = readBeats({ data: { value: 'free' } });
const seesNoEntry = readBeats({ why: 'fail' });

function hasSeat(client: string): Pattern {
  return { kind: 'fact', node: client, type: 'holds' };
}

const booked = forEachClient((client, other) => ({
  when: hasSeat(client),
  unless: hasSeat(other),
  text: `${client} books the seat and gets ok.`,
  label: `${client} books the seat`,
}));

const ONE_SAW =
  'One client booked before the other read the seat, so the other saw that it was taken.';

export const lesson: Lesson = {
  id: 'store/last-seat',
  title: 'The last seat',
  concept: 'Check-then-act (TOCTOU)',
  alsoCalled: ['check-then-act', 'TOCTOU', 'time of check to time of use', 'double booking'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a key-value store that holds a flight’s bookings and executes one
    request at a time. Clients A and B each check a seat at a random time and, if it is free, book
    it a little later.`,
  explanation: prose`A check describes the past. Between the time of check and the time of use,
    another client can change what was checked. Unless the check and the action are one atomic
    step, both clients can pass the check and both act.`,
  reading: {
    title:
      'Christopher Hacking, Recognizing and Preventing Time-of-Check to Time-of-Use Vulnerabilities',
    url: 'https://github.com/iSECPartners/publications/blob/master/whitepapers/TOCTOU_whitepaper.pdf?raw=true',
  },
  fix: {
    variant: 'compare-and-swap',
    text: prose`The booking is now a compare-and-swap, so the server checks that the seat is
      *free* and books it in one atomic step. The second booking is rejected, whatever its client
      saw earlier.`,
  },
  question: 'One seat is left, and two clients both see that it is free. Who gets the seat?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Things to consider, L121' },
  text: [
    prose`Seat 14c is the last one. Clients A and B each see that it is *free*, think for a while,
      and book it. Both bookings succeed, and both passengers turn up at the gate.`,
    prose`The seat can be taken while a client is thinking, so the booking itself has to check that
      the seat is free. If a seat has no entry until it is booked, the second client’s \`put\`
      fails. If free seats also have entries, the second client’s \`compare_and_swap\` fails because
      the seat is no longer *free*.`,
    prose`A rejection can also mislead. If the reply to a booking is lost and the client retries,
      the retry is rejected because of the client’s own first booking. Both clients may then
      conclude that the seat is taken, and the seat stays empty.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: prose`There is always an update delay, whatever system you’re using. The question is, what
    delay can your business case tolerate?`,
  challenge: prose`Let the clients think for 10 ms, as in a test, and then for a whole second, as
    people do. How often do both book the seat?`,
  goal: {
    variant: 'look-think-update',
    by: { think: [1000, 1000] },
    shows: [{ violated: 'booked-twice' }],
    why: prose`Both clients booked the seat, as they do in nearly every run with this much thinking
      time. With 10 ms, both book it in about one run in five.`,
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
    EVERYBODY_IS_ANSWERED,
    STORE_IS_LINEARIZABLE,
  ],
  variants: [
    {
      id: 'look-think-update',
      title: 'check, then write',
      kind: 'buggy',
      rule: prose`A booking is an \`update\`, which overwrites the seat’s entry unconditionally,
        and no message is lost.`,
      ends: 'booked twice',
      expect: { ...always, 'booked-twice': sometimes(45) },
      story: [
        ...seesFree,
        ...booked,
        ...forEachClient((client, other) => ({
          when: { ...hasSeat(client), after: hasSeat(other) },
          text: prose`${client} also books, relying on its earlier read, and \`update\` always
            succeeds, so the seat is booked twice and ${other} is not notified.`,
          label: `${client} books the same seat`,
          looksBeyond: true,
        })),
      ],
      otherwise: ONE_SAW,
    },
    {
      id: 'put-per-seat',
      title: 'create if absent (put)',
      kind: 'fixed',
      rule: prose`A free seat has no entry, a booking is a \`put\`, which fails if the entry
        exists, and no message is lost.`,
      ends: 'rejected',
      expect: { ...always, 'booked-twice': holds, 'conflict-refused': sometimes(55) },
      story: [
        ...seesNoEntry,
        ...booked,
        ...forEachClient((client) => ({
          when: { kind: 'end', node: client, type: 'put', why: 'fail' },
          text: `${client} is too late, and its \`put\` fails with \`alias_already_exists\`.`,
          label: `${client}’s put is rejected`,
        })),
      ],
      otherwise: ONE_SAW,
    },
    {
      id: 'compare-and-swap',
      title: 'compare-and-swap',
      kind: 'fixed',
      rule: prose`A booking is a compare-and-swap, which fails unless the seat is still *free*,
        and no message is lost.`,
      ends: 'rejected',
      expect: { ...always, 'booked-twice': holds, 'conflict-refused': sometimes(54) },
      story: [
        ...seesFree,
        ...booked,
        ...forEachClient((client) => ({
          when: { kind: 'end', node: client, type: 'compare_and_swap', why: 'fail' },
          text: prose`${client}’s swap is rejected because the seat is no longer free, and the reply
            says who has it.`,
          label: `${client}’s CAS is rejected`,
        })),
      ],
      otherwise: ONE_SAW,
    },
    {
      id: 'put-answer-lost',
      title: 'create if absent, lost replies',
      kind: 'tempting',
      rule: prose`A booking is a \`put\`, which fails if the seat has an entry, but replies can be
        lost, and a client then repeats its request.`,
      ends: 'rejected by its own put',
      expect: { ...always, 'booked-twice': holds, 'refused-by-own-booking': sometimes(20) },
      story: [
        ...seesNoEntry,
        ...forEachClient((client) => ({
          when: {
            kind: 'lose',
            node: client,
            type: 'reply',
            after: { kind: 'fact', type: 'committed', data: { value: client } },
          },
          unless: hasSeat(client),
          text: `${client} has booked the seat, but the reply is lost.`,
          label: `${client}’s confirmation is lost`,
          looksBeyond: true,
        })),
        {
          when: { violated: 'refused-by-own-booking' },
          text: prose`{node}, which booked the seat, retries and is told that the seat is taken; if
            its rival got the same reply, the seat stays empty.`,
          soFar: '{node}, which booked the seat, retries and is told that the seat is taken.',
          label: 'Rejected by its own booking',
          looksBeyond: true,
        },
      ],
      otherwise: 'In this run the client that booked the seat got its reply.',
    },
  ],
};
