/** Lane menu, opened from the lane's header. Loaded on first use. */
import { DropdownMenu } from 'radix-ui';
import { useRef } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Arrangement } from '../model/run/arrangement.ts';
import { findTerms } from '../model/text/terms.ts';
import { listGroupEdits } from './arranging/arranging.ts';
import styles from './lane-heads.module.css';
import { listLaneEdits } from './arranging/lane-edits.ts';

export interface LaneMenuProps {
  readonly lane: number;
  readonly trace: Trace;
  readonly arrangement: Arrangement;
  readonly onArrange: (arrangement: Arrangement) => void;
  readonly onClose: () => void;
}

export default function LaneMenu({ onClose, ...props }: LaneMenuProps) {
  const { lane, trace } = props;
  const hasLeft = useRef(false);
  return (
    <DropdownMenu.Root open modal={false} onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span aria-hidden="true" className={styles['anchor']} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles['menu'] ?? ''}
          aria-label={`Lane ${trace.nodes[lane]?.name}`}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onInteractOutside={() => (hasLeft.current = true)}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (!hasLeft.current) focusLaneHead(lane);
          }}
        >
          <LaneItems {...props} />
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

/** The items that arrange a lane, and the definition of its name. */
export function LaneItems({ lane, trace, arrangement, onArrange }: Omit<LaneMenuProps, 'onClose'>) {
  const { name = '', group } = trace.nodes[lane] ?? {};
  const [[, definition] = []] = findTerms(name, trace.data.guide?.terms);
  const groupEdits = listGroupEdits(arrangement, trace).filter((edit) => edit.group === group);
  const edits = [...listLaneEdits(arrangement, lane, trace), ...groupEdits];
  return (
    <>
      {definition && (
        <DropdownMenu.Label className={styles['told'] ?? ''}>{definition}</DropdownMenu.Label>
      )}
      {edits.map(({ label, next }) => (
        <DropdownMenu.Item
          key={label}
          className={styles['item'] ?? ''}
          disabled={next === null}
          onSelect={() => next && onArrange(next)}
        >
          {label}
        </DropdownMenu.Item>
      ))}
    </>
  );
}

/** Focuses a lane's header, or that of the folded group which the lane has joined. */
export function focusLaneHead(lane: number): void {
  const head = `button[data-lane="${lane}"], button[data-members~="${lane}"]`;
  document.querySelector<HTMLElement>(head)?.focus();
}
