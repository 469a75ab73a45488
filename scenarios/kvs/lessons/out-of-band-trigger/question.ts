/** Question: which configuration does B end up with? */
import { formatGap, getField, timeFrom } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { adopts, believes } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.relaycommit' },

  ask: () => ({
    text: prose`A writes a new configuration. Once the write is acknowledged, A sends B a trigger
      that tells it to reload. No message is lost.`,
    choices: [
      {
        text: 'B loads the new configuration and keeps it',
        because: 'A waits for its ack before it tells B.',
      },
      {
        text: 'B loads the old configuration and keeps it',
        because: 'B’s replica does not have the write yet.',
      },
      {
        text: 'B loads the old configuration, then the new one',
        because: 'B is corrected when its replica catches up.',
        whyNot: 'B reads only once. Its replica catches up, but nothing makes B read again.',
      },
    ],
  }),
  order: [2, 0, 1],
  sampled,

  tell(run) {
    const loaded = run.all(believes('B'));
    const values = loaded.map((event) => getField(event, 'value'));
    const arrives = run.first(adopts('rank2', 1));
    const lookup = run.first({ kind: 'deliver', node: 'rank2', peer: 'B', type: 'kvs.lookup' });
    const gap = formatGap(arrives, lookup);
    const isOld = values.at(-1) === 'old';
    return {
      right: isOld ? 1 : values.includes('old') ? 2 : 0,
      happened: `B ended up with the ${isOld ? 'old' : 'new'} configuration.`,
      because: isOld
        ? prose`B read the key ${gap} before the new configuration reached its replica.
          ${run.variant === 'commit-version' ? WRONG_VERSION : 'Nothing prompts B to read again.'}`
        : (REASONS[run.variant] ??
          `By chance, the new one reached B’s replica ${gap} before B read it.`),
      decides: lookup,
      label: isOld ? `B reads ${gap} too early` : 'B reads',
      shows: loaded.at(-1) ?? null,
      measure: timeFrom(arrives, lookup),
    };
  },

  often: (variant) =>
    variant === 'trigger-only' || variant === 'commit-version'
      ? {
          ask: 'In how many of 100 runs is B left with the old configuration?',
          counts: [1],
          yes: 'left B with the old one',
          no: 'gave B the new one',
          by: {
            title: 'B’s read, relative to the arrival of the change at its replica',
            unit: 'ms',
          },
        }
      : null,
  next: {
    ask: 'Which guarantee is violated if B has the old configuration?',
    answer:
      'None of the store’s guarantees. A took its ack to mean “visible everywhere”, but the ' +
      'ack meant “visible here”.',
  },
};

const WRONG_VERSION = 'B had waited, but for the previous version.';

const REASONS: Readonly<Record<string, string>> = {
  'version-afterwards':
    'B received the version number of the new configuration and waited for that version.',
  'in-band':
    'A’s trigger took the same path as the configuration, so the configuration arrived first.',
  request:
    'A’s trigger took the same path as the configuration, so the configuration arrived first.',
};
