/** Diagram overlays: chips for the selected tool and the previous run, and context menus. */
import { lazy, Suspense, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { load } from '../page/loads.ts';
import { Waits } from '../page/Waits.tsx';
import { Passing } from '../failures/Section.tsx';
import { player } from '../session/player.ts';
import { current } from '../session/current.ts';
import { hasRecipe, takesEdits, type OpenRecording } from '../run/open-run.ts';
import { GhostChip } from '../editing/GhostChip.tsx';
import { HeldHint } from '../editing/HeldHint.tsx';
import { holding, menuOver, showCommands } from '../editing/holding.ts';
import styles from './over-picture.module.css';

const HandMenu = lazy(load(() => import('../editing/HandMenu.tsx')));
const Commands = lazy(load(() => import('./keys/Commands.tsx')));

export interface OverPictureProps {
  readonly run: OpenRecording;
  readonly children: ReactNode;
}

export function OverPicture({ run, children }: OverPictureProps) {
  const drawn = useStore(player, ({ show }) => show === 'timeline');
  const alone = useStore(current, ({ comparedSpec }) => comparedSpec === null);
  return (
    <div className={styles['over']}>
      <div className={styles['chips']}>
        {takesEdits(run) && <HeldHint />}
        {drawn && alone && hasRecipe(run) && <GhostChip run={run} />}
      </div>
      {children}
    </div>
  );
}

/** Renders the context menu and the command palette, wherever in the lab they were opened. */
export function HandMenus({ run }: { readonly run: OpenRecording }) {
  const menu = useStore(holding, (state) => (takesEdits(run) ? menuOver(state, run) : null));
  const commands = useStore(holding, (state) => state.commands);
  return (
    <Passing about={menu ?? commands} onFail={() => holding.setState(showCommands(false))}>
      <Suspense fallback={<Waits />}>
        {menu && <HandMenu key={`${menu.at.x} ${menu.at.y}`} menu={menu} />}
        {commands && <Commands run={run} />}
      </Suspense>
    </Passing>
  );
}
