/** Hook that loads the coverage of a variant's safety claims on demand. */
import { useEffect, useState } from 'react';
import type { CoverageByClaim } from '../../../sim-core/run/display/claim-coverage.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { useReportError } from '../../ui/failures/Section.tsx';
import { requestCoverage } from '../../session/client.ts';

/** Returns an empty record until the response arrives. */
export function useCoverage({ scenario, code, variant }: RunSpec): CoverageByClaim {
  const [known, setKnown] = useState({ scenario, code, variant, footings: NONE });
  const fail = useReportError();
  useEffect(() => {
    const pending = requestCoverage({
      scenario,
      ...(code !== undefined && { code }),
      variant,
      parameters: {},
      seed: 1,
      interventions: [],
    });
    pending.answer
      .then((answer) =>
        setKnown({ scenario, code, variant, footings: answer.ok ? answer.value : NONE }),
      )
      .catch(fail);
    return () => pending.stop();
  }, [scenario, code, variant, fail]);
  const isCurrent = known.scenario === scenario && known.code === code && known.variant === variant;
  return isCurrent ? known.footings : NONE;
}

const NONE: CoverageByClaim = {};
