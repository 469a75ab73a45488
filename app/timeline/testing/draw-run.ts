/** Lessons' runs and their figures for tests, as the page lays them out. */
import { getFigure } from '../../model/figure/figure.ts';
import { getExchanges } from '../../model/figure/fold/exchanges.ts';
import { getFrames } from '../../model/figure/frames/frames.ts';
import { openFrame } from '../../model/figure/frames/open-frame.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { SAMPLE, sampleRun } from '../../testing/sample-run.ts';
import { computeLayout } from '../layout.ts';
import { DEFAULT_DISPLAY } from '../plot/drawing.ts';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { shrink } from '../../../sim-core/explore/shrink/shrink.ts';
import type { OpenRun } from '../../model/run/open-run.ts';

/** Returns a run in which the user drops one message. */
export function openEdited(
  scenario: string,
  variant: string,
  seed: number,
  [from, to, type, n]: readonly [string, string, string, number],
): OpenRun {
  const interventions = [{ do: 'drop', from, to, type, n, copy: 0 }] as const;
  return sampleRun({ scenario, variant, seed, interventions });
}

export function open(scenario: string, variant: string, seed: number): OpenRun {
  return sampleRun({ scenario, variant, seed });
}

export function openShrunk(id: string, variant: string, seed: number): OpenRun {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  const shrunk = shrink(scenario, { ...SAMPLE, scenario: id, variant, seed });
  if (!shrunk.ok) throw new Error(shrunk.error);
  return sampleRun(shrunk.value.spec);
}

export function draw(
  run: OpenRun,
  { trace, spans }: Pick<OpenRun, 'trace' | 'spans'> = run,
  width = 1024,
) {
  const view = getFigure(trace)!.window;
  const plot = { width, height: 530, gutter: 80, furniture: 'whole', axis: 'story', view } as const;
  const display = { ...DEFAULT_DISPLAY, options: getDiagramSettings(run), showsSteps: true };
  const traceIndex = getTraceIndex(trace, spans);
  return {
    ...computeLayout(traceIndex, plot, display),
    trace,
    find: getExchanges(traceIndex).find,
  };
}

export function drawFrames(run: OpenRun) {
  return getFrames(run).map((frame) => draw(run, openFrame(run, frame)));
}
