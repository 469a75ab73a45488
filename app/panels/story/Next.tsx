/** End of the story: another seed, the advice, the safe variant and the challenge. */
import { useState } from 'react';
import type { OpenRun } from '../../run/open-run.ts';
import { stepOf } from '../../session/next-lesson.ts';
import { findStrike } from '../../session/seeds.ts';
import { seeVariant } from '../../session/visit.ts';
import { Nevers } from '../verdicts/Nevers.tsx';
import { Prose } from './Prose.tsx';
import { scrollToStart } from './step-in-sight.ts';
import { hasStruck, sparedVariant } from '../../run/struck.ts';
import styles from './story.module.css';
import controls from '../../style/controls.module.css';

export function Next({ run }: { readonly run: OpenRun }) {
  const { lesson } = run;
  const spared = sparedVariant(run);
  const mended = mendedClaims(run);
  const { next } = stepOf(lesson.id);
  return (
    <>
      {!hasStruck(run) && <AnotherSeed key={run.fingerprint} />}
      {mended.length > 0 && <Nevers run={run} claims={mended} />}
      <h3 className={controls['heading']}>
        {lesson.isOurAdvice ? 'Advice' : 'Advice from the source'}
      </h3>
      <p>
        <Prose text={lesson.advice} />
      </p>
      {spared && (
        <button
          type="button"
          className={controls['button']}
          data-leaves-story
          onClick={({ currentTarget }) => {
            void seeVariant(spared.id);
            scrollToStart(currentTarget);
          }}
        >
          See “{spared.title}” with the same seed
        </button>
      )}
      {lesson.challenge !== '' && (
        <>
          <h3 className={controls['heading']}>Your turn</h3>
          <p className={styles['challenge']}>
            <Prose text={lesson.challenge} />
            {run.solved !== null && <strong> Solved.</strong>}
          </p>
        </>
      )}
      {next && (
        <p className={styles['another']}>
          <a href={next.href}>{`Next lesson: ${next.title}`}</a>
        </p>
      )}
    </>
  );
}

/** Returns the claims that hold in this variant but not in all others. */
function mendedClaims({ lesson, variant }: OpenRun): readonly string[] {
  const fails = (claim: string) =>
    lesson.variants.some(({ expect }) => (expect[claim]?.is ?? 'holds') !== 'holds');
  const held = Object.keys(variant.expect).filter((claim) => variant.expect[claim]?.is === 'holds');
  return held.filter(fails);
}

/** Tries the following seeds until the race occurs, then opens that run. */
function AnotherSeed() {
  const [said, setSaid] = useState('');
  const look = async () => {
    setSaid('Searching …');
    setSaid(await findStrike());
  };
  return (
    <p className={styles['another']}>
      <button type="button" className={controls['button']} onClick={() => void look()}>
        Find a seed that shows it
      </button>
      <span role="status">{said}</span>
    </p>
  );
}
