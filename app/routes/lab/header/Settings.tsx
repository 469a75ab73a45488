/** Settings button, which shows the seed. Its popover has the seed, parameters and theme. */
import type { OpenRun } from '../../../model/run/open-run.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { SlidersIcon } from '../../../ui/controls/icons.tsx';
import { PopupButton } from '../../../ui/controls/OverlayButton.tsx';
import headers from './header.module.css';
import controls from '../../../ui/style/controls.module.css';

const SettingsContent = lazyComponent(
  async () => (await import('./SettingsContent.tsx')).SettingsContent,
);

export function Settings({ run }: { readonly run: OpenRun }) {
  const { seed, parameters } = run.spec;
  const changed = Object.keys(parameters).length;
  const others = run.lesson.parameters.length > 0 ? ', parameters and theme' : ' and theme';
  return (
    <PopupButton
      button={{
        className: `${controls['button']} ${headers['settings']}`,
        'aria-label': `Settings: seed ${seed}${others}`,
        title: `Seed${others}`,
        'data-on': changed > 0 || undefined,
        children: (
          <>
            <SlidersIcon /> {`seed ${seed}${changed > 0 ? ` · ${changed} changed` : ''}`}
          </>
        ),
      }}
      className={headers['popover']}
      aria-label="Settings"
      align="start"
      onOpenAutoFocus={keepKeyboardClosed}
      onEscapeKeyDown={keepOpenWhileTyping}
    >
      <SettingsContent run={run} />
    </PopupButton>
  );
}

/** On a touch screen, focusing the seed field would cover the settings with the keyboard. */
function keepKeyboardClosed(event: Event): void {
  if (!matchMedia('(pointer: coarse)').matches) return;
  event.preventDefault();
  if (event.target instanceof HTMLElement) event.target.focus();
}

/** Escape first discards typed text. A second Escape closes the popover. */
function keepOpenWhileTyping(event: KeyboardEvent): void {
  if (event.target instanceof Element && event.target.matches('[data-typed]')) {
    event.preventDefault();
  }
}
