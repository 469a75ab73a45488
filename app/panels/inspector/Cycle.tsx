/** A verdict's cycle: each transaction's steps, and why it must come before the next. */
import { useStore } from 'zustand';
import type { CycleEdge } from '../../../sim-core/checkers/claims/evidence.ts';
import { readText } from '../../../sim-core/trace/annotations.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { goToEvidence, player, type PlayerChange } from '../../session/player.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { LongList } from './about/Expandable.tsx';
import styles from './orders.module.css';
import controls from '../../ui/style/controls.module.css';

export interface CycleProps {
  readonly trace: Trace;
  readonly cycle: readonly CycleEdge[];
}

export function Cycle({ trace, cycle }: CycleProps) {
  const selected = useStore(player, (state) => state.selected);
  const begun = selected === null ? null : findBegin(trace, selected);
  const renderEdge = ({ from, name, label, sentence }: CycleEdge) => (
    <li key={from}>
      <button
        type="button"
        aria-current={from === begun || undefined}
        onClick={() => player.setState(selectTransaction(from, trace))}
      >
        <span className={styles['transaction']}>
          <b>
            <SafeText text={name} />
          </b>{' '}
          <SafeText text={readLabel(trace, from)} />
        </span>{' '}
        <code>
          <SafeText text={label} />
        </code>{' '}
        <SafeText text={sentence} />
      </button>
    </li>
  );
  return (
    <div role="group" aria-label="Cycle" className={styles['orders']}>
      <h3 className={controls['heading']}>Each must come before the next</h3>
      <LongList items={cycle}>
        {(shown) => <ol className={styles['edges']}>{shown.map(renderEdge)}</ol>}
      </LongList>
    </div>
  );
}

/** Returns the `begin` for an operation's `end`, and any other event itself. */
export function findBegin(trace: Trace, event: number): number {
  return trace.kind(event) === 'end' ? trace.cause(event) : event;
}

function readLabel({ data: { annotations } }: Trace, begun: number): string {
  return annotations ? readText(annotations.label, begun) : '';
}

/** A view that shows the transaction stays, so that the rest of the cycle does not leave it. */
function selectTransaction(begun: number, trace: Trace): PlayerChange {
  return (before) => {
    const { view, excerpt } = before;
    const at = trace.at(begun);
    const isShown = view && view.from <= at && at <= view.until && excerpt?.has(begun) !== false;
    return { ...goToEvidence(begun, trace)(before), ...(isShown && { view }) };
  };
}
