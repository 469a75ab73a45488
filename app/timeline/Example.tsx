/** Guide to reading the diagram: a small example run with an explanation of each mark. */
import { useCallback, useMemo, useRef, useSyncExternalStore } from 'react';
import { lightCone } from '../../sim-core/trace/causality.ts';
import type { Spans } from '../../sim-core/trace/spans.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Brush } from '../model/canvas/brush.ts';
import { Layer } from '../model/canvas/Layer.tsx';
import { onPalette, palette } from '../model/canvas/palette.ts';
import { getTimeScale } from '../model/axis/time-scale.ts';
import { getTraceIndex } from '../model/trace-index/trace-index.ts';
import { fit } from '../model/axis/view.ts';
import { useSize, type Size } from '../ui/page/use-size.ts';
import { computeLayout } from './layout.ts';
import { buildLegend } from './legend.ts';
import { Entry } from './Legend.tsx';
import { paint } from './paint.ts';
import type { Scene } from './scene.ts';
import { DEFAULT_DISPLAY } from './plot/drawing.ts';
import styles from './example.module.css';

/** Explanations by legend kind, in reading order. */
const MEANINGS: Readonly<Record<string, string>> = {
  request: 'A message, from sender to receiver. Time runs from left to right.',
  reply: 'The reply to a message.',
  lost: 'This message never arrived.',
  ok: 'A client’s call, from invocation to response.',
  unknown: 'This call got no response. It may or may not have been executed.',
  selection: 'The event that you clicked.',
  past: 'Its light cone: everything that could have caused it …',
  future: '… and everything it could affect. All other events are concurrent with it.',
};

export interface ExampleProps {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Index of the event to show as selected. */
  readonly selection: number;
}

export function Example({ trace, spans, selection }: ExampleProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const scene = useMemo(() => {
    const view = fit(getTimeScale(trace));
    const options = {
      ...(size ?? INITIAL_SIZE),
      view,
      furniture: 'whole',
      gutter: GUTTER,
    } as const;
    const display = { ...DEFAULT_DISPLAY, selection, cone: lightCone(trace, selection) };
    return computeLayout(getTraceIndex(trace, spans), options, display);
  }, [trace, spans, selection, size]);
  const legend = new Map(buildLegend(scene).map((item) => [item.kind, item]));
  return (
    <>
      <p className={styles['words']}>
        Each lane is a process, and time runs from left to right. A dot is an event.
      </p>
      <div ref={box} className={styles['example']} style={{ height: HEIGHT }} aria-hidden>
        {size && <ExampleCanvas scene={scene} size={size} />}
        {scene.lanes.map(({ name, y }) => (
          <span key={name} style={{ top: y }}>
            {name}
          </span>
        ))}
      </div>
      <dl className={styles['meanings']}>
        {Object.entries(MEANINGS).map(([kind, meaning]) => {
          const item = legend.get(kind);
          return (
            item && (
              <div key={kind}>
                <dt>
                  <Entry {...item} />
                </dt>
                <dd>{meaning}</dd>
              </div>
            )
          );
        })}
      </dl>
    </>
  );
}

const HEIGHT = 210;
const GUTTER = 62;
/** Size to use until the element is measured. */
const INITIAL_SIZE: Size = { width: 560, height: HEIGHT };

function ExampleCanvas({ scene, size }: { readonly scene: Scene; readonly size: Size }) {
  const colors = useSyncExternalStore(onPalette, palette);
  const draw = useCallback((brush: Brush) => paint(brush, scene, colors), [scene, colors]);
  return <Layer {...size} draw={draw} />;
}
