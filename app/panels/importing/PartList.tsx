/** List of the traces or executions in a file, with a search. Failed and slow traces come first. */
import { useMemo, useState } from 'react';
import { count, formatNumber } from '../../../sim-core/base/text/format.ts';
import {
  ALL_PARTS,
  type PartChoice,
  type PartRow,
} from '../../../sim-core/formats/imports/source.ts';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { changeImport } from '../../session/show-recording.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './importing.module.css';
import controls from '../../ui/style/controls.module.css';
import { formatRoundedTime } from '../../../sim-core/base/time.ts';

const MAX_ROWS = 200;

export function PartList({ choice }: { readonly choice: PartChoice }) {
  const { noun, chosen } = choice;
  const [open, setOpen] = useState(false);
  const [query, setQuery] = useState('');
  const rows = useMemo(() => findRows(choice.rows, query), [choice.rows, query]);
  const choose = (part: string): void => {
    setOpen(false);
    changeImport({ part }, ['input', 'expression', 'correctSkew']);
  };
  const title = `${formatNumber(choice.rows.length)} ${noun}s`;
  const isTrace = noun === 'trace';
  return (
    <PopupButton
      button={{ className: controls['button'], children: title }}
      open={open}
      onOpenChange={setOpen}
      className={styles['parts']}
      aria-label={title}
      align="end"
    >
      {isTrace && (
        <div>
          <input
            type="search"
            className={controls['field']}
            aria-label="Search traces"
            placeholder="Search by root or id"
            value={query}
            onChange={({ target }) => setQuery(target.value)}
          />
          <Button onClick={() => choose(ALL_PARTS)}>Show all together</Button>
        </div>
      )}
      <table>
        <thead>
          <tr>
            {(isTrace ? TRACE_COLUMNS : EXECUTION_COLUMNS).map((name) => (
              <th key={name}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, MAX_ROWS).map((row) => (
            <Row key={row.id} row={row} isChosen={row.id === chosen} onChoose={choose} />
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p>No trace matches.</p>}
      {rows.length > MAX_ROWS && (
        <p>{`The list leaves out ${count(rows.length - MAX_ROWS, noun)}.`}</p>
      )}
    </PopupButton>
  );
}

const TRACE_COLUMNS = ['Root', 'Duration', 'Spans', 'Errors'];
const EXECUTION_COLUMNS = ['Execution', 'Entries'];

interface RowProps {
  readonly row: PartRow;
  readonly isChosen: boolean;
  readonly onChoose: (id: string) => void;
}

function Row({ row: { id, title, duration, size, errors }, isChosen, onChoose }: RowProps) {
  return (
    <tr aria-current={isChosen || undefined}>
      <td>
        <Button look="link" title={id} onClick={() => onChoose(id)}>
          <SafeText text={title} />
        </Button>
      </td>
      {duration !== undefined && <td>{formatRoundedTime(duration)}</td>}
      <td>{formatNumber(size)}</td>
      {errors !== undefined && <td data-failed={errors > 0 || undefined}>{errors}</td>}
    </tr>
  );
}

function findRows(rows: readonly PartRow[], query: string): readonly PartRow[] {
  const wanted = query.trim().toLowerCase();
  const hasErrors = ({ errors = 0 }: PartRow): number => Math.sign(errors);
  return rows
    .filter(({ id, title }) => `${title} ${id}`.toLowerCase().includes(wanted))
    .sort((a, b) => hasErrors(b) - hasErrors(a) || (b.duration ?? 0) - (a.duration ?? 0));
}
