/** Table of every part's state at the playhead. Changes made by the last step are highlighted. */
import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { currentEvent, goTo, player } from '../../session/player.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { Grid } from '../../controls/grid/Grid.tsx';
import type { GridColumn } from '../../controls/grid/grid-props.ts';
import { ROW_OF_TWO_LINES } from '../../controls/grid/rows.ts';
import { stateRows, type FieldRow, type PartRow } from './state-rows.ts';
import { PHONE, useMedia } from '../../page/use-media.ts';
import styles from './tables.module.css';
import controls from '../../style/controls.module.css';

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
  const rows = unfold(stateRows(run, event, all), opened);
  const isOpen = (row: number) => {
    const { part, field } = rows[row] ?? {};
    return part && !field && part.fields.length > 0 ? opened.has(part.key) : null;
  };
  const turn = (row: number) => setOpened(toggled(opened, rows[row]?.part.key ?? ''));
  return (
    <Grid
      label="States at the playhead"
      {...(phone ? STACKED : WIDE)}
      count={rows.length}
      current={-1}
      tree={{ level: (row) => (rows[row]?.field ? 2 : 1), isOpen, toggle: turn }}
      keyOf={(row) => keyOf(rows[row])}
      cells={(row) => cellsOf(rows[row], isOpen(row), phone)}
      text={(row) => textOf(rows[row])}
      onEnter={(row) => player.setState(goTo(rows[row]?.part.step ?? 0, trace))}
      empty="No node has started yet."
    />
  );
}

/** A row for a part, or for one field of an expanded part. */
interface Shown {
  readonly part: PartRow;
  readonly field: FieldRow | null;
}

function unfold(parts: readonly PartRow[], opened: ReadonlySet<string>): readonly Shown[] {
  return parts.flatMap((part) => {
    const fields = opened.has(part.key) ? part.fields : [];
    return [{ part, field: null }, ...fields.map((field) => ({ part, field }))];
  });
}

function toggled(opened: ReadonlySet<string>, key: string): ReadonlySet<string> {
  const others = [...opened].filter((one) => one !== key);
  return new Set(opened.has(key) ? others : [...others, key]);
}

function keyOf(shown: Shown | undefined): string {
  return `${shown?.part.key} ${shown?.field?.name ?? ''}`;
}

function cellsOf(
  shown: Shown | undefined,
  isOpen: boolean | null,
  phone: boolean,
): readonly ReactNode[] {
  if (!shown) return [];
  const { part, field } = shown;
  if (field) {
    const name = <code key="name">{field.name}</code>;
    const value = <Value key="value" {...field} />;
    // Align the stacked name and value on the left.
    return phone ? [name, '', '', value] : ['', name, '', value];
  }
  const sign = isOpen === null ? '' : isOpen ? '▾' : '▸';
  return [
    <span key="node">
      <span className={styles['turn']} aria-hidden>
        {sign}
      </span>
      {part.node}
    </span>,
    part.part,
    <Value key="state" words={part.state} was={part.stateWas} />,
    isOpen ? '' : <Holds key="holds" fields={part.fields} />,
  ];
}

type Changed = Pick<FieldRow, 'words' | 'was'>;

/** Highlights a changed value and shows the previous one. */
function Value({ words, was }: Changed) {
  if (was === null) return <>{words}</>;
  return (
    <>
      <mark className={styles['changed']}>{words}</mark> <i>was {was}</i>
    </>
  );
}

function Holds({ fields }: { readonly fields: readonly FieldRow[] }) {
  return fields.map(({ name, words, was }, place) => (
    <span key={name}>
      {place === 0 ? '' : ', '}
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

function textOf(shown: Shown | undefined): readonly string[] {
  if (!shown) return [];
  const { part, field } = shown;
  if (field) return [part.node, field.name, '', withWas(field)];
  const holds = part.fields.map((one) => `${one.name} ${withWas(one)}`).join(', ');
  return [part.node, part.part, withWas({ words: part.state, was: part.stateWas }), holds];
}

function withWas({ words, was }: Changed): string {
  return was === null ? words : `${words} (was ${was})`;
}
