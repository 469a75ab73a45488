/**
 * One small fixture per kind of mark. Both the screenshot tests and the golden text tests use them.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Arrangement } from '../../run/arrangement.ts';
import { NOTHING_SHOWN, type Shown } from '../sheet/drawing.ts';
import { layOut } from '../layout.ts';
import { paceOf } from '../../axis/pace.ts';
import type { Scene } from '../scene.ts';
import { fit, type TimeView } from '../../axis/view.ts';
import { argued } from './argued.ts';
import { befallen } from './befallen.ts';
import { messages } from './messages.ts';
import { surveyed } from './recorded.ts';
import { states } from './states.ts';

export interface Fixture {
  readonly name: string;
  readonly trace: Trace;
  readonly shown?: Partial<Shown>;
  readonly view?: TimeView;
  readonly arrangement?: Arrangement;
}

/** Fixture size in CSS pixels. */
export const FIXTURE = { width: 310, height: 206, gutter: 14 } as const;

export const FIXTURES: readonly Fixture[] = [...messages, ...states, ...befallen, ...argued];

export function sceneOf({ trace, shown = {}, view, arrangement }: Fixture): Scene {
  const survey = surveyed(trace);
  const options = { ...FIXTURE, view: view ?? fit(paceOf(trace)), furniture: 'whole' } as const;
  const all = { ...NOTHING_SHOWN, ...shown };
  return layOut(survey, arrangement ? { ...options, arrangement } : options, all);
}
