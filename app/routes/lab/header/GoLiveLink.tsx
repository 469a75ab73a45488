/** The link from the lab or the editor to the live screen. */
import { isLiveSpec } from '../../../../sim-core/lesson/live.ts';
import { findSteps } from '../../../../sim-core/run/steps.ts';
import { writeLink } from '../../../../sim-core/spec/link.ts';
import { withoutEdits, type RunSpec } from '../../../../sim-core/spec/spec.ts';
import controls from '../../../ui/style/controls.module.css';

/** The link repeats the actions of a live run. For any other run, it starts a new one. */
export function GoLiveLink({ spec }: { readonly spec: RunSpec }) {
  const goesOn = (isLiveSpec(spec) || spec.ends !== undefined) && findSteps(spec) === null;
  const href = writeLink({ spec: goesOn ? spec : withoutEdits(spec), view: { screen: 'live' } });
  const title = goesOn
    ? 'Continue this run on the live screen'
    : 'Give commands and cause faults as it runs';
  return (
    <a className={controls['button']} href={href} title={title}>
      Go live
    </a>
  );
}
