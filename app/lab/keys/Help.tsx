/** Help button and dialog. */
import { Dialog } from 'radix-ui';
import { fetched } from '../../controls/fetched.tsx';
import { Window } from '../../controls/Window.tsx';
import type { Key } from './keys.ts';
import controls from '../../style/controls.module.css';

const Reading = fetched(async () => (await import('./Reading.tsx')).Reading);

/** @param keys the shortcuts that apply here; defaults to all */
export function Help({ keys }: { readonly keys?: readonly Key[] }) {
  return (
    <Dialog.Root>
      <Dialog.Trigger
        id="open-help"
        className={controls['icon'] ?? ''}
        aria-label="Help"
        title="Diagram guide and keyboard shortcuts (?)"
      >
        ?
      </Dialog.Trigger>
      <Window title="Diagram and keyboard shortcuts">
        <Reading {...(keys && { keys })} />
      </Window>
    </Dialog.Root>
  );
}
