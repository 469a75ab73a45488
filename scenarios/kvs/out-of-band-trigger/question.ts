/** Question: which configuration does B end up with? */
import { formatGap, getField, timeFrom } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { adopts, believes } from '../patterns.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.relaycommit' },

  ask: () => ({
    text: prose`Client A is storing a new configuration. Once the write is acknowledged, A tells
      client B to load the configuration. Which configuration will B end up with?`,
    choices: [
      { text: 'the new one', because: 'A waits for its ack before it notifies B.' },
      { text: 'the old one', because: 'B’s machine may not have the change yet.' },
      { text: 'first the old one, then the new one', because: 'B is corrected a moment later.' },
    ],
  }),

  tell(run) {
    const loaded = run.all(believes('B'));
    const values = loaded.map((event) => getField(event, 'value'));
    const arrives = run.first(adopts('rank2', 1));
    const lookup = run.first({ kind: 'deliver', node: 'rank2', peer: 'B', type: 'kvs.lookup' });
    const gap = formatGap(arrives, lookup);
    const isOld = values.at(-1) === 'old';
    return {
      right: isOld ? 1 : values.includes('old') ? 2 : 0,
      happened: `B has the ${isOld ? 'old' : 'new'} configuration.`,
      because: isOld
        ? prose`B read the key ${gap} before the new configuration reached its machine.
          ${run.variant === 'commit-version' ? WRONG_VERSION : 'Nothing prompts B to read again.'}`
        : (REASONS[run.variant] ??
          `By chance, the new one reached B’s machine ${gap} before B read it.`),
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
            title: 'B’s read, relative to the arrival of the change at its machine',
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
