/** Searchable table of events as sentences. Internal events are shown on request. */
import { useId, useMemo } from 'react';
import { useStore } from 'zustand';
import { count as counted, grouped } from '../../../sim-core/base/numbers-in-words.ts';
import { timeWords } from '../../../sim-core/base/time.ts';
import { chooseEvent } from '../../editing/do.ts';
import { Moment } from '../../controls/Moment.tsx';
import { sentenceOf, whoIn } from '../../words/sentences.ts';
import { inspectedEvent, player, showAll } from '../../session/player.ts';
import { countUpTo } from '../../axis/steps.ts';
import type { ToldEvent } from '../../../sim-core/trace/trace.ts';
import { pictureOf } from '../../run/lesson-picture.ts';
import { nowHeld } from '../../survey/held.ts';
import { surveyOf } from '../../survey/survey.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { parseFind, type Find } from './find.ts';
import { FindField } from './FindField.tsx';
import { FindHelp } from './FindHelp.tsx';
import { Grid } from '../../controls/grid/Grid.tsx';
import type { GridColumn } from '../../controls/grid/grid-props.ts';
import { strangersIn } from './search.ts';
import { PHONE, useMedia } from '../../page/use-media.ts';
import { useSearch, type Searched } from './use-search.ts';
import { Said } from '../../controls/Said.tsx';
import styles from './tables.module.css';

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
  const find = useMemo(() => parseFind(words), [words]);
  const searched = useFound(trace, find);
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
          const time = <Moment key="time" at={event.at} />;
          const what = whatIn(run, event);
          const number = <code key="event">{event.index}</code>;
          return phone ? [time, what] : [time, whoIn(event), what, number];
        }}
        text={(row) => {
          const event = trace.event(found[row] ?? 0);
          const [time, what] = [timeWords(event.at), whatIn(run, event)];
          return phone ? [time, what] : [time, whoIn(event), what, String(event.index)];
        }}
        onEnter={(row) => chooseEvent(run, found[row] ?? 0)}
        empty={searched.over ? `No event matches “${words}”.` : 'No matches yet.'}
      />
    </>
  );
}

/** Returns the event's sentence, plus the node's new stored value if the lesson shows one. */
function whatIn(run: OpenRecording, event: ToldEvent): string {
  const survey = surveyOf(run.trace, run.spans);
  return `${sentenceOf(event)}${nowHeld(survey, pictureOf(run, false), event.index)}`;
}

/** Selecting another event restarts the search only if the query refers to the selection. */
function useFound(trace: OpenRecording['trace'], find: Find): Searched {
  const all = useStore(player, (state) => state.all);
  const isAsked = find.terms.some((term) => term.by === 'cone' && term.of === null);
  const selected = useStore(player, (state) => (isAsked ? state.selected : null));
  return useSearch(trace, find, all, selected);
}

interface ToolsProps {
  readonly trace: OpenRecording['trace'];
  readonly find: Find;
  readonly searched: Searched;
}

function Tools({ trace, find, searched }: ToolsProps) {
  const all = useStore(player, (state) => state.all);
  const selected = useStore(player, (state) => state.selected);
  const id = useId();
  const trouble = [...find.errors, ...strangersIn(find, trace, selected)];
  return (
    <>
      <div className={styles['tools']}>
        <label className={styles['check']}>
          <input type="checkbox" checked={all} onChange={() => player.setState(showAll)} />
          Show all events
        </label>
        <FindField trace={trace} errorId={trouble.length > 0 ? id : undefined} />
        <Count searched={searched} asked={find.terms.length > 0} />
        <FindHelp trace={trace} />
      </div>
      {trouble.length > 0 && (
        <p id={id} role="status" className={styles['trouble']}>
          <Said text={trouble.join(' ')} />
        </p>
      )}
    </>
  );
}

function Count({ searched, asked }: { readonly searched: Searched; readonly asked: boolean }) {
  const { search, count, over } = searched;
  const words = asked ? `${grouped(count)} of ${grouped(search.among)}` : counted(count, 'event');
  return (
    <span className={styles['count']} role="status">
      {!over && (
        <progress className={styles['looking']} aria-label="Searching" value={search.done} />
      )}
      {over ? words : `${words} …`}
    </span>
  );
}
