/** Step diagram of a counterexample, numbered like its list of steps. */
import { useId, useMemo, useRef } from 'react';
import type { EventKind } from '../../../../sim-core/trace/event.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import styles from './counterexample.module.css';
import { arrowPath, layOutSteps, RADIUS } from './step-layout.ts';
import type { StepMark, Steps, StepScene } from './step-layout.ts';

export interface StepDiagramProps {
  readonly run: OpenRecording;
  readonly steps: Steps;
  readonly label: string;
}

/** The steps scroll horizontally if they do not fit. The node names stay in place. */
export function StepDiagram({ run, steps, label }: StepDiagramProps) {
  const plot = useRef<HTMLDivElement>(null);
  const width = useSize(plot)?.width ?? 0;
  const scene = useMemo(() => layOutSteps(run, steps, width), [run, steps, width]);
  return (
    <div className={styles['picture']}>
      <div className={styles['names']} aria-hidden="true">
        {scene.lanes.map(({ name, y }, row) => (
          <b key={name} style={{ marginTop: y - (scene.lanes[row - 1]?.y ?? -10) - 20 }}>
            {name}
          </b>
        ))}
      </div>
      <div
        ref={plot}
        className={styles['sheet']}
        role="img"
        aria-label={label}
        tabIndex={scene.width > width ? 0 : undefined}
      >
        <Drawing scene={scene} />
      </div>
      {scene.width > width && <small>Scroll right for more steps.</small>}
    </div>
  );
}

function Drawing({ scene }: { readonly scene: StepScene }) {
  const { width, height, lanes, steps, arrows } = scene;
  const id = useId();
  return (
    <svg width={width} height={height} aria-hidden="true">
      {['request', 'reply'].map((kind) => (
        <marker key={kind} id={`${id}${kind}`} {...HEAD}>
          <path d="M0 0l8 3.5L0 7z" className={styles['head']} data-kind={kind} />
        </marker>
      ))}
      {lanes.map(({ name, y }) => (
        <rect key={name} className={styles['lane']} y={y - 7} width={width} height={14} rx={3} />
      ))}
      {arrows.map((arrow, number) => {
        const kind = arrow.isReply ? 'reply' : 'request';
        return (
          <path
            key={number}
            className={styles['arrow']}
            data-kind={kind}
            d={arrowPath(arrow)}
            markerEnd={`url(#${id}${kind})`}
          />
        );
      })}
      {steps.map((step) => (
        <Step key={step.number} step={step} height={height} />
      ))}
    </svg>
  );
}

const HEAD = {
  markerWidth: 8,
  markerHeight: 7,
  refX: 7,
  refY: 3.5,
  orient: 'auto',
  markerUnits: 'userSpaceOnUse',
};

function Step({ step, height }: { readonly step: StepMark; readonly height: number }) {
  const { x, y, number, kind, isGlobal, isWitness } = step;
  const icon = ICONS[kind];
  return (
    <g
      className={styles['step']}
      transform={`translate(${x} ${y})`}
      data-witness={isWitness || undefined}
    >
      {isGlobal && <path className={styles['across']} d={`M0 0V${height - y}`} />}
      {icon && <path className={styles['sign']} data-kind={kind} d={icon} />}
      {isWitness ? (
        <rect x={-RADIUS} y={-RADIUS} width={2 * RADIUS} height={2 * RADIUS} rx={3} />
      ) : (
        <circle r={RADIUS} />
      )}
      <text y={4}>{number}</text>
    </g>
  );
}

const CROSS = 'M-4-25l8 8m0-8l-8 8';

/** Icons above steps that are not deliveries: a cross, a circular arrow, an hourglass. */
const ICONS: Partial<Record<EventKind, string>> = {
  crash: CROSS,
  lose: CROSS,
  restart: 'M4.5-22a4.6 4.6 0 1 0-1.2 4.2M5-26v4h-4',
  timerFired: 'M-3.5-25h7l-7 9h7z',
};
