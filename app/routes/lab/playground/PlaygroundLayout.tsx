/** The screen of the playground without a run, and of an assignment: an editor beside a panel. */
import type { CSSProperties, ReactNode } from 'react';
import { useStore } from 'zustand';
import { Breadcrumb } from '../../../ui/controls/Breadcrumb.tsx';
import { ThemeSwitch } from '../../../ui/controls/ThemeSwitch.tsx';
import { Banners } from '../../../panels/notices/Banners.tsx';
import { panels } from '../../../panels/open-panels.ts';
import { EditorSide } from '../Side.tsx';
import styles from '../../playground/playground.module.css';

export interface PlaygroundLayoutProps {
  /** The link before the title. */
  readonly parent: ReactNode;
  readonly title: ReactNode;
  readonly editor: ReactNode;
  readonly children: ReactNode;
}

export function PlaygroundLayout(props: PlaygroundLayoutProps) {
  const { parent, title, editor, children } = props;
  const width = useStore(panels, (all) => all.editor.size);
  return (
    <div className={styles['page']} style={{ '--editor': width && `${width}px` } as CSSProperties}>
      <header>
        <Breadcrumb>{parent}</Breadcrumb>
        <h1>{title}</h1>
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        <EditorSide>{editor}</EditorSide>
        {children}
      </main>
    </div>
  );
}
