/** Successive views share their decoded values and spans, but only within one run. */
import { expect, it } from 'vitest';
import { store } from '../../../scenarios/store/live/system.ts';
import { toScenario } from '../../../scenarios/shared/live/system.ts';
import { Session } from '../../../scenarios/shared/live/testing/session.ts';
import { openView, type ShownView } from './open-view.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { raft } from '../../../scenarios/raft/live/system.ts';
import { getBuffers } from '../../../sim-core/trace/columns.ts';

/** Opens a copy of the view after a line, as the page gets it from the worker. */
function openAfter(session: Session, line: string, before: ShownView | null) {
  session.do(line, 60);
  const view = structuredClone(session.player.view);
  const run = openView(view, session.player, before);
  const { entries } = run.trace.stateAt(1, run.trace.length - 1).parts[0].context;
  return { view, run, entries };
}

it('decodes only the values that are new', () => {
  const session = new Session(toScenario(store));
  const first = openAfter(session, 'A put car red', null);
  const second = openAfter(session, 'A put bus tan', first);
  expect(second.entries.bus.content).toBe('tan');
  expect(second.entries.car).toBe(first.entries.car);
});

it('decodes again if the run has taken another course', () => {
  const first = openAfter(new Session(toScenario(store)), 'A put car red', null);
  const second = openAfter(new Session(toScenario(store)), 'A put car tan', first);
  expect(second.entries.car.content).toBe('tan');
});

it('indexes only the events that are new', () => {
  const session = new Session(toScenario(store));
  const first = openAfter(session, 'A put car red', null);
  const second = openAfter(session, 'A put bus tan', first);
  expect(second.run.spans.operations.map(({ key }) => key)).toEqual(['car', 'bus']);
  expect(second.run.spans.operations[0]).toBe(first.run.spans.operations[0]);
});

it('gives every view the spans of its own window, as the window moves or goes back', () => {
  const session = new Session(toScenario(raft));
  const views = [
    'A write 1',
    'partition S3 A',
    'A write 2',
    'pause S1',
    'heal',
    'resume S1',
  ].flatMap((line) => {
    session.do(line, 1);
    return [5, 20, 400].map((milliseconds) => {
      session.player.advance(1000 * milliseconds);
      return structuredClone(session.player.view);
    });
  });
  const shown = [];
  for (const view of [...views, ...views.toReversed()])
    shown.push({ view, run: openView(view, session.player, shown.at(-1) ?? null) });
  for (const { run } of shown) expect(run.spans).toMatchObject(computeSpans(run.trace));
});

it('notices a moved window after the worker has transferred the previous one', () => {
  const kept = new Session(toScenario(raft));
  const sent = new Session(toScenario(raft));
  const { trace } = sent.player.view;
  structuredClone(trace, { transfer: getBuffers(trace) });
  for (const { player } of [kept, sent]) player.advance(3_000_000);
  expect(sent.player.view.status).toEqual(kept.player.view.status);
});
