/** Dialog with the full state machine, including guards and actions, as a diagram and as text. */
import { Dialog } from 'radix-ui';
import type { ChartPicture } from '../../../../sim-core/run/charts.ts';
import { Window } from '../../../controls/Window.tsx';
import { chartText } from './chart-words.ts';
import { ChartWindow } from './ChartWindow.tsx';
import type { Lit } from './lit.ts';
import styles from './chart.module.css';
import controls from '../../../style/controls.module.css';

export interface EnlargedProps {
  readonly picture: ChartPicture;
  readonly lit: Lit;
  readonly label: string;
}

export function Enlarged({ picture, lit, label }: EnlargedProps) {
  return (
    <Dialog.Root>
      <Dialog.Trigger className={controls['link'] ?? ''}>Enlarge</Dialog.Trigger>
      <Window title={`State machine of ${picture.part}`}>
        <div data-wide>
          <ChartWindow picture={picture} detail="near" lit={lit} label={label} />
          <details>
            <summary>As text</summary>
            <pre className={styles['text']} tabIndex={0}>
              {chartText(picture)}
            </pre>
          </details>
        </div>
      </Window>
    </Dialog.Root>
  );
}
