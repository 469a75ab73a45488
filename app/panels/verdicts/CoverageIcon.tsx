/**
 * Coverage icon: closed if exhaustive, cut off if depth-bounded, threads if sampled. Always show it
 * with a text label.
 */
import type { Coverage } from '../../../sim-core/lesson/coverage.ts';

export function CoverageIcon({ on }: Pick<Coverage, 'on'>) {
  return (
    <svg
      width="24"
      height="16"
      viewBox="0 0 24 16"
      fill="none"
      stroke="currentColor"
      strokeWidth={on === 'seeds' ? 1 : 1.5}
      strokeLinejoin="round"
      aria-hidden="true"
    >
      <path
        d={SHAPES[on]}
        {...(on === 'seeds' ? {} : { fill: 'currentColor', fillOpacity: 0.2 })}
      />
      {on === 'depth' && <path d="M19 0v16" strokeDasharray="3 1.4" />}
    </svg>
  );
}

const SHAPES = {
  'all states': 'M1 8c8 0 9-6 14-6 4 0 5 5 8 6-3 1-4 6-8 6-5 0-6-6-14-6z',
  depth: 'M18 2C13 6 8 7.5 1 8c7 .5 12 2 17 6',
  seeds: 'M1 8c8 0 9-6 14-6 3 0 5 2 8 3M1 8c9 0 12-1.5 22 0M1 8c8 0 9 5 13 5 3 0 6-1 9-2',
} as const;
