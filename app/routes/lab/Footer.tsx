/** Lab footer: the stepper, the playback controls, and the tables, which open on request. */
import { useRef } from 'react';
import { useStore } from 'zustand';
import { Section } from '../../ui/failures/Section.tsx';
import { current } from '../../session/current.ts';
import { player } from '../../session/player.ts';
import { findStoredData, getActiveTab, tabTitle } from '../../session/tabs.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import { Stepper } from '../../panels/stepper/Stepper.tsx';
import { ChevronIcon } from '../../ui/controls/icons.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { openPanel, useIsPanelOpen } from '../../panels/open-panels.ts';
import { Splitter } from './Side.tsx';
import { AfterDiagram } from '../../ui/controls/AfterDiagram.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { Transport } from './transport/Transport.tsx';
import { PHONE, ROOMY, useMedia } from '../../ui/page/use-media.ts';
import styles from './foot.module.css';

const Tables = lazyComponent(async () => (await import('../../panels/tables/Tables.tsx')).Tables);

const PairStepper = lazyComponent(
  async () => (await import('../../panels/compare/PairStepper.tsx')).PairStepper,
  null,
);

const TALL: ReadonlySet<string> = new Set(['waits', 'majorities']);
const GRAPHICAL_SHAPES: ReadonlySet<string> = new Set(['states', 'conditions']);

export function Footer({ run }: { readonly run: OpenRecording }) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const open = useIsPanelOpen('tables');
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  // Graphical tabs need more height: a wait-for graph or a state machine.
  const tall = useStore(player, (state) => {
    const tab = getActiveTab(state, run.trace);
    return (
      TALL.has(tab) ||
      (tab === 'store' && GRAPHICAL_SHAPES.has(findStoredData(run.trace)?.shape ?? ''))
    );
  });
  return (
    <footer className={styles['foot']}>
      {open && <Splitter panel="tables" label="Height of the tables" box={box} size={size} />}
      <div className={styles['controls']} data-comparing={isComparing || undefined}>
        {hasSpec(run) && (
          <Section name="The stepper" about={run}>
            {isComparing ? <PairStepper run={run} /> : <Stepper run={run} />}
          </Section>
        )}
        <div className={styles['row']}>
          <Section name="The playback controls" about={run}>
            <Transport run={run} isBrief={hasSpec(run)} />
          </Section>
          <TablesToggle run={run} open={open} isBrief={isComparing} />
        </div>
      </div>
      <div className={styles['tables']} hidden={!open} data-tall={tall || undefined} ref={box}>
        <Section name="The tables" about={run}>
          <AfterDiagram>
            <Tables run={run} />
          </AfterDiagram>
        </Section>
      </div>
    </footer>
  );
}

interface TablesToggleProps {
  readonly run: OpenRecording;
  readonly open: boolean;
  /** True to leave the width to the sentences of a comparison. */
  readonly isBrief: boolean;
}

/** The button names the run's own table, if it has one and the name fits: "KVS and Tables". */
function TablesToggle({ run: { trace }, open, isBrief }: TablesToggleProps) {
  const phone = useMedia(PHONE);
  const roomy = useMedia(ROOMY);
  const tab = getActiveTab({ tab: null, find: '' }, trace);
  return (
    <Button
      aria-expanded={open}
      title={`${open ? 'Hide' : 'Show'} the tables`}
      onClick={() => openPanel('tables', !open)}
    >
      {roomy && !isBrief && tab !== 'events' ? `${tabTitle(tab, trace)} and Tables` : 'Tables'}
      {!phone && <ChevronIcon down={open} />}
    </Button>
  );
}
