/** Popover content, limited to the available height. Must be inside a `Popover.Root`. */
import { Popover } from 'radix-ui';
import controls from '../style/controls.module.css';

export function Popup({ className, ...props }: Popover.PopoverContentProps) {
  return (
    <Popover.Portal>
      <Popover.Content
        className={`${controls['popup']} ${className}`}
        sideOffset={6}
        collisionPadding={12}
        {...props}
      />
    </Popover.Portal>
  );
}
