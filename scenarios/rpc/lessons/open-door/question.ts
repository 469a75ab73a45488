/** Question: what does a stranger get from the server? */
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { isStillOpen } from '../events.ts';

const ANSWERED: Readonly<Record<string, string>> = {
  'no-keys': prose`FlowMachine executes every request without checking who sent it. Only FlowAPI, in
    front of it, authenticates users.`,
  keys: prose`The keys prove to a client that it has reached the right server. They do not prove who
    the client is, and the stranger has just generated its own key.`,
};

const REFUSED: Readonly<Record<string, string>> = {
  'allow-list': prose`Its key is not on FlowMachine’s allow list. Its socket hides the refusal from
    the program, so the server seems to be down.`,
  'wrong-key': prose`One character of its key is wrong, so it is rejected. It gets no error, so the
    server seems to be down.`,
};

const WRONG_KEY = 'FlowAPI 2, a second gateway, has a typo in FlowMachine’s key.';
const STRANGER = 'Stranger has no login, and bypasses FlowAPI.';

export const question: Question = {
  // A caller whose connection is refused never sends its request.
  stop(run) {
    const caller = getCallerName(run.variant);
    return (
      run.first({ kind: 'deliver', peer: caller, type: 'request' }) ??
      run.first({ kind: 'send', node: caller })
    );
  },

  ask: ({ variant }) => ({
    text: prose`${variant === 'wrong-key' ? WRONG_KEY : STRANGER} It sends a well-formed request
      straight to FlowMachine. What does it get?`,
    choices: [
      { text: 'An “access denied” error', because: 'A server reports a forbidden request.' },
      { text: 'The normal reply', because: 'One request looks like any other.' },
      { text: 'Nothing at all', because: 'A server ignores callers that it does not know.' },
    ],
  }),
  order: [1, 0, 2],

  tell(run) {
    const node = getCallerName(run.variant);
    const end = run.first({ kind: 'end', node });
    const isOk = end?.why === 'ok';
    return {
      right: isOk ? 1 : isStillOpen(end) ? 2 : 0,
      happened: isOk
        ? `${node} got the normal reply.`
        : `${node} got neither a reply nor an error.`,
      because: (isOk ? ANSWERED : REFUSED)[run.variant] ?? '',
      decides: isOk
        ? run.first({ kind: 'deliver', node: 'FlowMachine', peer: node, type: 'request' })
        : run.first({ kind: 'note', node }),
      label: isOk ? 'the sender is not checked' : 'rejected silently',
      shows: end,
    };
  },
};

function getCallerName(variant: string): string {
  return variant === 'wrong-key' ? 'FlowAPI 2' : 'Stranger';
}
