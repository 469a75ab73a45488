/** The link from the editor to a new live run of its protocol. */
import { useStore } from 'zustand';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { current } from '../../session/current.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import controls from '../../ui/style/controls.module.css';

export function GoLive() {
  const run = useStore(current, (state) => state.run);
  const isRunning = useStore(protocolStore, ({ status }) => status === 'running');
  if (!isRunning || !run || !hasSpec(run) || run.spec.code === undefined) return null;
  const href = writeLink({ spec: withoutEdits(run.spec), view: { screen: 'live' } });
  return (
    <a className={controls['button']} href={href} title="Give commands and cause faults as it runs">
      Go live
    </a>
  );
}
