/** Question: two nodes crash in turn. Is the entry still there? */
import { formatGap, getField } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';

const FIXED_REASONS: Readonly<Record<string, string>> = {
  'one-copy': 'Only N1 had the entry.',
  'four-copies': 'N3 and N4 also had copies.',
};

const N1_CRASH = { kind: 'crash', node: 'N1' } as const;

export const question: Question = {
  // Omits the last variant, in which only the replica crashes.
  variants: ['two-copies', 'one-copy', 'four-copies'],
  stop: { kind: 'crash' },

  ask: ({ parameters }) => ({
    text: prose`N1 has acknowledged A’s write of *sedan*. Now N1 crashes, and its successor N2
      crashes ${String(parameters['gap'] ?? 0)} ms later. What will A read afterwards?`,
    choices: [
      { text: '*sedan*', because: 'The store acknowledged the write.' },
      { text: 'nothing', because: 'Every node that had it has crashed.' },
      { text: '*roadster*, as before', because: 'An old copy still exists somewhere.' },
    ],
  }),

  tell(run) {
    const secondCrash = run.first({ kind: 'crash', node: 'N2' });
    const copies = run.all({ kind: 'deliver', node: 'N3', type: 'replicate', after: N1_CRASH });
    const isEnough = run.variant === 'four-copies';
    const copy = copies.find((event) => getField(event, 'entries').includes('sedan')) ?? null;
    const read = run.last({ kind: 'end', node: 'A', type: 'get' });
    const found = getField(read, 'value');
    const last = copy
      ? `N2 made a new copy on N3 ${formatGap(copy, secondCrash)} before N2 crashed.`
      : 'N2 had the only other copy, and crashed before N3 got one.';
    return {
      right: found === 'sedan' ? 0 : found === '' ? 1 : 2,
      happened: found === '' ? 'A found nothing.' : `A read *${found}*.`,
      because: FIXED_REASONS[run.variant] ?? last,
      decides: isEnough ? secondCrash : (copy ?? secondCrash),
      label: isEnough ? 'two copies are left' : copy ? 'N3 has a copy' : 'no copy is left',
      shows: read,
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
