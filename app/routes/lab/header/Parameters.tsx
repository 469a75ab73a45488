/** Parameters button and its popover. */
import type { Lesson } from '../../../../sim-core/lesson/lesson.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { vary } from '../../../session/change-run.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { SlidersIcon } from '../../../ui/controls/icons.tsx';
import { PopupButton } from '../../../ui/controls/OverlayButton.tsx';
import headers from './header.module.css';
import styles from './parameters.module.css';
import controls from '../../../ui/style/controls.module.css';

const ParameterControls = lazyComponent(
  async () => (await import('./ParameterControls.tsx')).ParameterControls,
);

export interface ParametersProps {
  readonly lesson: Lesson;
  readonly spec: RunSpec;
}

export function Parameters({ lesson, spec }: ParametersProps) {
  const changed = Object.keys(spec.parameters).length;
  const label = (
    <>
      <SlidersIcon /> <span>Parameters</span>
      {changed > 0 && ` ${changed}`}
    </>
  );
  return (
    <PopupButton
      button={{
        className: `${controls['button']} ${headers['parameters']}`,
        'aria-label': 'Parameters',
        children: label,
      }}
      className={styles['popover']}
      aria-label="Parameters"
      align="start"
      onEscapeKeyDown={keepOpenWhileTyping}
    >
      <ParameterControls lesson={lesson} spec={spec} />
      <Button disabled={changed === 0} onClick={() => void vary(() => ({ parameters: {} }))}>
        Reset
      </Button>
    </PopupButton>
  );
}

/** Escape first discards typed text. A second Escape closes the popover. */
function keepOpenWhileTyping(event: KeyboardEvent): void {
  if (event.target instanceof Element && event.target.matches('[data-typed]')) {
    event.preventDefault();
  }
}
