/** The popover and the window of an `OverlayButton`. They load after the button is on the page. */
import { Dialog, Popover } from 'radix-ui';
import { useImperativeHandle, type Ref } from 'react';
import type { OverlayState } from './OverlayButton.tsx';
import { Popup } from './Popup.tsx';
import { Window, type WindowProps } from './Window.tsx';

interface StateProps {
  readonly state: OverlayState;
}

export function ButtonPopup({ state, ...popup }: StateProps & Popover.PopoverContentProps) {
  return (
    <Popover.Root open={state.open} onOpenChange={state.onOpenChange}>
      <Popover.Trigger asChild>
        <ExistingButton state={state} />
      </Popover.Trigger>
      <Popup id={state.id} {...popup} />
    </Popover.Root>
  );
}

export function ButtonWindow({ state, ...window }: StateProps & WindowProps) {
  return (
    <Dialog.Root open={state.open} onOpenChange={state.onOpenChange}>
      <Dialog.Trigger asChild>
        <ExistingButton state={state} />
      </Dialog.Trigger>
      <Window id={state.id} {...window} />
    </Dialog.Root>
  );
}

/** Gives Radix the button as its trigger, which anchors the overlay and gets the focus back. */
function ExistingButton({ state, ref }: StateProps & { readonly ref?: Ref<HTMLElement | null> }) {
  const { button } = state;
  useImperativeHandle<HTMLElement | null, HTMLElement | null>(ref, () => button.current, [button]);
  return null;
}
