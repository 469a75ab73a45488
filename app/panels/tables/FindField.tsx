/** Search field of the events table, with autocompletion. */
import { Popover } from 'radix-ui';
import { useId, useRef, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { MAX_SEARCH_LENGTH } from '../../../sim-core/spec/schema.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findEvents, player } from '../../session/player.ts';
import { CompletionList } from '../../ui/controls/CompletionList.tsx';
import { getCompletions, type Completion } from './completions.ts';
import styles from './query.module.css';
import controls from '../../ui/style/controls.module.css';

export interface FindFieldProps {
  readonly trace: Trace;
  /** Id of the element with the query's error messages. */
  readonly errorId: string | undefined;
}

export function FindField({ trace, errorId }: FindFieldProps) {
  const find = useStore(player, (state) => state.find);
  const field = useRef<HTMLInputElement>(null);
  const list = useId();
  const offered = useSuggestions(trace, field);
  const { open, at } = offered;
  return (
    <Popover.Root open={open} modal={false}>
      <Popover.Anchor asChild>
        <input
          ref={field}
          id="search-events"
          type="search"
          role="combobox"
          className={`${controls['field']} ${styles['field']}`}
          aria-label="Search events"
          aria-autocomplete="list"
          aria-expanded={open}
          aria-controls={open ? list : undefined}
          aria-activedescendant={open && at >= 0 ? `${list}-${at}` : undefined}
          aria-invalid={errorId !== undefined}
          aria-describedby={errorId}
          placeholder="Search ( / )"
          autoComplete="off"
          spellCheck={false}
          maxLength={MAX_SEARCH_LENGTH}
          value={find}
          onChange={({ target }) => {
            player.setState(findEvents(target.value));
            offered.suggest(target);
          }}
          onKeyDown={(event) => handleKey(event, offered)}
          onBlur={offered.close}
        />
      </Popover.Anchor>
      {/* No portal, so that the suggestions stay inside the field's landmark. */}
      <CompletionList id={list} items={offered.items} at={at} onTake={offered.accept} />
    </Popover.Root>
  );
}

interface Suggestions {
  readonly open: boolean;
  readonly items: readonly Completion[];
  /** Index of the suggestion that Enter accepts, or -1. */
  readonly at: number;
  suggest(field: HTMLInputElement): void;
  move(by: number): void;
  accept(item: Completion): void;
  close(): void;
}

function useSuggestions(
  trace: Trace,
  field: React.RefObject<HTMLInputElement | null>,
): Suggestions {
  const [items, setItems] = useState<readonly Completion[]>([]);
  const [at, setAt] = useState(-1);
  const show = (line: string, caret: number): void => {
    setItems(getCompletions(trace, line, caret));
    setAt(-1);
  };
  return {
    open: items.length > 0,
    items,
    at,
    suggest: ({ value, selectionStart }) => show(value, selectionStart ?? value.length),
    move: (by) => {
      const from = by > 0 ? at : Math.max(at, 0);
      setAt((from + by + items.length) % items.length);
    },
    accept: ({ line, caret }) => {
      if (line.length > MAX_SEARCH_LENGTH) return;
      player.setState(findEvents(line));
      show(line, caret);
      // Set the caret after the new text is rendered.
      requestAnimationFrame(() => field.current?.setSelectionRange(caret, caret));
    },
    close: () => setItems([]),
  };
}

function handleKey(event: KeyboardEvent<HTMLInputElement>, offered: Suggestions): void {
  const { open, items, at } = offered;
  const chosen = items[at];
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    if (open) offered.move(event.key === 'ArrowDown' ? 1 : -1);
    else offered.suggest(event.currentTarget);
  } else if (event.key === 'Enter' && chosen) offered.accept(chosen);
  else if (event.key === 'Enter' || (event.key === 'Escape' && open)) offered.close();
  else return;
  event.preventDefault();
}
