/** Provider that lets the topology and the timeline act on the live run. Shows menus and hints. */
import { useEffect, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { holdLive } from '../../session/live/controls.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { OverlayBoundary } from '../../ui/failures/Section.tsx';
import { drawOnNextFrame } from '../../ui/page/frames.ts';
import { LiveHandlersContext, type LiveHandlers } from '../topology/live-handlers.ts';
import { act, acting, closeMenu, openTarget } from './acting.ts';
import styles from './menu.module.css';

const LiveMenu = lazyComponent(async () => (await import('./overlays.tsx')).LiveMenu, null);

const HANDLERS: LiveHandlers = {
  open: openTarget,
  hold: holdLive,
  partition: (groups, at) => void act(at, { type: 'partition', groups }),
};

export function LiveTargets({ children }: { readonly children: ReactNode }) {
  const menu = useStore(acting, (state) => state.menu);
  useEffect(() => {
    drawOnNextFrame(LiveMenu.preload);
    return closeMenu;
  }, []);
  const overlays = (
    <div>
      {menu && (
        <OverlayBoundary key={menu.id} onFail={closeMenu}>
          <LiveMenu menu={menu} />
        </OverlayBoundary>
      )}
      <Hint />
    </div>
  );
  return (
    <LiveHandlersContext value={HANDLERS}>
      {children}
      {createPortal(overlays, document.body)}
    </LiveHandlersContext>
  );
}

/** The hint stays until the user's next gesture. */
function Hint() {
  const hint = useStore(acting, (state) => state.hint);
  useEffect(() => {
    const listening = new AbortController();
    const hide = (): void => acting.setState({ hint: null });
    for (const type of ['pointerdown', 'keydown', 'hashchange'])
      addEventListener(type, hide, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, []);
  if (!hint) return null;
  const { x, y } = hint.at;
  const left = `clamp(8px, ${x}px - var(--width) / 2, 100vw - var(--width) - 8px)`;
  const down = y > innerHeight / 2 ? { bottom: innerHeight - y + 40 } : { top: y + 12 };
  return (
    <p role="alert" className={styles['hint']} style={{ left, ...down }}>
      <SafeText text={hint.text} />
    </p>
  );
}
