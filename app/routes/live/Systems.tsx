/** The tabs of the live systems. A tab returns to the run that the user left there. */
import { useStore } from 'zustand';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { live } from '../../session/live/live.ts';
import { presenting } from '../../session/presenting.ts';
import { linkToSystem } from '../../session/live/left-runs.ts';
import styles from './header.module.css';

export function Systems() {
  const isPresented = useStore(presenting, ({ on }) => on);
  const systems = useStore(live, (state) => state.systems);
  const shown = useStore(live, ({ spec }) => spec?.scenario);
  if (systems.length === 0) return null;
  return (
    <nav className={styles['systems']} aria-label="Live systems">
      {systems.map((system) => (
        <a
          key={system.id}
          href={system.id === shown ? undefined : linkToSystem(system.id, isPresented)}
          title={system.setting}
          aria-current={system.id === shown ? 'page' : undefined}
        >
          {getShortName(system)}
        </a>
      ))}
    </nav>
  );
}

/** Returns the word of the title that the id names: "KVS" for `live/kvs`. */
function getShortName({ id, title }: LessonCard): string {
  const name = id.slice(id.indexOf('/') + 1);
  const word = title.split(/\W+/).find((one) => one.toLowerCase() === name) ?? name;
  return word.replace(/^./, (letter) => letter.toUpperCase());
}
