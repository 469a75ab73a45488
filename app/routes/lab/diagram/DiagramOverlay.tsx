/** Diagram overlays: the chip for the previous run, the menu of actions and the palette. */
import { lazy, Suspense, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { load } from '../../../ui/page/loads.ts';
import { PendingLoad } from '../../../ui/page/PendingLoad.tsx';
import { PendingMenu } from '../../../ui/controls/PendingMenu.tsx';
import { OverlayBoundary } from '../../../ui/failures/Section.tsx';
import { player } from '../../../session/player.ts';
import { current } from '../../../session/current.ts';
import { hasSpec, isEditable, type OpenRecording } from '../../../model/run/open-run.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { HasActions } from '../../../timeline/actions.ts';
import {
  closeMenu,
  editorStore,
  getOpenMenu,
  showCommands,
} from '../../../panels/editing/editor-state.ts';
import styles from './over-diagram.module.css';

const PreviousRunChip = lazyComponent(
  async () => (await import('../../../panels/editing/PreviousRunChip.tsx')).PreviousRunChip,
  null,
);
const EditMenu = lazy(load(() => import('../../../panels/editing/EditMenu.tsx')));
const Commands = lazy(load(() => import('../keys/Commands.tsx')));

export interface DiagramOverlayProps {
  readonly run: OpenRecording;
  readonly children: ReactNode;
}

export function DiagramOverlay({ run, children }: DiagramOverlayProps) {
  const showsTimeline = useStore(player, ({ show }) => show === 'timeline');
  const isSingleRun = useStore(current, ({ comparedSpec }) => comparedSpec === null);
  return (
    <div className={styles['over']}>
      <div className={styles['chips']}>
        {showsTimeline && isSingleRun && hasSpec(run) && <PreviousRunChip run={run} />}
      </div>
      <HasActions value={isEditable(run)}>{children}</HasActions>
    </div>
  );
}

/** Renders the context menu and the command palette, wherever in the lab they were opened. */
export function EditMenus({ run }: { readonly run: OpenRecording }) {
  const menu = useStore(editorStore, (state) => (isEditable(run) ? getOpenMenu(state, run) : null));
  const commands = useStore(editorStore, (state) => state.commands);
  return (
    <OverlayBoundary
      about={menu ?? commands}
      onFail={() => editorStore.setState(showCommands(false))}
    >
      <Suspense fallback={<PendingMenu onCancel={() => editorStore.setState(closeMenu)} />}>
        {menu && <EditMenu key={JSON.stringify([menu.at, menu.target])} menu={menu} />}
      </Suspense>
      <Suspense fallback={<PendingLoad />}>{commands && <Commands run={run} />}</Suspense>
    </OverlayBoundary>
  );
}
