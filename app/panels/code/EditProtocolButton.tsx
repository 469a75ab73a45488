/** The button that opens a classic lesson's run in the playground. Other lessons have none. */
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { useReportError } from '../../ui/failures/Section.tsx';
import { load, trackPending } from '../../ui/page/loads.ts';
import { isClassic } from './is-classic.ts';
import controls from '../../ui/style/controls.module.css';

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
  return (
    <button type="button" className={controls['button']} onClick={edit}>
      Edit this protocol
    </button>
  );
}
