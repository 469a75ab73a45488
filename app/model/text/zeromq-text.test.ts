/** Tests of the labels of ZeroMQ messages, in runs that cover all of them. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/pubsub/scenarios.ts';
import { ZEROMQ_WORDS } from '../../../scenarios/shared/zeromq-words.ts';
import { run } from '../../../sim-core/run/run.ts';
import { toDisplayMessage } from '../../../sim-core/trace/display-message.ts';
import { getMessageLabels } from './labels.ts';

/** Labels of all messages sent in the first run of each variant. */
const labels = new Set(
  SCENARIOS.flatMap((scenario) =>
    scenario.lesson.variants.flatMap(({ id: variant }) => {
      const words = [];
      const event = ({ kind, type, data }) => {
        if (kind !== 'send') return;
        const plain = toDisplayMessage({ type, data }, ZEROMQ_WORDS);
        words.push(getMessageLabels(plain.type, plain.data)[0]);
      };
      const { id, seed } = scenario.lesson;
      const spec = { scenario: id, variant, parameters: {}, seed, interventions: [] };
      run(scenario, spec, { recorder: { event } });
      return words;
    }),
  ),
);

it('labels ZeroMQ messages briefly and without protocol names', () => {
  const once = [...labels].filter((words) => !/ (?:[4-9]|\d\d)$/.test(words)).toSorted();
  expect(once).toEqual([
    'close',
    'handshake',
    'heartbeat',
    'hello',
    'more 1',
    'more 3',
    'news 1',
    'news 2',
    'news 3',
    'ready',
    'refusal',
    'room for 3',
    'stop',
    'stopped',
    'subscribe',
    'subscribe news',
    'welcome',
  ]);
});
