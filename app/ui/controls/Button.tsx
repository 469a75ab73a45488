/** A button in one of the shared styles. It submits a form only with `type="submit"`. */
import type { ComponentProps } from 'react';
import controls from '../style/controls.module.css';

interface ButtonProps extends Omit<ComponentProps<'button'>, 'className'> {
  readonly look?: 'primary' | 'icon' | 'link';
}

export function Button({ look, ...props }: ButtonProps) {
  return <button type="button" className={controls[look ?? 'button']} {...props} />;
}
