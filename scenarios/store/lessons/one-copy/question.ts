/** Question: two nodes crash in turn. Is the entry still there? */
import { formatGap, getField } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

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
    text: prose`A’s change from *roadster* to *sedan* is acknowledged. N1 now crashes for good, and
      N2 ${String(parameters['gap'] ?? 0)} ms later. Replacing a lost copy takes a varying
      time, around 200 ms. A then reads \`car\`.`,
    choices: [
      { text: 'A reads *sedan*', because: 'The store acknowledged the write.' },
      {
        text: 'A finds that `car` does not exist',
        because: 'Every node that had it has crashed.',
        violates: 'present-entry-not-found',
      },
      {
        text: 'A reads the old *roadster*',
        because: 'An old copy still exists somewhere.',
        whyNot:
          'Every copy held *sedan* before the write was acknowledged, so no *roadster* is left.',
      },
    ],
  }),
  order: [0, 2, 1],
  sampled,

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
      happened: found === '' ? 'A found that `car` no longer existed.' : `A read *${found}*.`,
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
