/** The live screen's menu, hint and completions. They load with the user's first gesture. */
import { Popover, Portal } from 'radix-ui';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { CompletionList, type CompletionListProps } from '../../ui/controls/CompletionList.tsx';
import type { Completions } from '../../../sim-core/run/live/completion.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { acting } from './acting.ts';
import { LiveMenu } from './LiveMenu.tsx';
import styles from './menu.module.css';

export function MenuAndHint() {
  const menu = useStore(acting, (state) => state.menu);
  return (
    <Portal.Root>
      {menu && <LiveMenu key={menu.id} menu={menu} />}
      <Hint />
    </Portal.Root>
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

interface CompletionPopupProps extends CompletionListProps<Completions['items'][number]> {
  readonly field: HTMLElement;
}

export function CompletionPopup({ field, ...list }: CompletionPopupProps) {
  return (
    <Popover.Root open modal={false}>
      <Popover.Anchor virtualRef={{ current: field }} />
      <CompletionList {...list} />
    </Popover.Root>
  );
}
