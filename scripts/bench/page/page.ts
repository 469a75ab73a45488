/**
 * Browser side of the diagram benchmark. It pans and zooms the real diagram over a synthetic run of
 * any size, and draws a bare canvas as a baseline. The two alternate on one page, so that
 * background load affects them equally.
 */
import { takeDeferredTime } from './deferred-work.ts';
import type { Axis } from '../../../app/model/axis/axis.ts';
import { attachFigure } from '../../../app/model/figure/figure.ts';
import { onEveryFrame } from '../../../app/ui/page/frames.ts';
import { fetchGestures } from '../../../app/timeline/Surface.tsx';
import { MountedDiagram, type MountedRun } from '../../../app/timeline/testing/mounted.tsx';
import { repeatTrace, syntheticTrace } from '../../../app/timeline/testing/synthetic.ts';
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';

export interface RunCase {
  readonly events: number;
  readonly axis: Axis;
}

export interface Effort {
  readonly rounds: number;
  /** Frames per turn. A turn measures one diagram or the bare canvas. */
  readonly frames: number;
}

export interface FrameTimes {
  /** Milliseconds of work per frame: input, layout, paint and deferred tasks. */
  readonly work: readonly number[];
  /** Milliseconds from one frame to the next. */
  readonly intervals: readonly number[];
}

export interface FrameResults {
  readonly timelines: readonly FrameTimes[];
  readonly bare: FrameTimes;
}

declare global {
  var bench: {
    /** Samples the milliseconds from receiving a trace to drawing its diagram. */
    onScreen(run: RunCase): Promise<readonly number[]>;
    /** Pans and zooms over these runs, alternating with a bare canvas. */
    turns(cases: readonly RunCase[], effort: Effort): Promise<FrameResults>;
  };
}

/** Frames to ignore at the start of each turn, while the new diagram settles. */
const SETTLING_FRAMES = 8;
const SAMPLES = 3;

globalThis.bench = { onScreen, turns };

const MAX_GENERATED_EVENTS = 100_000;

function generateTrace(events: number): TraceData {
  const once = syntheticTrace({ events: Math.min(events, MAX_GENERATED_EVENTS), nodes: 8 });
  return events > MAX_GENERATED_EVENTS
    ? repeatTrace(once, Math.round(events / MAX_GENERATED_EVENTS))
    : once;
}

/** The story has a step in every tenth of the run, so that the figure is as large as it can be. */
function openRun(data: TraceData, axis: Axis): MountedRun {
  const trace = openTrace(data);
  const spans = computeSpans(trace);
  if (axis === 'story') {
    const beats = Array.from({ length: 10 }, (_, n) => {
      return { text: '', event: Math.floor((trace.length * n) / 10) };
    });
    attachFigure({ trace, spans, beats, verdicts: [] }, null);
  }
  return { trace, spans, axis };
}

function getContainer(): Element {
  const found = document.querySelector('#timeline');
  if (!found) throw new Error('The benchmark page has no container for the diagram.');
  return found;
}

async function onScreen({ events, axis }: RunCase): Promise<readonly number[]> {
  const times: number[] = [];
  for (let arrival = 0; arrival < SAMPLES; arrival++) {
    const data = generateTrace(events);
    const diagram = new MountedDiagram(getContainer());
    await waitTwoFrames();
    const started = performance.now();
    const run = openRun(data, axis);
    openMoments(run.trace, run.spans);
    diagram.show(run);
    await waitForPaint();
    times.push(performance.now() - started);
    diagram.close();
  }
  return times;
}

async function turns(cases: readonly RunCase[], { rounds, frames }: Effort): Promise<FrameResults> {
  const runs = cases.map(({ events, axis }) => openRun(generateTrace(events), axis));
  const timelines = runs.map(() => new FrameTimer());
  const bare = new FrameTimer();
  const diagram = new MountedDiagram(getContainer());
  await fetchGestures();
  for (let round = 0; round < rounds; round++) {
    for (const [number, run] of runs.entries()) {
      diagram.show(run);
      await waitTwoFrames();
      await timelines[number]?.take(frames, (frame) => diagram.turn(round * frames + frame));
      await bare.take(frames, drawLines());
    }
  }
  diagram.close();
  return { timelines, bare };
}

/** Lanes on the bare canvas, as many as in the synthetic runs. */
const LANES = 8;

/** Baseline cost of a canvas on this machine: 5,000 precomputed lines between lanes. */
function drawLines(): (frame: number) => void {
  const canvas = document.querySelector<HTMLCanvasElement>('body > canvas');
  const brush = canvas?.getContext('2d');
  if (!canvas || !brush) throw new Error('The benchmark page has no canvas.');
  const width = 1000;
  const height = 600;
  if (canvas.width !== width) {
    canvas.width = width;
    canvas.height = height;
  }
  const gap = height / LANES;
  const lines = Array.from({ length: 5000 }, (_, i) => {
    return { x: (i * 7919) % width, y: (i % (LANES - 1)) * gap };
  });
  return (frame) => {
    brush.clearRect(0, 0, width, height);
    brush.beginPath();
    for (const { x, y } of lines) {
      brush.moveTo(x, y);
      brush.lineTo(x + (frame % gap), y + gap);
    }
    brush.stroke();
  };
}

class FrameTimer implements FrameTimes {
  readonly work: number[] = [];
  readonly intervals: number[] = [];

  /**
   * Measures one turn. A frame's work is the time in the page's frame loop, plus the deferred tasks
   * that run before the next frame.
   */
  take(frames: number, edit: (frame: number) => void): Promise<void> {
    return new Promise((resolve) => {
      let frame = 0;
      let last = 0;
      let work = 0;
      onEveryFrame((now) => {
        const deferred = takeDeferredTime();
        const started = performance.now();
        if (frame > SETTLING_FRAMES) {
          this.intervals.push(now - last);
          this.work.push(work + deferred);
        }
        last = now;
        edit(frame);
        afterThisFrame(() => (work = performance.now() - started));
        if (++frame < frames) return true;
        afterThisFrame(resolve);
        return false;
      });
    });
  }
}

/** Runs `act` after the current frame's layout and drawing. */
function afterThisFrame(act: () => void): void {
  void Promise.resolve().then(act);
}

function waitForPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => afterThisFrame(resolve)));
}

async function waitTwoFrames(): Promise<void> {
  await waitForPaint();
  await waitForPaint();
}
