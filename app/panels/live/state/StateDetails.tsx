/** The lab's tables for a live run: the logs, the keys or the ring, or else the shown fields. */
import { useDeferredValue, memo } from 'react';
import { useStore } from 'zustand';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { getFormatter } from '../../../model/text/format-data.ts';
import { countLogs } from '../../../model/trace-index/logs/log-parts.ts';
import { live } from '../../../session/live/live.ts';
import { findStoredData } from '../../../session/tabs.ts';
import { JobRingPanel } from '../../systems/ring/JobRingPanel.tsx';
import { RowsTable } from '../../systems/RowsPanel.tsx';
import { listShownRows } from '../../systems/stored-rows.ts';
import Stores from '../../systems/Stores.tsx';
import { LogTable } from '../../topology/LogTable.tsx';
import styles from './state.module.css';

export function StateDetails() {
  const run = useDeferredValue(useStore(live, (state) => state.run));
  return <div className={styles['tables']}>{run && <Tables run={run} />}</div>;
}

const Tables = memo(function Tables({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const table = findStoredData(trace);
  const event = trace.length - 1;
  if (table?.shape === 'ring') return <JobRingPanel run={run} event={event} table={table} />;
  if (table) return <Stores run={run} />;
  if (countLogs(trace) > 0) return <LogTable run={run} event={event} />;
  return <RowsTable title="State" rows={listShownRows(run)} format={getFormatter(trace)} />;
});
