/** Opens a classic lesson's run in the playground. */
import { writeLink } from '../../../sim-core/spec/link.ts';
import { packCode } from '../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { rememberCode } from '../../session/protocol/consent.ts';
import { loadClassicSource } from './classic-source.ts';

/** Follows a link, so Back returns to the lesson and no draft changes. */
export async function editProtocol(spec: RunSpec): Promise<void> {
  const code = packCode(await loadClassicSource(spec.scenario));
  // The code is Lightcone's own, so the user need not confirm it.
  rememberCode(code);
  location.hash = writeLink({ spec: { ...spec, scenario: PROTOCOL_ID, code }, view: {} });
}
