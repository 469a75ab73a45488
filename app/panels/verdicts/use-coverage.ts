/** Hook that loads the coverage of a variant's safety claims on demand. */
import { useEffect, useState } from 'react';
import type { CoverageByClaim } from '../../../sim-core/run/claim-coverage.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { useReportError } from '../../failures/Section.tsx';
import { requestCoverage } from '../../session/client.ts';

/** Returns an empty record until the response arrives. */
export function useCoverage({ scenario, variant }: RunSpec): CoverageByClaim {
  const [known, setKnown] = useState({ scenario, variant, footings: NONE });
  const fail = useReportError();
  useEffect(() => {
    const pending = requestCoverage({
      scenario,
      variant,
      parameters: {},
      seed: 1,
      interventions: [],
    });
    pending.answer
      .then((answer) => setKnown({ scenario, variant, footings: answer.ok ? answer.value : NONE }))
      .catch(fail);
    return () => pending.stop();
  }, [scenario, variant, fail]);
  return known.scenario === scenario && known.variant === variant ? known.footings : NONE;
}

const NONE: CoverageByClaim = {};
