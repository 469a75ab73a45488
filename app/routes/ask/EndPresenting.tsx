/** Button that leaves presentation mode. */
import { present } from '../../session/presenting.ts';
import { Button } from '../../ui/controls/Button.tsx';

export function EndPresenting() {
  return <Button onClick={() => present(false)}>End</Button>;
}
