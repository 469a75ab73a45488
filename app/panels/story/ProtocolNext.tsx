/** End of the story of a user's protocol, a model or a live cluster: ways to find a violation. */
import { describeSetting } from '../../../sim-core/lesson/lesson.ts';
import { isLiveId, isLiveSpec } from '../../../sim-core/lesson/live.ts';
import { isModelId } from '../../../sim-core/spec/model-id.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { hasRaceOccurred } from '../../model/run/race.ts';
import { LessonNotes } from './LessonNotes.tsx';
import { ModelNotes } from './ModelNotes.tsx';
import { AnotherSeed } from './Next.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './story.module.css';

export function ProtocolNext({ run }: { readonly run: OpenRun }) {
  if (isModelId(run.lesson.id)) return <ModelNotes run={run} />;
  if (isLiveId(run.lesson.id)) return <LiveNotes run={run} />;
  return (
    <>
      <LessonNotes run={run} />
      {!hasRaceOccurred(run) && !isLiveSpec(run.spec) && <FindViolation run={run} />}
    </>
  );
}

function FindViolation({ run }: { readonly run: OpenRun }) {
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

function LiveNotes({ run: { lesson, variant } }: { readonly run: OpenRun }) {
  return (
    <>
      <h3 className={controls['heading']}>The cluster</h3>
      <p>{describeSetting(lesson, variant)}</p>
      <p className={styles['source']}>{`Source: ${lesson.source.document}`}</p>
    </>
  );
}
