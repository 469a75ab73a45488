/** Keyboard shortcuts of a lesson's stages, including the keys of a presentation remote. */
import { useEffect, useEffectEvent } from 'react';
import { keyName } from '../../ui/page/key-name.ts';
import { current } from '../../session/current.ts';
import { present } from '../../session/presenting.ts';

/** Presentation remotes send the page keys or the arrow keys. */
export const ADVANCE_KEYS = ['n', 'pagedown', 'arrowright'];
export const BACK_KEYS = ['pageup', 'arrowleft'];

/** Returns the action of a key, if it has one. A focused control may need the key itself. */
export type KeyMap = (name: string, isOnControl: boolean) => (() => void) | undefined;

export function useStageKeys(findAction: KeyMap): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { target } = event;
    const isTaken = event.defaultPrevented || isEditable(target);
    if (isTaken || document.querySelector('[role="dialog"], [role="menu"]')) return;
    const name = keyName(event);
    const isOnControl = target instanceof Element && target.closest('button, a, input') !== null;
    const action = name === 'escape' ? () => present(false) : findAction(name, isOnControl);
    if (!action) return;
    event.preventDefault();
    // The previous move may still be loading its run.
    if (!current.getState().pending) action();
  });
  useEffect(() => {
    const listening = new AbortController();
    addEventListener('keydown', (event) => onKeyDown(event), { signal: listening.signal });
    return () => listening.abort();
  }, []);
}

function isEditable(target: EventTarget | null): boolean {
  if (target instanceof HTMLInputElement) return !['radio', 'checkbox'].includes(target.type);
  return target instanceof HTMLSelectElement;
}
