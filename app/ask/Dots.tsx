/** Dot plot of runs. Each dot links to its run, and the arrow keys move between dots. */
import { useRef, useState, type KeyboardEvent } from 'react';
import type { HowOften } from '../../sim-core/run/question.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { writeLink } from '../../sim-core/run/link.ts';
import { figure, type DotPicture, type RunDot } from './dot-layout.ts';
import { unmarked } from '../words/unmarked.ts';
import styles from './often.module.css';

export interface DotsProps extends DotPicture {
  readonly width: number;
  readonly height: number;
  readonly often: HowOften;
  /** Spec of the run that the user has seen. */
  readonly spec: RunSpec;
  readonly own: boolean;
}

export function Dots(props: DotsProps) {
  const { dots, radius, ticks, zero, baseline, width, height, often, spec, own } = props;
  const [here, setHere] = useState(0);
  const picture = useRef<SVGSVGElement>(null);
  const walk = (event: KeyboardEvent): void => {
    const next = placeAfter(event.key, here, dots.length);
    if (next === null) return;
    event.preventDefault();
    setHere(next);
    picture.current?.querySelectorAll('a')[next]?.focus();
  };
  return (
    <svg
      ref={picture}
      className={styles['dots']}
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={`${dots.length} runs, each a link`}
      onKeyDown={walk}
    >
      {ticks.length > 0 && <path className={styles['axis']} d={`M0 ${baseline}H${width}`} />}
      {zero !== null && <path className={styles['zero']} d={`M${zero} 0V${baseline + 6}`} />}
      {ticks.map(({ x, text }) => (
        <text key={text} x={x} y={baseline + 18} textAnchor="middle">
          {text}
        </text>
      ))}
      {dots.map((dot, place) => (
        <a
          key={dot.seed}
          href={linkTo(spec, dot.seed)}
          // Open a new tab to keep the results on screen.
          target="_blank"
          rel="noopener"
          tabIndex={place === Math.min(here, dots.length - 1) ? 0 : -1}
          data-counts={dot.counts || undefined}
          aria-label={wordsOf(dot, often)}
          onFocus={() => setHere(place)}
        >
          <title>{wordsOf(dot, often)}</title>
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
  return writeLink({ spec: { ...spec, seed }, view: { ask: false } });
}

function wordsOf({ seed, counts, measure }: RunDot, { yes, no, by }: HowOften): string {
  const when = by && measure !== null ? `, ${figure(measure, by.unit)}` : '';
  return unmarked(`Seed ${seed}: ${counts ? yes : no}${when}`);
}

function placeAfter(key: string, here: number, of: number): number | null {
  if (key === 'ArrowRight' || key === 'ArrowDown') return Math.min(here + 1, of - 1);
  if (key === 'ArrowLeft' || key === 'ArrowUp') return Math.max(here - 1, 0);
  return key === 'Home' ? 0 : key === 'End' ? of - 1 : null;
}
