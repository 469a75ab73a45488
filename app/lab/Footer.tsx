/** Lab footer: the playback controls, and the tables, which can be collapsed and resized. */
import { useRef, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { Section } from '../failures/Section.tsx';
import { player, START } from '../session/player.ts';
import { current } from '../session/current.ts';
import { findStoredData, getActiveTab } from '../session/tabs.ts';
import type { OpenRecording } from '../run/open-run.ts';
import { ChevronIcon } from '../controls/icons.tsx';
import { useSize } from '../page/use-size.ts';
import { lazyComponent } from '../controls/lazy-component.tsx';
import { LessonButtons } from './LessonButtons.tsx';
import { openPanel, panels } from './keys/panels.ts';
import { Splitter } from './Splitter.tsx';
import { AfterDiagram } from '../controls/AfterDiagram.tsx';
import { Transport } from './Transport.tsx';
import { SMALL, useMedia } from '../page/use-media.ts';
import styles from './foot.module.css';
import controls from '../style/controls.module.css';

const Tables = lazyComponent(async () => (await import('../panels/tables/Tables.tsx')).Tables);

const TALL: ReadonlySet<string> = new Set(['waits', 'majorities']);
const GRAPHICAL_SHAPES: ReadonlySet<string> = new Set(['ring', 'states', 'conditions']);

export function Footer({ run }: { readonly run: OpenRecording }) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const small = useMedia(SMALL);
  // A link that names a table opens the panel.
  const isTableRequested = useStore(
    player,
    ({ tab, find }) => tab !== START.tab || find !== START.find,
  );
  // A comparison needs the space for its two diagrams.
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  // Graphical tabs need more height: a ring, a wait-for graph or a state machine.
  const tall = useStore(player, (state) => {
    const tab = getActiveTab(state, run.trace);
    return (
      TALL.has(tab) ||
      (tab === 'store' && GRAPHICAL_SHAPES.has(findStoredData(run.trace)?.shape ?? ''))
    );
  });
  const open = useStore(
    panels,
    ({ tables }) => tables.open ?? (isTableRequested || !(small || isComparing)),
  );
  return (
    <footer className={styles['foot']}>
      {open && <Splitter panel="tables" label="Height of the tables" box={box} size={size} />}
      <div className={styles['row']}>
        <Section name="The playback controls" about={run}>
          <Transport run={run} />
        </Section>
        <div className={styles['buttons']}>
          <LessonButtons run={run} />
          <TablesToggle open={open} />
        </div>
      </div>
      <div
        className={styles['tables']}
        data-folded={!open || undefined}
        data-tall={tall || undefined}
        ref={box}
        onClick={expandOnTabClick}
      >
        <Section name="The tables" about={run}>
          <AfterDiagram>
            <Tables run={run} />
          </AfterDiagram>
        </Section>
      </div>
    </footer>
  );
}

function TablesToggle({ open }: { readonly open: boolean }) {
  return (
    <button
      type="button"
      className={controls['icon']}
      aria-label="Tables"
      aria-expanded={open}
      title={`${open ? 'Hide' : 'Show'} the tables`}
      onClick={() => openPanel('tables', !open)}
    >
      <ChevronIcon down={open} />
    </button>
  );
}

/** Choosing a tab expands the panel. */
function expandOnTabClick({ target }: MouseEvent): void {
  if (target instanceof Element && target.closest('[role="tab"]')) openPanel('tables');
}
