/** The Share dialog while the editor's text has no run. It shares that text, not the old run. */
import { findPackingError, packCode } from '../../../sim-core/spec/protocol-code.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { splitSource } from '../../../sim-core/spec/protocol-source.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { listSolutionRegions } from '../../../sim-core/teaching/students-copy.ts';
import { toFullUrl } from '../../session/build-link.ts';
import { CopyField } from './CopyField.tsx';
import { LocalRunAddress } from './LocalAddress.tsx';
import styles from './share.module.css';

/** @param spec the last run, whose settings the link keeps */
export function ShareCode({ source, spec }: { readonly source: string; readonly spec: RunSpec }) {
  const error = findPackingError(source);
  if (error !== null) return <p role="alert">{error}</p>;
  const regions = listSolutionRegions(splitSource(source).main);
  return (
    <div className={styles['way']}>
      {(!regions.ok || regions.value.length > 0) && (
        <p role="alert" className={styles['warning']}>
          This link contains the marked solution. The students’ links appear when the code runs.
        </p>
      )}
      <CopyField
        name="Link"
        text={toFullUrl(writeLink({ spec: { ...spec, code: packCode(source) }, view: {} }))}
        hint="Opens the text in the editor. That text has no run, so it has no image or export."
      />
      <LocalRunAddress />
    </div>
  );
}
