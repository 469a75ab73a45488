/** Dialog with the full state machine, including guards and actions, as a diagram and as text. */
import { Dialog } from 'radix-ui';
import type { StateDiagram } from '../../../../sim-core/run/inspect-machines.ts';
import { Window } from '../../../controls/Window.tsx';
import { formatMachine } from './machine-text.ts';
import { MachineWindow } from './MachineWindow.tsx';
import type { Highlights } from './highlights.ts';
import styles from './machine.module.css';
import controls from '../../../style/controls.module.css';

export interface MachineDialogProps {
  readonly picture: StateDiagram;
  readonly lit: Highlights;
  readonly label: string;
}

export function MachineDialog({ picture, lit, label }: MachineDialogProps) {
  return (
    <Dialog.Root>
      <Dialog.Trigger className={controls['link'] ?? ''}>Enlarge</Dialog.Trigger>
      <Window title={`State machine of ${picture.part}`}>
        <div data-wide>
          <MachineWindow picture={picture} detail="near" lit={lit} label={label} />
          <details>
            <summary>As text</summary>
            <pre className={styles['text']} tabIndex={0}>
              {formatMachine(picture)}
            </pre>
          </details>
        </div>
      </Window>
    </Dialog.Root>
  );
}
