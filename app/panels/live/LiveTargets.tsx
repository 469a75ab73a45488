/** Provider that lets the topology and the timeline act on the live run. Shows menus and hints. */
import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { holdLive } from '../../session/live/controls.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { OverlayBoundary } from '../../ui/failures/Section.tsx';
import { LiveHandlersContext, type LiveHandlers } from '../topology/live-handlers.ts';
import { act, acting, closeMenu, openTarget } from './acting.ts';

const MenuAndHint = lazyComponent(async () => (await import('./overlays.tsx')).MenuAndHint, null);

const HANDLERS: LiveHandlers = {
  open: openTarget,
  hold: holdLive,
  partition: (groups, at) => void act(at, { type: 'partition', groups }),
};

export function LiveTargets({ children }: { readonly children: ReactNode }) {
  const { menu, hint } = useStore(acting);
  useEffect(() => {
    // A visitor who only watches never needs the menus.
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerdown', 'keydown'])
      addEventListener(type, MenuAndHint.preload, { once: true, signal: listening.signal });
    return () => {
      listening.abort();
      closeMenu();
    };
  }, []);
  return (
    <LiveHandlersContext value={HANDLERS}>
      {children}
      {(menu || hint) && (
        <OverlayBoundary about={menu ?? hint} onFail={closeMenu}>
          <MenuAndHint />
        </OverlayBoundary>
      )}
    </LiveHandlersContext>
  );
}
