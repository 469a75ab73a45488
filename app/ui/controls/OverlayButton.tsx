/**
 * Buttons that open a popover or a modal window. The code that positions an overlay and manages its
 * focus is large, and the first diagram does not need it. It loads right after that diagram.
 */
import type { Popover } from 'radix-ui';
import { useEffect, useId, useRef, useState } from 'react';
import type { ComponentProps, ReactNode, RefObject } from 'react';
import { OverlayBoundary } from '../failures/Section.tsx';
import { drawOnNextFrame } from '../page/frames.ts';
import { lazyComponent } from './lazy-component.tsx';
import type { WindowProps } from './Window.tsx';

export interface OverlayButtonProps {
  /** The button's attributes and children. */
  readonly button: ComponentProps<'button'> & { readonly 'data-on'?: true | undefined };
  /** Omit this and `onOpenChange` to let the button keep the state. */
  readonly open?: boolean;
  readonly onOpenChange?: (open: boolean) => void;
}

/** What an overlay knows about its button. */
export interface OverlayState {
  /** The id of the overlay's element. */
  readonly id: string;
  readonly button: RefObject<HTMLButtonElement | null>;
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
}

const ButtonPopup = lazyComponent(async () => (await import('./overlays.tsx')).ButtonPopup, null);
const ButtonWindow = lazyComponent(async () => (await import('./overlays.tsx')).ButtonWindow, null);

/** The other props and the children belong to the popover. */
export function PopupButton(props: OverlayButtonProps & Popover.PopoverContentProps) {
  const { button: _button, open: _open, onOpenChange: _onOpenChange, ...popup } = props;
  return (
    <OverlayButton {...props} preload={ButtonPopup.preload}>
      {(state) => <ButtonPopup state={state} {...popup} />}
    </OverlayButton>
  );
}

/** The other props and the children belong to the window. */
export function WindowButton(props: OverlayButtonProps & WindowProps) {
  const { button: _button, open: _open, onOpenChange: _onOpenChange, ...window } = props;
  return (
    <OverlayButton {...props} preload={ButtonWindow.preload}>
      {(state) => <ButtonWindow state={state} {...window} />}
    </OverlayButton>
  );
}

interface LazyOverlayProps extends OverlayButtonProps {
  readonly preload: () => void;
  readonly children: (state: OverlayState) => ReactNode;
}

function OverlayButton({ button: attributes, preload, children, ...owner }: LazyOverlayProps) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const [ownOpen, setOwnOpen] = useState(false);
  const { open = ownOpen, onOpenChange = setOwnOpen } = owner;
  // A closed overlay stays mounted, so that it can return the focus to the button.
  const [hasOpened, setHasOpened] = useState(false);
  if (open && !hasOpened) setHasOpened(true);
  const closeAfterFailure = (): void => {
    onOpenChange(false);
    setHasOpened(false);
  };
  useEffect(() => {
    // All buttons share `preload`, so one that unmounts must not cancel it.
    drawOnNextFrame(preload);
  }, [preload]);
  return (
    <>
      <button
        type="button"
        aria-haspopup="dialog"
        aria-expanded={open}
        aria-controls={open ? id : undefined}
        data-state={open ? 'open' : 'closed'}
        {...attributes}
        ref={button}
        onClick={() => onOpenChange(!open)}
      />
      {hasOpened && (
        <OverlayBoundary onFail={closeAfterFailure}>
          {children({ id, button, open, onOpenChange })}
        </OverlayBoundary>
      )}
    </>
  );
}
