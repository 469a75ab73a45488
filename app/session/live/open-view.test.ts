/** Successive views share their decoded values, but only within one run. */
import { expect, it } from 'vitest';
import { store } from '../../../scenarios/live/store.ts';
import { toScenario } from '../../../scenarios/live/system.ts';
import { Session } from '../../../scenarios/live/testing/session.ts';
import { openView, type ShownView } from './open-view.ts';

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
