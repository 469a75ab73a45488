/**
 * Stored state of a run's nodes at the playhead. The trace's guide names the parts that hold the
 * state and declares the state's shape. Each shape has its own panel. `lessons.slow.test.ts` checks
 * every lesson against its guide.
 */
import { useStore } from 'zustand';
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { currentEvent, player } from '../../session/player.ts';
import { findStoredData } from '../../session/tabs.ts';
import { ConditionsPanel } from './proxy/ConditionsPanel.tsx';
import { EntriesPanel } from './store/EntriesPanel.tsx';
import { RowsPanel } from './RowsPanel.tsx';
import { SocketsPanel } from './shared/zeromq/SocketsPanel.tsx';
import { StatesPanel } from './queries/StatesPanel.tsx';
import { TreePanel } from './kvs/TreePanel.tsx';

export default function Stores({ run }: { readonly run: OpenRecording }) {
  const event = useStore(player, (state) => currentEvent(state, run.trace));
  const table = findStoredData(run.trace);
  switch (table?.shape) {
    // The topology shows a ring.
    case 'ring':
    case undefined:
      return null;
    case 'entries':
      return <EntriesPanel run={run} event={event} table={table} />;
    case 'tree':
      return <TreePanel run={run} event={event} table={table} />;
    case 'rows':
      return <RowsPanel run={run} event={event} table={table} />;
    case 'sockets':
      return <SocketsPanel run={run} event={event} />;
    case 'states':
      return <StatesPanel run={run} event={event} table={table} />;
    case 'conditions':
      return <ConditionsPanel run={run} event={event} table={table} />;
    default:
      return unreachable(table);
  }
}
