/** Invisible stand-in for a menu that is loading. The page is not idle while it is mounted. */
import { useEffectEvent, useLayoutEffect } from 'react';
import { PendingLoad } from '../page/PendingLoad.tsx';

/**
 * Cancels the menu if the user presses elsewhere or presses Escape. A menu that opened later would
 * take the focus, and so close whatever the user had opened since.
 */
export function PendingMenu({ onCancel }: { readonly onCancel: () => void }) {
  const cancel = useEffectEvent(onCancel);
  useLayoutEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    addEventListener('pointerdown', () => cancel(), options);
    addEventListener('keydown', ({ key }) => key === 'Escape' && cancel(), options);
    return () => listening.abort();
  }, []);
  return <PendingLoad />;
}
