/** Tests of the messages that two compared overviews draw. */
import { expect, it } from 'vitest';
import { findSend } from '../../../sim-core/trace/words/messages.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { findCounterpart, getRunPair } from '../../session/compare/pair.ts';
import { dropAt, sampleRun } from '../../testing/sample-run.ts';
import { describeDivergence, listNamedEvents } from './describe-divergence.ts';
import { getHalfSelection } from './select-pair.ts';

const SPEC = { scenario: 'raft/leader-in-the-minority', variant: 'keeps-on', seed: 1 };
const run = sampleRun(SPEC);
const { window, near } = getFigure(run.trace);
const heartbeat = run.spans.messages.findLast(({ sent }) => {
  return run.trace.type(sent) === 'AppendEntries' && run.trace.at(sent) < window.until - 300_000;
});
const against = sampleRun({ ...SPEC, interventions: [dropAt(run.trace, heartbeat.sent)] });
const pair = getRunPair({ run, against }, { under: false });
const [upper, lower] = ['upper', 'lower'].map((half) => getHalfSelection(pair, half));

it('draws the message that the summary names, although the run alone folds it', () => {
  expect(describeDivergence(pair)).toMatch(/^The messages differ/);
  const [sent] = listNamedEvents(pair, 'upper').map((event) => findSend(run.trace, event));
  expect([near.has(sent), upper.near.has(sent)]).toEqual([false, true]);
});

it('draws in one run what the other draws at the same time', () => {
  const counterparts = [...lower.near].flatMap(
    (sent) => findCounterpart(pair, 'lower', sent) ?? [],
  );
  expect(counterparts).toContain(heartbeat.sent);
  expect([...upper.near, ...upper.faint]).toEqual(expect.arrayContaining(counterparts));
});
