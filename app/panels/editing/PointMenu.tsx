/** A menu that opens at a point of the screen, and returns the focus when it closes. */
import { DropdownMenu, Portal } from 'radix-ui';
import { useEffect, useEffectEvent, type FocusEventHandler, type ReactNode } from 'react';
import type { MenuPlace } from '../../timeline/actions.ts';
import { useMagnifiedStyle } from '../../ui/page/magnified.ts';
import { useRestoreFocus } from '../../ui/page/restore-focus.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import styles from './edit-menu.module.css';

export interface PointMenuProps {
  readonly at: MenuPlace;
  readonly name: string;
  readonly onClose: () => void;
  readonly onFocus?: FocusEventHandler<HTMLElement>;
  readonly children: ReactNode;
}

export function PointMenu({ at, name, onClose, onFocus, children }: PointMenuProps) {
  const phone = useMedia(PHONE);
  const style = useMagnifiedStyle();
  useRestoreFocus('[data-diagram]');
  useYieldToDiagram(at.opener !== undefined, onClose);
  return (
    <DropdownMenu.Root open modal={false} onOpenChange={(open) => !open && onClose()}>
      {/* The anchor has the window's coordinates, so it must not be magnified. */}
      <Portal.Root>
        <DropdownMenu.Trigger asChild>
          <span aria-hidden="true" className={styles['anchor']} style={{ left: at.x, top: at.y }} />
        </DropdownMenu.Trigger>
      </Portal.Root>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles['menu'] ?? ''}
          style={style}
          aria-label={name}
          // When placed beside the pointer, the menu can shift vertically until it is fully
          // visible.
          side={phone ? 'bottom' : 'right'}
          align="start"
          sideOffset={12}
          collisionPadding={8}
          onFocus={onFocus}
          onContextMenu={(event) => event.preventDefault()}
          onCloseAutoFocus={(event) => event.preventDefault()}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

const MENU_KEYS = /^(ArrowUp|ArrowDown|Enter|Escape|Tab|Shift|Control|Alt|Meta)$/;
/** Keys that the menu uses once an item has the focus. */
const ITEM_KEYS = /^(ArrowLeft|ArrowRight|Home|End| )$/;

/**
 * The user may have clicked only to select. The menu therefore closes for a zoom, and for a key
 * that it does not use, which then acts as a shortcut.
 */
function useYieldToDiagram(isEnabled: boolean, onClose: () => void): void {
  const onEvent = useEffectEvent((event: Event) => {
    const isIn = (role: string): boolean =>
      event.target instanceof Element && event.target.closest(`[role="${role}"]`) !== null;
    const isForMenu =
      event instanceof KeyboardEvent
        ? MENU_KEYS.test(event.key) || (isIn('menuitem') && ITEM_KEYS.test(event.key))
        : isIn('menu');
    // React removes the menu in a microtask, before the next listener gets the event.
    if (isEnabled && !isForMenu) onClose();
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['keydown', 'wheel', 'dblclick']) {
      addEventListener(type, (event) => onEvent(event), {
        capture: true,
        signal: listening.signal,
      });
    }
    return () => listening.abort();
  }, []);
}
