/** Atomic exchange. One client empties a mailbox while others write to it. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { STORE_IS_LINEARIZABLE } from '../../protocol/claims/words/claim-words.ts';
import {
  EVERY_LETTER_IS_POSTED,
  LETTER_LOST,
} from '../../protocol/claims/words/mailbox-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { labelReplies } from '../labels.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';

const always = { 'every-letter-is-posted': holds, 'store-is-linearizable': holds };
const safe = { ...always, 'letter-lost': holds };

const reads: Pattern = { kind: 'end', node: 'A', type: 'get', why: 'ok' };
const lost: Pattern = { kind: 'lose', node: 'A', type: 'reply' };

const posted: Beat = {
  when: { kind: 'fact', type: 'believes' },
  text: prose`{node} has added its letter with a conditional write, which cannot overwrite another
    letter.`,
  label: '{node} posts a letter',
};

export const lesson: Lesson = {
  id: 'store/take-all',
  title: 'A mailbox',
  concept: 'Atomic exchange',
  alsoCalled: ['lost update', 'read-modify-write', 'atomic exchange'],
  theme: 'conflicts',
  level: 'intermediate',
  setting: prose`The server is a key-value store in which one entry is client A’s mailbox. Clients
    B and C each append one letter to it, atomically and at a random time.`,
  explanation: prose`Reading a value and then resetting it are two steps, and the reset wipes
    whatever was added in between. An atomic exchange returns the old value and stores the new one
    in a single step.`,
  reading: {
    title: 'Redis, GETSET',
    url: 'https://redis.io/commands/GETSET',
  },
  fix: {
    variant: 'get-update',
    text: prose`A now takes the letters and empties the box with one atomic exchange,
      \`get_update\`. Each letter is either in A’s reply or still in the box. If replies can be
      lost, A needs a read and a conditional delete instead.`,
  },
  question:
    'Client A reads the letters in a mailbox and then empties it. What if another letter arrives in between?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L88' },
  text: [
    prose`An entry serves as client A’s mailbox, and clients B and C append their letters to it. A
      fetches the letters, reads them, and empties the box with an \`update\`. A letter that arrives
      while A is reading is thrown away unread.`,
    prose`\`get_update\` and \`get_remove\` return the letters and empty the box in one call, so no
      letter can arrive in between. But if the reply is lost, the letters have left the box and
      never reach A, which cannot fetch them again.`,
    prose`The fix is to read with \`get\` first and then empty the box with \`remove_if\`, which
      succeeds only if the box still holds what A read. Both calls are safe to retry. If a letter
      has arrived in between, A reads again.`,
  ],
  footnote: `\`get_remove\` and \`remove_if\` were added in version 1.0, in 2013. ${UNMATCHED_CONTENT}`,
  advice: 'get_update atomically gets the previous value of an entry and updates it to a new one.',
  challenge: prose`In the variant *read, then conditional delete*, no letter is lost. Can A read a
    letter twice? Delay or drop any message.`,
  goal: {
    variant: 'get-and-remove-if',
    by: 'hand',
    edits: { kinds: ['delay', 'drop'] },
    shows: [
      {
        kind: 'end',
        node: 'A',
        type: 'get',
        why: 'ok',
        after: { kind: 'end', node: 'A', type: 'remove_if', why: 'info' },
      },
    ],
    why: prose`A does not know whether the box was emptied, so it reads again. It may get letters
      that it has already read.`,
  },
  seed: 6,
  parameters: [
    { name: 'read', title: 'A reads for up to', unit: 'ms', least: 0, most: 500, usual: 40 },
  ],
  picture: {
    holds: [{ name: 'box', part: 'store', path: ['entries', 'mailbox', 'content'] }],
    labels: {
      messages: {
        compare_and_swap: ['CAS: add {sender}’s letter', 'add letter'],
        update: ['update: empty the box', 'empty box'],
        get_update: ['get_update: empty the box', 'get_update'],
        reply: labelReplies('letters {content}', '{content}', '{error=}{content=}no letters'),
      },
      operations: {
        compare_and_swap: ['{outcome=ok}add letter: ok', '{outcome=fail}add letter: rejected'],
        update: ['{outcome=ok}empty box: ok'],
      },
    },
  },
  claims: [LETTER_LOST, EVERY_LETTER_IS_POSTED, STORE_IS_LINEARIZABLE],
  variants: [
    {
      id: 'get-and-update',
      title: 'read, then reset',
      kind: 'buggy',
      rule: prose`A fetches the letters with \`get\`, takes a while to read them, and then empties
        the box with an unconditional \`update\`.`,
      ends: 'a letter is lost',
      expect: { ...always, 'letter-lost': sometimes(54) },
      story: [
        posted,
        {
          when: reads,
          text: 'A has fetched the letters and is reading them.',
          label: 'A fetches the letters',
        },
        {
          when: {
            kind: 'fact',
            type: 'committed',
            after: { kind: 'send', node: 'server', peer: 'A' },
          },
          unless: { kind: 'deliver', peer: 'A', type: 'update' },
          text: 'A letter from {call.peer} arrives after the store has served A’s read.',
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: 'Another letter arrives',
        },
        {
          when: { violated: 'letter-lost' },
          text: prose`A empties the box, and so loses a letter that arrived after its read, although
            both writes succeed.`,
          label: 'A wipes an unread letter',
          looksBeyond: true,
        },
      ],
      otherwise: 'In this run no letter arrived while A was reading.',
    },
    {
      id: 'get-update',
      title: 'atomic exchange (get_update)',
      kind: 'fixed',
      rule: 'A calls `get_update`, which returns the letters and empties the box in one step.',
      ends: 'all are read',
      expect: safe,
      story: [
        posted,
        {
          when: { kind: 'end', node: 'A', type: 'get_update', why: 'ok' },
          text: 'A has the letters, and the same call has emptied the box.',
          label: 'A takes all in one call',
        },
        {
          when: {
            kind: 'fact',
            type: 'committed',
            after: { kind: 'send', node: 'server', peer: 'A' },
            data: { value: 'from C' },
          },
          text: 'C’s letter arrives after the exchange, and stays in the box for next time.',
          label: 'A later letter stays',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'get-remove',
      title: 'atomic take (get_remove)',
      kind: 'fixed',
      rule: prose`A calls \`get_remove\`, which returns the letters and removes the entry in one
        step.`,
      ends: 'all are read',
      expect: safe,
      story: [
        posted,
        {
          when: { kind: 'end', node: 'A', type: 'get_remove', why: 'ok' },
          text: prose`A has the letters, and the entry is removed until the next letter creates it
            again.`,
          label: 'A takes all in one call',
        },
      ],
    },
    {
      id: 'get-remove-answer-lost',
      title: 'atomic take, lost replies',
      kind: 'tempting',
      rule: prose`A calls \`get_remove\`, which returns the letters and removes the entry in one
        step, but replies to A can be lost.`,
      ends: 'the letters are lost',
      expect: { ...always, 'letter-lost': sometimes(20) },
      story: [
        posted,
        {
          when: lost,
          text: prose`The letters are lost, because they had left the box and were in flight to A
            when the connection broke.`,
          label: 'The letters are lost',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'A', type: 'get_remove', after: lost },
          text: 'A got no reply and retries, but it only gets letters that have arrived since.',
          soFar: 'A got no reply and retries, but the letters have already left the box.',
          label: 'A’s retry cannot get them',
          looksBeyond: true,
        },
      ],
      otherwise: 'In this run the reply with the letters arrived.',
    },
    {
      id: 'get-and-remove-if',
      title: 'read, then conditional delete',
      kind: 'fixed',
      rule: prose`A reads the letters and then removes the entry only if it is unchanged, and
        starts again if it has changed or a reply is lost.`,
      ends: 'all are read',
      expect: safe,
      story: [
        posted,
        {
          when: reads,
          text: 'A gets a copy, and the letters stay in the box while A reads them.',
          label: 'A reads, the letters stay',
          looksBeyond: true,
        },
        {
          when: lost,
          text: prose`A reply is lost, which is harmless because A can retry and no unread letter
            was removed.`,
          label: 'Only the reply is lost',
          looksBeyond: true,
        },
        {
          when: {
            kind: 'end',
            node: 'A',
            type: 'remove_if',
            why: 'fail',
            data: { error: 'unmatched_content' },
          },
          text: prose`A gets \`unmatched_content\` because a letter has arrived since its read, so A
            reads again.`,
          label: 'New mail blocks the removal',
        },
        {
          when: { kind: 'end', node: 'A', type: 'remove_if', why: 'ok' },
          text: 'The box held only the letters that A had read, so `remove_if` empties the box.',
          label: 'A removes only what it read',
        },
      ],
    },
  ],
};
