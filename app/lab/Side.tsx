/** A panel beside the picture, or, where there is no room, a sheet; and the button for either. */
import { Dialog } from 'radix-ui';
import { useRef, useState, type MouseEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { SideIcon } from '../controls/icons.tsx';
import { useSize } from '../page/use-size.ts';
import { openPanel, panels } from './keys/panels.ts';
import { Splitter } from './Splitter.tsx';
import { NARROW, useMedia } from '../page/use-media.ts';
import { Window } from '../controls/Window.tsx';
import styles from './lab.module.css';
import controls from '../style/controls.module.css';
import { AfterPicture } from '../controls/AfterPicture.tsx';

type SideName = 'story' | 'inspector';

export interface SideProps {
  readonly side: SideName;
  readonly children: ReactNode;
}

const TITLES = { story: 'Story', inspector: 'Inspector' } as const;
const WHERE = { story: 'left', inspector: 'right' } as const;

/** Nothing where it is folded, or where its button opens a sheet. */
export function Side({ side, children }: SideProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const open = useStore(panels, (state) => state[side].open ?? true);
  const narrow = useMedia(NARROW);
  if (narrow || !open) return null;
  return (
    <div className={styles[WHERE[side]]} ref={box}>
      <aside aria-label={TITLES[side]} tabIndex={0}>
        <AfterPicture>{children}</AfterPicture>
      </aside>
      <Splitter
        panel={side}
        label={`Width of the ${side === 'story' ? 'story' : 'inspector'}`}
        box={box}
        size={size}
      />
    </div>
  );
}

/** Folds the panel away and back; or opens its sheet. */
export function SideButton({ side, children }: SideProps) {
  const open = useStore(panels, (state) => state[side].open ?? true);
  const narrow = useMedia(NARROW);
  if (narrow) return <Sheet side={side}>{children}</Sheet>;
  return (
    <button
      type="button"
      className={controls['icon']}
      aria-label={TITLES[side]}
      aria-expanded={open}
      title={`${open ? 'Fold' : 'Show'} the ${side}`}
      onClick={() => openPanel(side, !open)}
    >
      <SideIcon side={WHERE[side]} open={open} />
    </button>
  );
}

/** What in a sheet leads to something in the picture. */
const LEAVING = 'li button, [data-leaves-story]';

/** The sheet closes when a link in the story leads to a moment: it would cover the picture. */
function Sheet({ side, children }: SideProps) {
  const [open, setOpen] = useState(false);
  const leave = ({ target }: MouseEvent): void => {
    if (side === 'story' && target instanceof Element && target.closest(LEAVING)) {
      setOpen(false);
    }
  };
  return (
    <Dialog.Root open={open} onOpenChange={setOpen}>
      <Dialog.Trigger className={controls['button'] ?? ''}>{TITLES[side]}</Dialog.Trigger>
      <Window title={TITLES[side]} side={WHERE[side]}>
        <div onClick={leave}>{children}</div>
      </Window>
    </Dialog.Root>
  );
}
