/** A button that opens a list of other controls. Choosing a `ListItem` closes the list. */
import { createContext, use, useId, useRef, useState } from 'react';
import type { ComponentProps, MouseEvent, ReactNode } from 'react';
import { locate } from '../../panels/live/acting.ts';
import type { ClientPoint } from '../../timeline/props.ts';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { useMagnifiedStyle } from '../../ui/page/magnified.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './popups.module.css';

interface ListButtonProps {
  readonly name: string;
  readonly className?: string | undefined;
  readonly align?: 'start' | 'end';
  readonly children: ReactNode;
}

const CloseList = createContext<(click: MouseEvent) => void>(() => undefined);

export function ListButton({ name, className, align = 'end', children }: ListButtonProps) {
  const id = useId();
  const [open, setOpen] = useState(false);
  const hasChosen = useRef(false);
  // After a click, Space must play. The keyboard gets the focus back before an item opens a menu.
  const close = ({ detail }: MouseEvent): void => {
    if (detail === 0) document.getElementById(id)?.focus();
    hasChosen.current = true;
    setOpen(false);
  };
  const label = (
    <>
      <span>{name}</span> <i className={styles['caret']} />
    </>
  );
  return (
    <PopupButton
      button={{ id, className: className ?? controls['button'], children: label }}
      open={open}
      onOpenChange={setOpen}
      className={styles['list']}
      style={useMagnifiedStyle()}
      aria-label={name}
      align={align}
      onCloseAutoFocus={(event) => {
        if (hasChosen.current) event.preventDefault();
        hasChosen.current = false;
      }}
    >
      <CloseList value={close}>{children}</CloseList>
    </PopupButton>
  );
}

interface ListItemProps extends ComponentProps<'button'> {
  readonly onChoose: (at: ClientPoint) => unknown;
}

export function ListItem({ onChoose, ...props }: ListItemProps) {
  const close = use(CloseList);
  const choose = (click: MouseEvent): void => {
    const at = locate(click);
    close(click);
    onChoose(at);
  };
  return <button type="button" className={styles['item']} onClick={choose} {...props} />;
}
