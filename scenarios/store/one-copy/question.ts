/** Two nodes die, one after the other. Is the entry still there? */
import { apart, saidIn } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';

const ALWAYS: Readonly<Record<string, string>> = {
  'one-copy': 'It was on N1 alone.',
  'four-copies': 'N3 and N4 had copies, too.',
};

const N1_DIES = { kind: 'crash', node: 'N1' } as const;

export const question: Question = {
  // In the last variant only the node with the copy dies.
  variants: ['two-copies', 'one-copy', 'four-copies'],
  stop: { kind: 'crash' },

  ask: ({ parameters }) => ({
    text: prose`A has written *sedan* on N1, and was told ok. Now N1 dies, and
      ${String(parameters['gap'] ?? 0)} ms later N2, the next one. What will A read afterwards?`,
    choices: [
      { text: '*sedan*', because: 'The store has said ok.' },
      { text: 'nothing', because: 'All nodes that had it are dead.' },
      { text: '*roadster*, as before', because: 'An old copy is still somewhere.' },
    ],
  }),

  tell(run) {
    const death = run.first({ kind: 'crash', node: 'N2' });
    const copies = run.all({ kind: 'deliver', node: 'N3', type: 'replicate', after: N1_DIES });
    const isEnough = run.variant === 'four-copies';
    const copy = copies.find((one) => saidIn(one, 'entries').includes('sedan')) ?? null;
    const look = run.last({ kind: 'end', node: 'A', type: 'get' });
    const found = saidIn(look, 'value');
    const last = copy
      ? `N2 had made a new copy on N3, ${apart(copy, death)} before it died.`
      : 'N2 had the only other copy, and died before N3 had one.';
    return {
      right: found === 'sedan' ? 0 : found === '' ? 1 : 2,
      happened: found === '' ? 'A found nothing.' : `A read *${found}*.`,
      because: ALWAYS[run.variant] ?? last,
      decides: isEnough ? death : (copy ?? death),
      label: isEnough ? 'two copies are left' : copy ? 'N3 has a copy' : 'no copy is left',
      shows: look,
    };
  },

  often: (variant) =>
    variant === 'two-copies'
      ? {
          ask: 'In how many of 100 runs does A find nothing?',
          counts: [1],
          yes: 'lost the entry',
          no: 'kept the entry',
        }
      : null,
};
