/** Message tokens, labelled by sender. All messages from one sender have the same colour. */
import type { CSSProperties } from 'react';
import { timeWords } from '../../../../sim-core/base/time.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { jumpTo } from '../../../session/navigate.ts';
import type { Pushed } from './conditions-at.ts';
import styles from './conditions.module.css';

export interface Senders {
  readonly trace: Trace;
  /** The order determines the colours. */
  readonly names: readonly string[];
}

export interface TokensProps {
  readonly senders: Senders;
  readonly pushed: readonly Pushed[];
  /** True if the messages were passed to the handler. */
  readonly isTaken?: boolean;
  /** Number of empty slots. */
  readonly free?: number;
  readonly max?: number;
  readonly withTags?: boolean;
}

export function Tokens(props: TokensProps) {
  const { senders, pushed, isTaken = false, free = 0, max = 12, withTags = false } = props;
  const shown = pushed.length > max ? pushed.slice(0, max - 1) : pushed;
  return (
    <ul className={styles['tokens']} data-taken={isTaken || undefined}>
      {shown.map(({ message: { source, tag }, event, arrived }) => (
        <li key={event}>
          <button
            type="button"
            style={lookOf(senders.names.indexOf(source))}
            title={`${String(tag)} from ${source}, ${timeWords(senders.trace.at(arrived))}`}
            {...jumpTo(senders.trace, arrived)}
          >
            {withTags ? `${source} ${String(tag)}` : source}
          </button>
        </li>
      ))}
      {shown.length < pushed.length && <li>and {pushed.length - shown.length} more</li>}
      {Array.from({ length: free }, (_, place) => (
        <li key={`free ${place}`} data-free aria-hidden />
      ))}
    </ul>
  );
}

/** Number of distinguishable colours. */
const LOOKS = 6;

function lookOf(place: number): CSSProperties {
  if (place < 0) return {};
  const look = `--term-${place % LOOKS}`;
  return { color: `var(${look})`, background: `var(${look}-soft)` };
}
