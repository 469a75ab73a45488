/** Button that opens the Compare menu. */
import { Popover } from 'radix-ui';
import { useState } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../controls/lazy-component.tsx';
import { Popup } from '../controls/Popup.tsx';
import type { OpenRun } from '../run/open-run.ts';
import { current } from '../session/current.ts';
import styles from './menu.module.css';
import controls from '../style/controls.module.css';

const Choices = lazyComponent(async () => (await import('./CompareChoices.tsx')).CompareChoices);

export function CompareMenu({ run }: { readonly run: OpenRun }) {
  const [open, setOpen] = useState(false);
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger className={controls['button'] ?? ''} data-on={isComparing || undefined}>
        Compare
      </Popover.Trigger>
      <Popup className={styles['menu']} aria-label="Compare with" align="end">
        <Choices run={run} onChosen={() => setOpen(false)} />
      </Popup>
    </Popover.Root>
  );
}
