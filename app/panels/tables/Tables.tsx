/** Tabbed tables of a run: stored data, events, states, operations and verdicts. */
import { Tabs } from 'radix-ui';
import { useStore } from 'zustand';
import { unreachable } from '../../../sim-core/base/assert.ts';
import { Section } from '../../ui/failures/Section.tsx';
import { openTab, player, type Tab } from '../../session/player.ts';
import { getActiveTab, listTabs, tabTitle } from '../../session/tabs.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { EventsTable } from './EventsTable.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { OperationsTable } from './OperationsTable.tsx';
import { StatesTable } from './StatesTable.tsx';
import { VerdictsTable } from './VerdictsTable.tsx';
import styles from './tables.module.css';

const WaitsPanel = lazyComponent(async () => (await import('../waits/WaitsPanel.tsx')).default);
const Majorities = lazyComponent(
  async () => (await import('../systems/raft/MajoritiesPanel.tsx')).default,
);
const Stores = lazyComponent(async () => (await import('../systems/Stores.tsx')).default);

export function Tables({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const tabs = listTabs(trace);
  const tab = useStore(player, (state) => getActiveTab(state, trace));
  return (
    <Tabs.Root
      className={styles['tables'] ?? ''}
      value={tab}
      onValueChange={(chosen) => {
        const known = tabs.find((one) => one === chosen);
        if (known) player.setState(openTab(known));
      }}
    >
      <Tabs.List className={styles['tabs'] ?? ''} aria-label="Tables">
        {tabs.map((one) => (
          <Tabs.Trigger
            key={one}
            value={one}
            onMouseDown={(event) => {
              leaveFocus(event);
              if (event.button === 0) player.setState(openTab(one));
            }}
          >
            {tabTitle(one, trace)}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      {tabs.map((one) => (
        // The panel's content takes the focus instead.
        <Tabs.Content key={one} value={one} tabIndex={-1}>
          <Section name="This table" about={run}>
            <Table tab={one} run={run} />
          </Section>
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}

function Table({ tab, run }: { readonly tab: Tab; readonly run: OpenRecording }) {
  switch (tab) {
    case 'store':
      return <Stores run={run} />;
    case 'waits':
      return <WaitsPanel run={run} />;
    case 'majorities':
      return <Majorities run={run} />;
    case 'events':
      return <EventsTable run={run} />;
    case 'state':
      return <StatesTable run={run} />;
    case 'operations':
      return <OperationsTable run={run} />;
    case 'verdicts':
      return <VerdictsTable run={run} />;
    default:
      return unreachable(tab);
  }
}
