/** Table of every part's state at the playhead. Changes made by the last step are highlighted. */
import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { currentEvent, goTo, player } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { Grid } from '../../ui/controls/grid/Grid.tsx';
import type { GridColumn } from '../../ui/controls/grid/grid-props.ts';
import { ROW_OF_TWO_LINES } from '../../ui/controls/grid/rows.ts';
import { getStateRows, type FieldRow, type PartRow } from './state-rows.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import styles from './tables.module.css';
import controls from '../../ui/style/controls.module.css';

const WIDE = {
  columns: [
    { title: 'Node', width: 'minmax(70px, 130px)' },
    { title: 'Part', width: 'minmax(56px, 130px)' },
    { title: 'State', width: 'minmax(70px, 150px)' },
    { title: 'Data', width: 'minmax(0, 1fr)' },
  ] as readonly GridColumn[],
} as const;

/** Layout on a phone, with the data on a second line. */
const STACKED = {
  columns: [
    { title: 'Node', width: 'minmax(0, 1fr)' },
    { title: 'Part', width: 'minmax(0, 1fr)' },
    { title: 'State', width: 'minmax(0, 1fr)' },
    { title: 'Data', width: '' },
  ] as readonly GridColumn[],
  each: ROW_OF_TWO_LINES,
  stacked: true,
} as const;

export function StatesTable({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const event = useStore(player, (state) => Math.max(0, currentEvent(state, trace)));
  const all = useStore(player, (state) => state.all);
  const phone = useMedia(PHONE);
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  const rows = expandRows(getStateRows(run, event, all), opened);
  const isOpen = (row: number) => {
    const { part, field } = rows[row] ?? {};
    return part && !field && part.fields.length > 0 ? opened.has(part.key) : null;
  };
  const turn = (row: number) => setOpened(toggle(opened, rows[row]?.part.key ?? ''));
  return (
    <Grid
      label="States at the playhead"
      {...(phone ? STACKED : WIDE)}
      count={rows.length}
      current={-1}
      tree={{ level: (row) => (rows[row]?.field ? 2 : 1), isOpen, toggle: turn }}
      keyOf={(row) => getKey(rows[row])}
      cells={(row) => renderCells(rows[row], isOpen(row), phone)}
      text={(row) => formatCells(rows[row])}
      onEnter={(row) => player.setState(goTo(rows[row]?.part.step ?? 0, trace))}
      empty="No node has started yet."
    />
  );
}

/** A row for a part, or for one field of an expanded part. */
interface StateRow {
  readonly part: PartRow;
  readonly field: FieldRow | null;
}

function expandRows(parts: readonly PartRow[], opened: ReadonlySet<string>): readonly StateRow[] {
  return parts.flatMap((part) => {
    const fields = opened.has(part.key) ? part.fields : [];
    return [{ part, field: null }, ...fields.map((field) => ({ part, field }))];
  });
}

function toggle(opened: ReadonlySet<string>, key: string): ReadonlySet<string> {
  const others = [...opened].filter((one) => one !== key);
  return new Set(opened.has(key) ? others : [...others, key]);
}

function getKey(entry: StateRow | undefined): string {
  return `${entry?.part.key} ${entry?.field?.name ?? ''}`;
}

function renderCells(
  entry: StateRow | undefined,
  isOpen: boolean | null,
  phone: boolean,
): readonly ReactNode[] {
  if (!entry) return [];
  const { part, field } = entry;
  if (field) {
    const name = <code key="name">{field.name}</code>;
    const value = <Value key="value" {...field} />;
    // Align the stacked name and value on the left.
    return phone ? [name, '', '', value] : ['', name, '', value];
  }
  const arrow = isOpen === null ? '' : isOpen ? '▾' : '▸';
  return [
    <span key="node">
      <span className={styles['turn']} aria-hidden>
        {arrow}
      </span>
      {part.node}
    </span>,
    part.part,
    <Value key="state" words={part.state} was={part.stateWas} />,
    isOpen ? '' : <FieldList key="holds" fields={part.fields} />,
  ];
}

type FieldChange = Pick<FieldRow, 'words' | 'was'>;

/** Highlights a changed value and shows the previous one. */
function Value({ words, was }: FieldChange) {
  if (was === null) return <>{words}</>;
  return (
    <>
      <mark className={styles['changed']}>{words}</mark> <i>was {was}</i>
    </>
  );
}

function FieldList({ fields }: { readonly fields: readonly FieldRow[] }) {
  return fields.map(({ name, words, was }, index) => (
    <span key={name}>
      {index === 0 ? '' : ', '}
      {was === null ? (
        `${name} ${words}`
      ) : (
        <mark className={styles['changed']}>
          {name} {words}
          <span className={controls['hidden']}> (changed)</span>
        </mark>
      )}
    </span>
  ));
}

function formatCells(entry: StateRow | undefined): readonly string[] {
  if (!entry) return [];
  const { part, field } = entry;
  if (field) return [part.node, field.name, '', formatChange(field)];
  const holds = part.fields.map((one) => `${one.name} ${formatChange(one)}`).join(', ');
  return [part.node, part.part, formatChange({ words: part.state, was: part.stateWas }), holds];
}

function formatChange({ words, was }: FieldChange): string {
  return was === null ? words : `${words} (was ${was})`;
}
