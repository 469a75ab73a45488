/** End of a model's story: its description, a link to the model checker, and its source. */
import { describeSetting } from '../../../sim-core/lesson/lesson.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { hasRaceOccurred } from '../../model/run/race.ts';
import { toExploreHash } from '../../session/routes.ts';
import controls from '../../ui/style/controls.module.css';
import { AnotherSeed } from './Next.tsx';
import styles from './story.module.css';

export function ModelNotes({ run }: { readonly run: OpenRun }) {
  const { lesson, variant, spec } = run;
  const canSeedsFail = Object.values(variant.expect).some((one) => 'share' in one);
  const link = toExploreHash(writeLink({ spec: withoutEdits(spec), view: {} }));
  return (
    <>
      {canSeedsFail && !hasRaceOccurred(run) && (
        <AnotherSeed key={run.fingerprint} label="Find a seed that violates a claim" />
      )}
      <h3 className={controls['heading']}>The model</h3>
      <p>{describeSetting(lesson, variant)}</p>
      <p>
        One run proves little, and a random run may exceed the model’s bounds. The model checker
        tries every order of events within them.
      </p>
      <p className={styles['another']}>
        <a href={`${link}&check.run=states`}>Model-check this variant</a>
      </p>
      <p className={styles['source']}>{`Source: ${lesson.source.document}`}</p>
    </>
  );
}
