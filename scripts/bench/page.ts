/**
 * Browser side of the diagram benchmark. It pans and zooms the real diagram over a synthetic run of
 * any size, and draws a bare canvas as a baseline. The two alternate on one page, so that
 * background load affects them equally.
 */
import { putOff } from './put-off.ts';
import { onEveryFrame } from '../../app/page/frames.ts';
import { fetchGestures } from '../../app/timeline/Surface.tsx';
import { Mounted, type MountedRun } from '../../app/timeline/testing/mounted.tsx';
import { repeated, syntheticTrace } from '../../app/timeline/testing/synthetic.ts';
import type { TraceData } from '../../sim-core/trace/columns.ts';
import { openMoments } from '../../sim-core/trace/moment.ts';
import { spansOf } from '../../sim-core/trace/spans.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';

export interface FrameTimes {
  /** Milliseconds of work per frame: input, layout, paint and deferred tasks. */
  readonly work: readonly number[];
  /** Milliseconds from one frame to the next. */
  readonly intervals: readonly number[];
}

export interface Turns {
  readonly timelines: readonly FrameTimes[];
  readonly bare: FrameTimes;
}

declare global {
  var bench: {
    /** Samples the milliseconds from receiving a trace to drawing its diagram. */
    onScreen(events: number): Promise<readonly number[]>;
    /** Pans and zooms over runs of these sizes, alternating with a bare canvas. */
    turns(sizes: readonly number[]): Promise<Turns>;
  };
}

/** Frames per turn. */
const FRAMES = 70;
const ROUNDS = 3;
/** Frames to ignore at the start of each turn, while the new diagram settles. */
const SETTLING = 8;
const ARRIVALS = 3;

globalThis.bench = { onScreen, turns };

const MADE_AT_ONCE = 100_000;

function dataOf(events: number): TraceData {
  const once = syntheticTrace({ events: Math.min(events, MADE_AT_ONCE), nodes: 8 });
  return events > MADE_AT_ONCE ? repeated(once, Math.round(events / MADE_AT_ONCE)) : once;
}

function opened(data: TraceData): MountedRun {
  const trace = openTrace(data);
  return { trace, spans: spansOf(trace) };
}

function box(): Element {
  const found = document.querySelector('#timeline');
  if (!found) throw new Error('The benchmark page has no container for the diagram.');
  return found;
}

async function onScreen(events: number): Promise<readonly number[]> {
  const times: number[] = [];
  for (let arrival = 0; arrival < ARRIVALS; arrival++) {
    const data = dataOf(events);
    const picture = new Mounted(box());
    await twoFrames();
    const started = performance.now();
    const run = opened(data);
    openMoments(run.trace, run.spans);
    picture.show(run);
    await painted();
    times.push(performance.now() - started);
    picture.close();
  }
  return times;
}

async function turns(sizes: readonly number[]): Promise<Turns> {
  const runs = sizes.map((events) => opened(dataOf(events)));
  const timelines = runs.map(() => new Times());
  const bare = new Times();
  const picture = new Mounted(box());
  await fetchGestures();
  for (let round = 0; round < ROUNDS; round++) {
    for (const [number, run] of runs.entries()) {
      picture.show(run);
      await twoFrames();
      await timelines[number]?.take((frame) => picture.turn(round * FRAMES + frame));
      await bare.take(drawLines());
    }
  }
  picture.close();
  return { timelines, bare };
}

/** Lanes on the bare canvas, as many as in the synthetic runs. */
const LANES = 8;

/** Baseline cost of a canvas on this machine: 5,000 precomputed lines between lanes. */
function drawLines(): (frame: number) => void {
  const canvas = document.querySelector<HTMLCanvasElement>('body > canvas');
  const brush = canvas?.getContext('2d');
  if (!canvas || !brush) throw new Error('The benchmark page has no canvas.');
  const [width, height] = [1000, 600];
  if (canvas.width !== width) [canvas.width, canvas.height] = [width, height];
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

class Times implements FrameTimes {
  readonly work: number[] = [];
  readonly intervals: number[] = [];

  /**
   * Measures one turn. Work is the whole of the page's frame loop, plus the deferred tasks that run
   * before the next frame.
   */
  take(edit: (frame: number) => void): Promise<void> {
    return new Promise((resolve) => {
      let frame = 0;
      let last = 0;
      let work = 0;
      onEveryFrame((now) => {
        const late = putOff();
        const started = performance.now();
        if (frame > SETTLING) {
          this.intervals.push(now - last);
          this.work.push(work + late);
        }
        last = now;
        edit(frame);
        afterThisFrame(() => (work = performance.now() - started));
        if (++frame < FRAMES) return true;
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

function painted(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => afterThisFrame(resolve)));
}

async function twoFrames(): Promise<void> {
  await painted();
  await painted();
}
