/** Topology legend. Lists only the marks that are currently visible. */
import { useStore } from 'zustand';
import { player } from '../../session/player.ts';
import { computeLegend, type LegendMark } from './scene/legend-items.ts';
import type { Stage } from './scene/scene.ts';
import styles from './topology.module.css';

export function Legend({ world }: { readonly world: Stage }) {
  const at = useStore(player, (state) => (state.playing ? null : state.at));
  const items = computeLegend(world, at);
  return (
    <ul className={styles.legend} aria-label="Legend">
      {items.map(({ mark, words }) => (
        <li key={`${mark} ${words}`}>
          <Swatch mark={mark} />
          {words}
        </li>
      ))}
    </ul>
  );
}

function Swatch({ mark }: { readonly mark: LegendMark }) {
  return (
    <svg className={styles.swatch} data-mark={mark} viewBox="0 0 18 18" aria-hidden="true">
      <path d={SWATCH_PATHS[mark]} />
    </svg>
  );
}

const DISC = 'M4.5 9a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0';

const TILE = 'M4.5 3h9v12h-9z';

const SWATCH_PATHS: Readonly<Record<LegendMark, string>> = {
  request: DISC,
  reply: DISC,
  held: 'M6.5 4v10M11.5 4v10',
  lost: 'M4.5 4.5l9 9M13.5 4.5l-9 9',
  'to be sent': TILE,
  'to be read': TILE,
  wall: 'M2 6h14M2 12h14M3 12l5-6M8 12l5-6M13 12l3-4',
  clogged: 'M1 9h16',
  broken: 'M1 9h16',
  timer: 'M9 2.5a6.5 6.5 0 1 1 -6.5 6.5',
  second: 'M9 2.5a6.5 6.5 0 1 1 -6.5 6.5',
};
