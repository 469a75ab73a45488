/** Button that leaves presentation mode. */
import { present } from '../../session/presenting.ts';
import controls from '../../ui/style/controls.module.css';

export function EndPresenting() {
  return (
    <button type="button" className={controls['button']} onClick={() => present(false)}>
      End
    </button>
  );
}
