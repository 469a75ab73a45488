/** Hook that loads the coverage of a variant's safety claims on demand. */
import { useEffect, useState } from 'react';
import type { Footings } from '../../../sim-core/run/footings.ts';
import type { RunSpec } from '../../../sim-core/run/spec.ts';
import { useFailing } from '../../failures/Section.tsx';
import { askFootings } from '../../session/client.ts';

/** Returns an empty record until the response arrives. */
export function useFootings({ scenario, variant }: RunSpec): Footings {
  const [known, setKnown] = useState({ scenario, variant, footings: NONE });
  const fail = useFailing();
  useEffect(() => {
    const asked = askFootings({ scenario, variant, parameters: {}, seed: 1, interventions: [] });
    asked.answer
      .then((answer) => setKnown({ scenario, variant, footings: answer.ok ? answer.value : NONE }))
      .catch(fail);
    return () => asked.stop();
  }, [scenario, variant, fail]);
  return known.scenario === scenario && known.variant === variant ? known.footings : NONE;
}

const NONE: Footings = {};
