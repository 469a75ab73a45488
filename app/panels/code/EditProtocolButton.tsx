/** The button that opens a classic lesson's run in the playground. Other lessons have none. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useReportError } from '../../ui/failures/Section.tsx';
import { load, trackPending } from '../../ui/page/loads.ts';
import { isClassic } from './is-classic.ts';

const loadEditing = load(() => import('./edit-protocol.ts'));

export function EditProtocolButton({ spec }: { readonly spec: RunSpec }) {
  const fail = useReportError();
  if (!isClassic(spec.scenario)) return null;
  const edit = (): void => {
    loadEditing()
      .then(({ editProtocol }) => editProtocol(spec))
      .finally(trackPending())
      .catch(fail);
  };
  return <Button onClick={edit}>Edit this protocol</Button>;
}
