/** Side panels and their buttons. On a narrow screen a panel opens as a sheet. */
import { useRef, useState, type MouseEvent, type ReactNode } from 'react';
import { SideIcon } from '../../ui/controls/icons.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { openPanel, useIsPanelOpen } from '../../panels/open-panels.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { NARROW, useMedia } from '../../ui/page/use-media.ts';
import { WindowButton } from '../../ui/controls/OverlayButton.tsx';
import styles from './lab.module.css';
import controls from '../../ui/style/controls.module.css';
import { AfterDiagram } from '../../ui/controls/AfterDiagram.tsx';
import { Button } from '../../ui/controls/Button.tsx';

type SideName = 'story' | 'inspector' | 'editor';

export interface SideProps {
  readonly side: SideName;
  readonly children: ReactNode;
}

export const Splitter = lazyComponent(async () => (await import('./Splitter.tsx')).Splitter, null);

const TITLES = { story: 'Story', inspector: 'Inspector', editor: 'Editor' } as const;
const SIDES = { story: 'left', inspector: 'right', editor: 'left' } as const;

/** Renders nothing if the panel is collapsed or the screen is narrow. */
export function Side({ side, children }: SideProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const open = useIsPanelOpen(side);
  const narrow = useMedia(NARROW);
  if (narrow || !open) return null;
  return (
    <div className={styles[SIDES[side]]} ref={box}>
      <aside aria-label={TITLES[side]} tabIndex={0}>
        <AfterDiagram>{children}</AfterDiagram>
      </aside>
      <Splitter panel={side} label={`Width of the ${side}`} box={box} size={size} />
    </div>
  );
}

/** The playground's editor. On a narrow screen it is above the diagram. */
export function EditorSide({ children }: Pick<SideProps, 'children'>) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div className={styles['editor']} ref={box}>
      {children}
      <Splitter panel="editor" label="Width of the editor" box={box} size={size} />
    </div>
  );
}

/** Toggles the panel, or opens its sheet on a narrow screen. */
export function SideButton({ side, children }: SideProps) {
  const narrow = useMedia(NARROW);
  if (narrow) return <SideSheet side={side}>{children}</SideSheet>;
  return <PanelButton side={side} />;
}

export function PanelButton({ side }: Pick<SideProps, 'side'>) {
  const open = useIsPanelOpen(side);
  return (
    <Button
      look="icon"
      aria-label={TITLES[side]}
      aria-expanded={open}
      title={`${open ? 'Hide' : 'Show'} the ${side}`}
      onClick={() => openPanel(side, !open)}
    >
      <SideIcon side={SIDES[side]} open={open} />
    </Button>
  );
}

/** Selector for the controls in a sheet that navigate in the diagram. */
const NAVIGATING_CONTROLS = 'li button, [role="option"], [data-leaves-story]';

/** The sheet covers the diagram, so it closes when a story link moves the playhead. */
export function SideSheet({ side, children }: SideProps) {
  const [open, setOpen] = useState(false);
  const leave = ({ target }: MouseEvent): void => {
    if (side === 'story' && target instanceof Element && target.closest(NAVIGATING_CONTROLS)) {
      setOpen(false);
    }
  };
  return (
    <WindowButton
      button={{ className: controls['button'], children: TITLES[side] }}
      open={open}
      onOpenChange={setOpen}
      title={TITLES[side]}
      side={SIDES[side]}
    >
      <div onClick={leave}>{children}</div>
    </WindowButton>
  );
}
