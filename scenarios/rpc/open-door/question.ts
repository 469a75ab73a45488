/** What does a stranger get from the server? */
import { prose, type Question } from '../../vocabulary.ts';
import { isOpen } from '../moments.ts';

const ANSWERED: Readonly<Record<string, string>> = {
  'no-keys': prose`FlowMachine does whatever it is asked, and does not ask by whom. Only FlowAPI,
    in front of it, checks its users.`,
  keys: prose`The keys prove to a client that this is the right server. They do not prove who the
    client is: the stranger has just made its own.`,
};

const REFUSED: Readonly<Record<string, string>> = {
  'allow-list': prose`Its key is not on FlowMachine’s list. It is not told so: to the stranger, it
    looks as if the server were dead.`,
  'wrong-key': prose`One letter of its key is wrong, so it does not get in. It is not told so: it
    looks as if the server were dead.`,
};

export const question: Question = {
  stop: (run) => run.first({ kind: 'send', node: guestIn(run.variant) }),

  ask: ({ variant }) => ({
    text: prose`${
      variant === 'wrong-key'
        ? 'A second FlowAPI has a key with one wrong letter.'
        : 'A stranger has found out where FlowMachine, the server behind FlowAPI, can be reached.'
    } It sends FlowMachine a request. What does it get?`,
    choices: [
      { text: 'an error: access denied', because: 'A server says what is forbidden.' },
      { text: 'the answer', because: 'The server may not check who is asking.' },
      { text: 'nothing at all', because: 'The server may not talk to strangers.' },
    ],
  }),

  tell(run) {
    const node = guestIn(run.variant);
    const end = run.first({ kind: 'end', node });
    const isOk = end?.why === 'ok';
    return {
      right: isOk ? 1 : isOpen(end) ? 2 : 0,
      happened: isOk ? 'It got the answer.' : 'It got nothing at all.',
      because: (isOk ? ANSWERED : REFUSED)[run.variant] ?? '',
      decides: isOk
        ? run.first({ kind: 'deliver', node: 'FlowMachine', peer: node, type: 'request' })
        : run.first({ kind: 'note', node }),
      label: isOk ? 'who is asking?' : 'refused, without a word',
      shows: end,
    };
  },
};

function guestIn(variant: string): string {
  return variant === 'wrong-key' ? 'FlowAPI 2' : 'Stranger';
}
