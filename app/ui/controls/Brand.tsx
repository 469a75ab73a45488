/** The logo and the name in a page's header, as a link to the gallery. */
import controls from '../style/controls.module.css';
import { Logo } from './icons.tsx';

export function Brand({ label }: { readonly label?: string }) {
  return (
    <a href="#/" className={controls['brand']} aria-label={label}>
      <Logo /> <span>Lightcone</span>
    </a>
  );
}
