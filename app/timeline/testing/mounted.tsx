/**
 * Benchmark harness. Mounts the real diagram in its own element and sends it wheel events, to
 * measure the cost of gestures.
 */
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { Section } from '../../ui/failures/Section.tsx';
import { Timeline } from '../Timeline.tsx';
import type { Axis } from '../../model/axis/axis.ts';
import type { TimeView } from '../../model/axis/view.ts';
import type { TimelineProps } from '../props.ts';

export interface MountedRun {
  readonly trace: Trace;
  readonly spans: Spans;
  readonly axis: Axis;
}

/** Number of wheel steps from the whole run to a thousandth of it. */
const STEPS = 26;

export class MountedDiagram {
  private readonly root: Root;
  private shown: MountedRun | null = null;
  private view: TimeView | null = null;

  constructor(private readonly box: Element) {
    this.root = createRoot(box);
  }

  show(shown: MountedRun): void {
    this.shown = shown;
    this.view = null;
    this.draw();
  }

  close(): void {
    this.root.unmount();
  }

  /** Zooms in to a thousandth, pans, and zooms out again, to cover every density. */
  turn(frame: number): void {
    const phase = frame % (4 * STEPS);
    const inwards = phase < STEPS;
    const outwards = phase >= 2 * STEPS && phase < 3 * STEPS;
    const wheel = inwards || outwards ? { deltaY: inwards ? -150 : 150 } : { deltaX: 40 };
    const { left, top } = this.box.getBoundingClientRect();
    const where = { clientX: left + 400, clientY: top + 200, bubbles: true };
    const surface = this.box.querySelector('[role="img"]');
    assert(surface !== null, 'the diagram is on the page');
    surface.dispatchEvent(new WheelEvent('wheel', { ...wheel, ...where }));
  }

  private draw(): void {
    const { shown, view } = this;
    if (!shown) return;
    const onView = (next: TimeView | null): void => {
      this.view = next;
      this.draw();
    };
    const diagram = (
      <Section name="The diagram">
        <Timeline {...shown} {...STATIC_PROPS} view={view} onView={onView} />
      </Section>
    );
    flushSync(() => this.root.render(diagram));
  }
}

const noop = (): void => {};

/** Fixed props with no selection or highlights. Only the view changes. */
const STATIC_PROPS: Omit<TimelineProps, keyof MountedRun | 'view' | 'onView'> = {
  playhead: 0,
  selection: null,
  cone: null,
  verdicts: [],
  witness: [],
  tone: null,
  order: null,
  arrangement: null,
  previousRun: null,
  differs: null,
  onSelect: noop,
  onSeek: noop,
  onVerdict: noop,
  onArrange: noop,
  onTools: noop,
  describe: String,
};
