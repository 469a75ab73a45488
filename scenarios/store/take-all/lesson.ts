/** A mailbox that is emptied while another client writes. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import { STORE_IS_LINEARIZABLE } from '../../../sim-core/protocols/store/claim-words.ts';
import {
  EVERY_LETTER_IS_POSTED,
  LETTER_LOST,
} from '../../../sim-core/protocols/store/mailbox-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';

const always = { 'every-letter-is-posted': holds, 'store-is-linearizable': holds };
const safe = { ...always, 'letter-lost': holds };

const looks: Pattern = { kind: 'end', node: 'A', type: 'get', why: 'ok' };
const lost: Pattern = { kind: 'lose', node: 'A', type: 'reply' };

const posted: Beat = {
  when: { kind: 'fact', type: 'believes' },
  text: prose`The writer of a letter is told ok. It added the letter with \`compare_and_swap\`, which
    cannot overwrite another letter.`,
};

export const lesson: Lesson = {
  id: 'store/take-all',
  title: 'A mailbox',
  alsoCalled: ['lost update', 'read-modify-write', 'atomic exchange'],
  theme: 'conflicts',
  question: 'A takes the letters out and empties the box. What if another letter comes just then?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L88' },
  text: [
    prose`An entry is A’s mailbox. B and C add their letters to what is in it. A gets the letters,
      reads them, and empties the box with an \`update\`. A letter that comes while A reads is
      thrown away unread.`,
    prose`\`get_update\` and \`get_remove\` read the letters and empty the box in one call, so no
      letter can come in between. But if the answer is lost, the letters are out of the box and
      never reach A: it cannot read them a second time.`,
    prose`So A reads first with \`get\`, and then empties the box with \`remove_if\`, which
      succeeds only if the box still holds what A has read. Both calls can be repeated safely. If
      a letter has come in between, A reads again.`,
  ],
  footnote: `\`get_remove\` and \`remove_if\` came with version 1.0, in 2013. ${UNMATCHED_CONTENT}`,
  advice: 'get_update atomically gets the previous value of an entry and updates it to a new one.',
  challenge: prose`In “look, then remove_if” no letter is lost. Can A read one twice? Delay or
    drop any message.`,
  goal: {
    variant: 'get-and-remove-if',
    by: 'hand',
    shows: [
      {
        kind: 'end',
        node: 'A',
        type: 'get',
        why: 'ok',
        after: { kind: 'end', node: 'A', type: 'remove_if', why: 'info' },
      },
    ],
    why: prose`A was not told whether the box was emptied, and reads again. It may find letters
      that it has already read.`,
  },
  seed: 6,
  parameters: [
    { name: 'read', title: 'A reads for up to', unit: 'ms', least: 0, most: 500, usual: 40 },
  ],
  picture: { holds: [{ name: 'box', part: 'store', path: ['entries', 'mailbox', 'content'] }] },
  claims: [LETTER_LOST, EVERY_LETTER_IS_POSTED, STORE_IS_LINEARIZABLE],
  variants: [
    {
      id: 'get-and-update',
      title: 'get, then update',
      ends: 'a letter is lost',
      expect: { ...always, 'letter-lost': sometimes(54) },
      story: [
        posted,
        { when: looks, text: 'A has what is in the box, and reads it.' },
        {
          when: { violated: 'letter-lost' },
          text: prose`A empties the box. A letter had come since A read, and now it is lost. Both
            its writer and A were told ok.`,
        },
      ],
      otherwise: 'No letter came while A was reading this time.',
    },
    {
      id: 'get-update',
      title: 'get_update',
      ends: 'all are read',
      expect: safe,
      story: [
        posted,
        {
          when: { kind: 'end', node: 'A', type: 'get_update', why: 'ok' },
          text: 'A has the letters, and the same call has emptied the box.',
        },
      ],
    },
    {
      id: 'get-remove',
      title: 'get_remove',
      ends: 'all are read',
      expect: safe,
      story: [
        posted,
        {
          when: { kind: 'end', node: 'A', type: 'get_remove', why: 'ok' },
          text: 'A has the letters, and the entry is gone. The next letter makes a new one.',
        },
      ],
    },
    {
      id: 'get-remove-answer-lost',
      title: 'get_remove, an answer is lost',
      ends: 'the letters are lost',
      expect: { ...always, 'letter-lost': sometimes(20) },
      story: [
        posted,
        {
          when: lost,
          text: prose`The letters were out of the box and on their way to A when the connection
            broke. They are lost.`,
        },
        {
          when: { kind: 'begin', node: 'A', type: 'get_remove', after: lost },
          text: 'A had no answer, and asks again. It gets only what has come since.',
        },
      ],
      otherwise: 'The answer with the letters arrived this time.',
    },
    {
      id: 'get-and-remove-if',
      title: 'look, then remove_if',
      ends: 'all are read',
      expect: safe,
      story: [
        posted,
        { when: looks, text: 'A gets a copy. The letters stay in the box while A reads them.' },
        {
          when: lost,
          text: prose`An answer is lost. That does no harm: A can ask again, and the letters were
            not taken out.`,
        },
        {
          when: {
            kind: 'end',
            node: 'A',
            type: 'remove_if',
            why: 'fail',
            data: { error: 'unmatched_content' },
          },
          text: '`unmatched_content`: a letter has come since A read. A reads again.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'remove_if', why: 'ok' },
          text: 'The box still held only what A had read, and is emptied.',
        },
      ],
    },
  ],
};
