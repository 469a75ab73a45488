/** Lane menu, opened from the lane's header. Loaded on first use. */
import { DropdownMenu } from 'radix-ui';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Arrangement } from '../run/arrangement.ts';
import { findTerms } from '../text/terms.ts';
import { listLaneEdits } from './arranging.ts';
import styles from './lane-heads.module.css';

export interface LaneMenuProps {
  readonly lane: number;
  readonly trace: Trace;
  readonly arrangement: Arrangement;
  readonly onArrange: (arrangement: Arrangement) => void;
  readonly onClose: () => void;
}

export default function LaneMenu({ lane, trace, arrangement, onArrange, onClose }: LaneMenuProps) {
  const { name = '' } = trace.nodes[lane] ?? {};
  const [[, definition] = []] = findTerms(name, trace.data.guide?.terms);
  return (
    <DropdownMenu.Root open modal={false} onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span aria-hidden="true" className={styles['anchor']} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles['menu'] ?? ''}
          aria-label={`Lane ${name}`}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            document.querySelector<HTMLElement>(`button[data-lane="${lane}"]`)?.focus();
          }}
        >
          {definition && (
            <DropdownMenu.Label className={styles['told'] ?? ''}>{definition}</DropdownMenu.Label>
          )}
          {listLaneEdits(arrangement, lane, trace).map(({ id, label, next }) => (
            <DropdownMenu.Item
              key={id}
              className={styles['item'] ?? ''}
              disabled={next === null}
              onSelect={() => next && onArrange(next)}
            >
              {label}
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}
