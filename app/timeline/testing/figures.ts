/** Fixtures for the figure: numbered steps with captions, on the Elastic axis. */
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { attachFigure } from '../../model/figure/figure.ts';
import { buildTrace } from './build-trace.ts';
import type { Fixture } from './fixtures.ts';

export const figureFixtures: readonly Fixture[] = [
  { name: 'story-steps', trace: buildStory(), axis: 'story', shown: { showsSteps: true } },
];

/** Two quick messages with a long wait between them. */
function buildStory(): Trace {
  const trace = buildTrace(
    ['A', 'S1'],
    [
      { ms: 1, kind: 'send', node: 'A', peer: 'S1', type: 'ask' },
      { ms: 2, kind: 'deliver', node: 'S1', peer: 'A', type: 'ask', cause: 0 },
      { ms: 900, kind: 'send', node: 'S1', peer: 'A', type: 'tell' },
      { ms: 901, kind: 'deliver', node: 'A', peer: 'S1', type: 'tell', cause: 2 },
    ],
  );
  const beats = [
    { event: 1, text: 'S1 gets the question.', label: 'S1 waits' },
    { event: 3, text: 'A gets the answer.' },
  ];
  attachFigure({ trace, spans: computeSpans(trace), beats, verdicts: [] }, null);
  return trace;
}
