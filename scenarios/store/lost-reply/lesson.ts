/** Did my put happen? An answer that never came, and three things to do about it. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { STORE_IS_LINEARIZABLE } from '../../../sim-core/protocols/store/claim-words.ts';
import {
  CLIENT_KNOWS_IN_THE_END,
  EVERYBODY_HEARS,
  NO_REPLY_IS_NO_FAILURE,
  RETRY_UNDOES_ANOTHER,
  TOLD_EXISTS_BY_OWN_PUT,
} from '../../../sim-core/protocols/store/reply-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const always = {
  'no-reply-never-counted-as-failed': holds,
  'everybody-is-answered': holds,
  'store-is-linearizable': holds,
};

const gaveUp: Pattern = { kind: 'end', node: 'A', why: 'info' };

/** What A sees of it is always the same: nothing. */
function silence(type: 'put' | 'update'): readonly Beat[] {
  return [
    {
      when: { kind: 'lose', node: 'server', type },
      text: `The connection breaks while A’s \`${type}\` is on its way. The store never gets it.`,
    },
    {
      when: { kind: 'lose', node: 'A', type: 'reply' },
      text: prose`The connection breaks while the answer is on its way. The store has carried out
        the call.`,
    },
    {
      when: gaveUp,
      text: 'A stops waiting. It cannot tell whether the call was carried out.',
    },
  ];
}

const SPARED = 'No answer was lost this time, or it did no harm.';

export const lesson: Lesson = {
  id: 'store/lost-reply',
  title: 'No answer',
  alsoCalled: ['two generals', 'lost acknowledgement', 'exactly once', 'idempotence'],
  theme: 'exactly-once',
  question: 'A puts an entry, and no answer comes. Did the put happen?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Principles, L22; L122' },
  text: [
    prose`A and B both want the \`car\`, and A’s connection breaks now and then. Then all that is
      on its way is lost, and A is not told whether that was the request or the answer. A hears
      the same silence either way, but in one case the car is already A’s. So a call can end in
      three ways: *done*, *refused*, and *unknown*.`,
    prose`The usual reaction is to send the call again. But a second \`put\` is refused because of
      the first, and A gives up a car that is its own. A second \`update\` always succeeds, and is
      no better: it undoes what B has written in between.`,
    prose`What helps is a content that only A writes. After each silence A reads the entry, and
      sees whether it is its own. The \`get\` must arrive after the \`put\`. On one connection it
      does; with datagrams the \`put\` might still arrive after A has looked and found nothing.`,
  ],
  footnote: prose`The product waits a minute for an answer; here it is 100 ms, so that a run fits
    the screen. Its clients may also get the error \`connection_reset\`, which tells them just as
    little.`,
  advice: prose`When the client receives a reply from the server, the request is guaranteed to have
    been carried out by the server, as specified by the answer.`,
  challenge: prose`Let the clients wait for only 10 ms. Now A can be wrong although nothing was
    lost. Which of the three variants still works, and why?`,
  goal: {
    variant: 'token-and-get',
    by: { patience: [10, 10] },
    keeps: ['client-knows-in-the-end', 'retry-undoes-another'],
    why: prose`This one works: A reads whose entry it is, and concludes nothing from silence.`,
  },
  seed: 6,
  parameters: [
    { name: 'patience', title: 'Clients wait for', unit: 'ms', least: 10, most: 1000, usual: 100 },
    {
      name: 'breaks',
      title: 'A’s connection breaks once in',
      unit: 'messages',
      least: 2,
      most: 50,
      usual: 5,
    },
  ],
  picture: { holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }] },
  claims: [
    TOLD_EXISTS_BY_OWN_PUT,
    CLIENT_KNOWS_IN_THE_END,
    RETRY_UNDOES_ANOTHER,
    NO_REPLY_IS_NO_FAILURE,
    EVERYBODY_HEARS,
    STORE_IS_LINEARIZABLE,
  ],
  variants: [
    {
      id: 'retry-put',
      title: 'put again',
      ends: 'refused by itself',
      expect: {
        ...always,
        'told-exists-by-own-put': sometimes(15),
        'client-knows-in-the-end': sometimes(15),
      },
      story: [
        ...silence('put'),
        {
          when: { violated: 'told-exists-by-own-put' },
          text: prose`A has put again, and is refused: \`alias_already_exists\`. It concludes that
            another client has the car. But the car is A’s.`,
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'token-and-get',
      title: 'look whose it is',
      ends: 'knows',
      expect: {
        ...always,
        'told-exists-by-own-put': holds,
        'client-knows-in-the-end': holds,
        'retry-undoes-another': holds,
      },
      story: [
        ...silence('put'),
        {
          when: { kind: 'begin', node: 'A', type: 'get' },
          text: 'A does not put again. It reads what is there.',
        },
        {
          when: { kind: 'fact', node: 'A', type: 'believes', after: gaveUp },
          text: 'Only A writes *roadster*. So the put was carried out, and the car is A’s.',
        },
        {
          when: { kind: 'fact', node: 'A', type: 'noticed', after: gaveUp },
          text: 'A *sedan*: B was first, and A knows it.',
        },
      ],
      otherwise: SPARED,
    },
    {
      id: 'retry-update',
      title: 'update again',
      ends: 'undoes another’s work',
      expect: { ...always, 'retry-undoes-another': sometimes(16) },
      story: [
        ...silence('update'),
        {
          when: { violated: 'retry-undoes-another' },
          text: prose`A’s \`update\` is carried out for the second time. B had changed the entry
            in between. Its *sedan* is gone, and B is not told.`,
        },
      ],
      otherwise: SPARED,
    },
  ],
};
