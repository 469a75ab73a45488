/** Help button and dialog. */
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { WindowButton } from '../../../ui/controls/OverlayButton.tsx';
import type { Key } from './keys.ts';
import controls from '../../../ui/style/controls.module.css';

const HelpContent = lazyComponent(async () => (await import('./HelpContent.tsx')).HelpContent);

/** @param keys the shortcuts that apply here; defaults to all */
export function Help({ keys }: { readonly keys?: readonly Key[] }) {
  return (
    <WindowButton
      button={{
        id: 'open-help',
        className: controls['icon'],
        'aria-label': 'Help',
        title: 'Diagram guide and keyboard shortcuts (?)',
        children: '?',
      }}
      title="Diagram and keyboard shortcuts"
    >
      <HelpContent {...(keys && { keys })} />
    </WindowButton>
  );
}
