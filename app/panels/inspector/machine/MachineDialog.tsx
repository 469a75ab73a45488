/** Dialog with the full state machine, including guards and actions, as a diagram and as text. */
import { Dialog } from 'radix-ui';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import { Window } from '../../../ui/controls/Window.tsx';
import { formatMachine } from './machine-text.ts';
import { MachineWindow } from './MachineWindow.tsx';
import type { Highlights } from './highlights.ts';
import styles from './machine.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface MachineDialogProps {
  readonly diagram: StateDiagram;
  readonly lit: Highlights;
  readonly label: string;
}

export function MachineDialog({ diagram, lit, label }: MachineDialogProps) {
  return (
    <Dialog.Root>
      <Dialog.Trigger className={controls['link'] ?? ''}>Enlarge</Dialog.Trigger>
      <Window title={`State machine of ${diagram.part}`}>
        <div data-wide>
          <MachineWindow diagram={diagram} detail="near" lit={lit} label={label} />
          <details>
            <summary>As text</summary>
            <pre className={styles['text']} tabIndex={0}>
              {formatMachine(diagram)}
            </pre>
          </details>
        </div>
      </Window>
    </Dialog.Root>
  );
}
