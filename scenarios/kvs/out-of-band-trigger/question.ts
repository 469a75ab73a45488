/** Which configuration will B have in the end? */
import { apart, saidIn, timeFrom } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { adopts, believes } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'rank0', type: 'kvs.relaycommit' },

  ask: () => ({
    text: prose`A is storing a new configuration. Once it has been told ok, it tells B to load the
      configuration. Which one will B have in the end?`,
    choices: [
      { text: 'the new one', because: 'A waits for its ok before it tells B.' },
      { text: 'the old one', because: 'B’s machine may not know yet.' },
      { text: 'first the old one, then the new one', because: 'B is corrected a moment later.' },
    ],
  }),

  tell(run) {
    const loaded = run.all(believes('B'));
    const values = loaded.map((event) => saidIn(event, 'value'));
    const arrives = run.first(adopts('rank2', 1));
    const asked = run.first({ kind: 'deliver', node: 'rank2', peer: 'B', type: 'kvs.lookup' });
    const by = apart(arrives, asked);
    const isOld = values.at(-1) === 'old';
    return {
      right: isOld ? 1 : values.includes('old') ? 2 : 0,
      happened: `B has the ${isOld ? 'old' : 'new'} configuration.`,
      because: isOld
        ? prose`It looked ${by} before the new one reached its machine.
            ${
              run.variant === 'commit-version'
                ? 'It had waited for a version, but for the one before.'
                : 'Nothing tells it to look again.'
            }`
        : (REASONS[run.variant] ??
          `The new one had reached B’s machine ${by} before B looked. That was luck.`),
      decides: asked,
      label: isOld ? `B looks ${by} too early` : 'B looks',
      shows: loaded.at(-1) ?? null,
      measure: timeFrom(arrives, asked),
    };
  },

  often: (variant) =>
    variant === 'trigger-only' || variant === 'commit-version'
      ? {
          ask: 'In how many of 100 runs is B left with the old configuration?',
          counts: [1],
          yes: 'left B with the old one',
          no: 'gave B the new one',
          by: { title: 'When B looked, from the moment when its machine knew', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Whose promise is broken if B has the old one?',
    answer: 'None of the store’s. A took its ok to mean “everywhere”. It meant “here”.',
  },
};

const REASONS: Readonly<Record<string, string>> = {
  'version-afterwards': 'B was told which version has the new one, and waited for that version.',
  'in-band': 'A’s word took the same way as the configuration, and so it came after it.',
  request: 'A’s word took the same way as the configuration, and so it came after it.',
};
