/** Dot plot of runs. Each dot links to its run, and the arrow keys move between dots. */
import { useRef, useState, type KeyboardEvent } from 'react';
import type { RateQuestion } from '../../../sim-core/lesson/question.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { upgradeSpec } from '../../../sim-core/spec/protocol-link.ts';
import { CURRENT_STAMP } from '../../../sim-core/spec/stamp.ts';
import { formatMeasure, type DotLayout, type RunDot } from './dot-layout.ts';
import { LAB_STAGE } from '../../model/run/stage.ts';
import { stripMarkup } from '../../../sim-core/base/text/strip-markup.ts';
import styles from './often.module.css';

export interface DotsProps extends DotLayout {
  readonly width: number;
  readonly height: number;
  readonly often: RateQuestion;
  /** Spec of the run that the user has seen. */
  readonly spec: RunSpec;
  readonly own: boolean;
}

export function Dots(props: DotsProps) {
  const { dots, radius, ticks, zero, baseline, width, height, often, spec, own } = props;
  const [focused, setFocused] = useState(0);
  const svg = useRef<SVGSVGElement>(null);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = nextIndex(event.key, focused, dots.length);
    if (next === null) return;
    event.preventDefault();
    setFocused(next);
    svg.current?.querySelectorAll('a')[next]?.focus();
  };
  return (
    <svg
      ref={svg}
      className={styles['dots']}
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={`${dots.length} runs, each a link`}
      onKeyDown={onKeyDown}
    >
      {ticks.length > 0 && <path className={styles['axis']} d={`M0 ${baseline}H${width}`} />}
      {zero !== null && <path className={styles['zero']} d={`M${zero} 0V${baseline + 6}`} />}
      {ticks.map(({ x, text }) => (
        <text key={text} x={x} y={baseline + 18} textAnchor="middle">
          {text}
        </text>
      ))}
      {dots.map((dot, index) => (
        <a
          key={dot.seed}
          href={linkTo(spec, dot.seed)}
          // Open a new tab to keep the results on screen.
          target="_blank"
          rel="noopener"
          tabIndex={index === Math.min(focused, dots.length - 1) ? 0 : -1}
          data-counts={dot.counts || undefined}
          aria-label={describeDot(dot, often)}
          onFocus={() => setFocused(index)}
        >
          <title>{describeDot(dot, often)}</title>
          <circle cx={dot.x} cy={dot.y} r={radius - 1} />
          {own && dot.seed === spec.seed && (
            <circle className={styles['own']} cx={dot.x} cy={dot.y} r={radius + 2.5} />
          )}
        </a>
      ))}
    </svg>
  );
}

function linkTo(spec: RunSpec, seed: number): string {
  const view = spec.code === undefined ? { ask: false } : { stage: LAB_STAGE };
  return writeLink({ spec: { ...upgradeSpec(spec), seed }, view, ...CURRENT_STAMP });
}

function describeDot({ seed, counts, measure }: RunDot, { yes, no, by }: RateQuestion): string {
  const when = by && measure !== null ? `, ${formatMeasure(measure, by.unit)}` : '';
  return stripMarkup(`Seed ${seed}: ${counts ? yes : no}${when}`);
}

function nextIndex(key: string, focused: number, of: number): number | null {
  if (key === 'ArrowRight' || key === 'ArrowDown') return Math.min(focused + 1, of - 1);
  if (key === 'ArrowLeft' || key === 'ArrowUp') return Math.max(focused - 1, 0);
  return key === 'Home' ? 0 : key === 'End' ? of - 1 : null;
}
