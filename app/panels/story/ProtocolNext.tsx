/** End of the story of a user's protocol or a model: ways to find a violation. */
import { isModelId } from '../../../sim-core/lesson/model-id.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { hasRaceOccurred } from '../../model/run/race.ts';
import { ModelNotes } from './ModelNotes.tsx';
import { AnotherSeed } from './Next.tsx';
import styles from './story.module.css';

export function ProtocolNext({ run }: { readonly run: OpenRun }) {
  if (isModelId(run.lesson.id)) return <ModelNotes run={run} />;
  if (hasRaceOccurred(run)) return null;
  return (
    <>
      <p className={styles['otherwise']}>
        One run proves little. Explore tries thousands of seeds, and model checking tries every
        order of events.
      </p>
      <AnotherSeed key={run.fingerprint} label="Find a seed that violates a claim" />
    </>
  );
}
