/** The completions of a combobox. Must be inside a `Popover.Root` whose anchor is the field. */
import { Popover } from 'radix-ui';
import styles from './completion-list.module.css';

export interface CompletionListProps<Item> {
  /** The id of an option is this id, a hyphen and the option's index. */
  readonly id: string;
  readonly items: readonly Item[];
  /** Index of the active option, or -1. */
  readonly at: number;
  readonly onTake: (item: Item) => void;
}

export function CompletionList<Item extends { readonly text: string; readonly words: string }>({
  id,
  items,
  at,
  onTake,
}: CompletionListProps<Item>) {
  return (
    <Popover.Content
      className={styles['offered'] ?? ''}
      id={id}
      role="listbox"
      aria-label="Suggestions"
      side="top"
      align="start"
      sideOffset={6}
      onOpenAutoFocus={(event) => event.preventDefault()}
      onCloseAutoFocus={(event) => event.preventDefault()}
      // The field keeps the focus, so that the user can continue typing.
      onMouseDown={(event) => event.preventDefault()}
    >
      {items.map((item, index) => (
        <div
          key={item.text}
          ref={index === at ? reveal : undefined}
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === at}
          onClick={() => onTake(item)}
        >
          <code>{item.text}</code> <span>{item.words}</span>
        </div>
      ))}
    </Popover.Content>
  );
}

function reveal(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: 'nearest' });
}
