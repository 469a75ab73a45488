/** Message tokens, labelled by sender. All messages from one sender have the same colour. */
import type { CSSProperties } from 'react';
import { formatTime } from '../../../../sim-core/base/time.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { jumpTo } from '../../../session/navigate.ts';
import type { PushedMessage } from './conditions-at.ts';
import styles from './conditions.module.css';

export interface Senders {
  readonly trace: Trace;
  /** The order determines the colours. */
  readonly names: readonly string[];
}

export interface TokensProps {
  readonly senders: Senders;
  readonly pushed: readonly PushedMessage[];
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
            style={getColors(senders.names.indexOf(source))}
            title={`${String(tag)} from ${source}, ${formatTime(senders.trace.at(arrived))}`}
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
const COLORS = 6;

function getColors(place: number): CSSProperties {
  if (place < 0) return {};
  const color = `--term-${place % COLORS}`;
  return { color: `var(${color})`, background: `var(${color}-soft)` };
}
