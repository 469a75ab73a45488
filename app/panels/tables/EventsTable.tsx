/** Searchable table of events as sentences. Internal events are shown on request. */
import { useId, useMemo } from 'react';
import { useStore } from 'zustand';
import { count as counted, formatNumber } from '../../../sim-core/base/text/format.ts';
import { Timestamp } from '../../ui/controls/Timestamp.tsx';
import { describeEvent } from '../../model/text/sentences.ts';
import { goTo, inspectedEvent, player, toggleAll } from '../../session/player.ts';
import { countUpTo } from '../../model/axis/steps.ts';
import type { DisplayEvent } from '../../../sim-core/trace/trace.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import { describeValueChange } from '../../model/trace-index/lane-values.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { parseQuery, type Query } from './query.ts';
import { FindField } from './FindField.tsx';
import { FindHelp } from './FindHelp.tsx';
import { Grid } from '../../ui/controls/grid/Grid.tsx';
import type { GridColumn } from '../../ui/controls/grid/grid-props.ts';
import { validateQuery } from './search.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import { useSearch, type SearchProgress } from './use-search.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { getContent, hasLogicalTime } from '../../../sim-core/trace/annotations.ts';
import { formatStep, formatTraceTime } from '../../model/text/trace-time.ts';
import styles from './tables.module.css';
import { getActor } from '../../../sim-core/trace/words/facts.ts';

const TIME: GridColumn = { title: 'Time', width: '88px' };
const WHAT: GridColumn = { title: 'What', width: 'minmax(0, 1fr)' };
const COLUMNS: readonly GridColumn[] = [
  TIME,
  { title: 'Where', width: 'minmax(56px, 110px)' },
  WHAT,
  { title: 'Event', width: '64px' },
];
/** Columns on a phone. The sentence already names the node. */
const FEW_COLUMNS: readonly GridColumn[] = [TIME, WHAT];

export function EventsTable({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const words = useStore(player, (state) => state.find);
  const find = useMemo(() => parseQuery(words, hasLogicalTime(trace.data)), [words, trace]);
  const searched = useMatches(trace, find);
  const { found } = searched.search;
  const current = useStore(player, (state) => countUpTo(found, inspectedEvent(state, trace)) - 1);
  const phone = useMedia(PHONE);
  return (
    <>
      <Tools trace={trace} find={find} searched={searched} />
      <Grid
        label="Events"
        columns={phone ? FEW_COLUMNS : COLUMNS}
        count={searched.count}
        current={current}
        keyOf={(row) => found[row] ?? -1}
        cells={(row) => {
          const event = trace.event(found[row] ?? 0);
          const time = <Timestamp key="time" at={event.at} step={formatStep(trace, event.at)} />;
          const sentence = describeRow(run, event);
          const number = <code key="event">{event.index}</code>;
          return phone ? [time, sentence] : [time, getActor(event), sentence, number];
        }}
        text={(row) => {
          const event = trace.event(found[row] ?? 0);
          const time = formatTraceTime(trace, event.at);
          const sentence = describeRow(run, event);
          return phone ? [time, sentence] : [time, getActor(event), sentence, String(event.index)];
        }}
        onEnter={(row) => player.setState(goTo(found[row] ?? 0, run.trace))}
        empty={searched.over ? `No event matches “${words}”.` : 'No matches yet.'}
      />
    </>
  );
}

/** Returns the event's sentence, plus the node's new stored value if the lesson shows one. */
function describeRow(run: OpenRecording, event: DisplayEvent): string {
  const traceIndex = getTraceIndex(run.trace, run.spans);
  return (
    describeEvent(run.trace, event.index) +
    describeValueChange(traceIndex, getDiagramSettings(run), event.index)
  );
}

/**
 * Searches the events. Selecting another event restarts the search only if the query refers to the
 * selection.
 */
function useMatches(trace: OpenRecording['trace'], find: Query): SearchProgress {
  const all = useStore(player, (state) => state.all);
  const usesSelection = find.terms.some((term) => term.by === 'cone' && term.of === null);
  const selected = useStore(player, (state) => (usesSelection ? state.selected : null));
  return useSearch(trace, find, all, selected);
}

interface ToolsProps {
  readonly trace: OpenRecording['trace'];
  readonly find: Query;
  readonly searched: SearchProgress;
}

function Tools({ trace, find, searched }: ToolsProps) {
  const all = useStore(player, (state) => state.all);
  const selected = useStore(player, (state) => state.selected);
  const id = useId();
  const errors = [...find.errors, ...validateQuery(find, trace, selected)];
  return (
    <>
      <div className={styles['tools']}>
        {getContent(trace.data) === 'messages' && (
          <label className={styles['check']}>
            <input type="checkbox" checked={all} onChange={() => player.setState(toggleAll)} />
            Show all events
          </label>
        )}
        <FindField trace={trace} errorId={errors.length > 0 ? id : undefined} />
        <Count searched={searched} asked={find.terms.length > 0} />
        <FindHelp trace={trace} />
      </div>
      {errors.length > 0 && (
        <p id={id} role="status" className={styles['trouble']}>
          <SafeText text={errors.join(' ')} />
        </p>
      )}
    </>
  );
}

function Count({
  searched,
  asked,
}: {
  readonly searched: SearchProgress;
  readonly asked: boolean;
}) {
  const { search, count, over } = searched;
  const words = asked
    ? `${formatNumber(count)} of ${formatNumber(search.among)}`
    : counted(count, 'event');
  return (
    <span className={styles['count']} role="status">
      {!over && (
        <progress className={styles['looking']} aria-label="Searching" value={search.done} />
      )}
      {over ? words : `${words} …`}
    </span>
  );
}
