/** Button that opens the Compare menu. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { current } from '../../session/current.ts';
import styles from './menu.module.css';
import controls from '../../ui/style/controls.module.css';

const Choices = lazyComponent(async () => (await import('./CompareChoices.tsx')).CompareChoices);

export function CompareMenu({ run }: { readonly run: OpenRun }) {
  const [open, setOpen] = useState(false);
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  return (
    <PopupButton
      button={{
        className: controls['button'],
        'data-on': isComparing || undefined,
        children: 'Compare',
      }}
      open={open}
      onOpenChange={setOpen}
      className={styles['menu']}
      aria-label="Compare with"
      align="end"
    >
      <Choices run={run} onChosen={() => setOpen(false)} />
    </PopupButton>
  );
}
