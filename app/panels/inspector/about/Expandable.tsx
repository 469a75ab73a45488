/** Long texts and long lists. Their start is shown, and the rest on request. */
import { useState, type ReactNode } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { shorten } from '../../../model/text/shorten.ts';

const MAX_TEXT_LENGTH = 300;
const PAGE_SIZE = 50;

interface LongTextProps {
  readonly text: string;
  /** The length up to which the text is shown whole. */
  readonly limit?: number;
}

export function LongText({ text, limit = MAX_TEXT_LENGTH }: LongTextProps) {
  const [expanded, setExpanded] = useState<string | null>(null);
  if (text.length <= limit) return <span>{text}</span>;
  const isWhole = expanded === text;
  return (
    <>
      {isWhole ? text : shorten(text, MAX_TEXT_LENGTH / 2)}{' '}
      <Button
        look="link"
        aria-expanded={isWhole}
        onClick={() => setExpanded(isWhole ? null : text)}
      >
        {isWhole ? 'Show less' : `Show all ${formatNumber(text.length)} characters`}
      </Button>
    </>
  );
}

interface LongListProps<Item> {
  readonly items: readonly Item[];
  readonly children: (shown: readonly Item[]) => ReactNode;
}

export function LongList<Item>({ items, children }: LongListProps<Item>) {
  const [length, setLength] = useState(PAGE_SIZE);
  return (
    <>
      {children(items.slice(0, length))}
      {items.length > length && (
        <Button look="link" onClick={() => setLength(4 * length)}>
          … {formatNumber(items.length - length)} more
        </Button>
      )}
    </>
  );
}
