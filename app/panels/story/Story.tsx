/**
 * Story panel: the question, the lesson's text, the key events (beats) of this run, and what to try
 * next.
 */
import { describeSetting } from '../../../sim-core/lesson/lesson.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { showVerdict } from '../../session/navigate.ts';
import { CRAMPED, useMedia } from '../../ui/page/use-media.ts';
import { ExploreButton, CounterexampleButton } from '../verdicts/ExploreButton.tsx';
import { ToneIcon } from '../verdicts/VerdictChip.tsx';
import { LINEARIZABLE, splitVerdict, describeVerdict } from '../../model/text/claim-text.ts';
import { describeCorrectStore } from '../../model/text/correct-store.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { findNewTerms } from '../../model/text/terms.ts';
import { HoldsIcon } from '../../ui/controls/icons.tsx';
import { isClassic } from '../code/is-classic.ts';
import { Beats } from './Beats.tsx';
import { Concept } from './Concept.tsx';
import { selectKeyVerdicts } from './key-verdicts.ts';
import { Prose } from './Prose.tsx';
import { Measures } from './Measures.tsx';
import { findUnexpectedViolations, findFailedClaim, hasStory } from '../../model/run/race.ts';
import styles from './story.module.css';
import controls from '../../ui/style/controls.module.css';

/** Loaded lazily, because it is below the fold. */
const Next = lazyComponent(async () => (await import('./Next.tsx')).Next, null);
/** Loaded lazily, because few lessons have an outcome table. */
const OutcomeTable = lazyComponent(
  async () => (await import('./OutcomeTable.tsx')).OutcomeTable,
  null,
);
/** Loaded lazily, because few runs need it. */
const UnexpectedViolation = lazyComponent(
  async () => (await import('./UnexpectedViolation.tsx')).UnexpectedViolation,
  null,
);
const Diagnoses = lazyComponent(async () => (await import('./Diagnoses.tsx')).Diagnoses, null);

/** Loaded lazily, because no lesson needs it. */
const ProtocolNext = lazyComponent(
  async () => (await import('./ProtocolNext.tsx')).ProtocolNext,
  null,
);

/** Loaded lazily, because only the classic lessons need it. */
const ProtocolActions = lazyComponent(
  async () => (await import('../code/ProtocolActions.tsx')).ProtocolActions,
  null,
);

export function Story({ run }: { readonly run: OpenRun }) {
  if (hasStory(run.lesson)) return <LessonStory run={run} />;
  return (
    <div className={styles['story']}>
      <h2>{run.lesson.title}</h2>
      {run.lesson.code !== undefined && run.lesson.setting !== undefined && (
        <p>
          <Prose text={describeSetting(run.lesson, run.variant)} />
        </p>
      )}
      {run.diagnoses && <Diagnoses run={run} />}
      <Beats run={run} />
      <Outcome run={run} />
      <ExploreLinks run={run} />
      <ProtocolNext run={run} />
    </div>
  );
}

function LessonStory({ run }: { readonly run: OpenRun }) {
  const { lesson } = run;
  const { source } = lesson;
  const setting = describeSetting(lesson, run.variant);
  const terms = findNewTerms(lesson.text, run.trace.data.guide?.terms);
  return (
    <div className={styles['story']}>
      <h2>{lesson.question}</h2>
      <p className={styles['source']}>
        {lesson.concept && <span>{`${lesson.concept} · `}</span>}
        <a href={`#/${lesson.id}?ask`}>Predict it first</a>
      </p>
      {isClassic(lesson.id) && <ProtocolActions spec={run.spec} />}
      {run.diagnoses && <Diagnoses run={run} />}
      <Beats run={run} />
      <Outcome run={run} />
      <ExploreLinks run={run} />
      <Measures run={run} />
      <h3 className={controls['heading']}>Explanation</h3>
      {run.solved !== null && <Solved why={run.solved} />}
      {run.solved === null && findUnexpectedViolations(run).length > 0 && (
        <UnexpectedViolation run={run} />
      )}
      {setting !== '' && (
        <p>
          {run.spec.interventions.length > 0 && 'The setting before any edit: '}
          <Prose text={setting} />
        </p>
      )}
      {lesson.text.map((text, index) => (
        <p key={text}>
          <Prose text={text} terms={terms[index] ?? {}} />
        </p>
      ))}
      <Concept lesson={lesson} />
      {lesson.outcomes && <OutcomeTable run={run} table={lesson.outcomes} />}
      <Next run={run} />
      {lesson.footnote && (
        <p className={styles['footnote']}>
          <Prose text={lesson.footnote} />
        </p>
      )}
      <p className={styles['source']}>{`Source: ${source.document}, ${source.where}`}</p>
    </div>
  );
}

/** Lists the violated claims and one that holds. Each leads to its witness. */
function Outcome({ run: { verdicts } }: { readonly run: OpenRun }) {
  const correctStoreText = describeCorrectStore(verdicts);
  return (
    <ul className={styles['outcome']} aria-label="How it ended">
      {selectKeyVerdicts(verdicts).map((verdict) => {
        const isRight = correctStoreText !== null && LINEARIZABLE.test(verdict.claim);
        const [words, rest] = splitVerdict(
          isRight ? correctStoreText : describeVerdict(verdict),
          verdict,
        );
        return (
          <li key={verdict.claim}>
            <button
              type="button"
              className={styles['verdict']}
              data-tone={verdict.tone}
              onClick={() => showVerdict(verdict)}
            >
              <ToneIcon tone={verdict.tone} />
              <span>
                <strong>{words}</strong>
                {rest}
              </span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/** Links to the Explore page. */
function ExploreLinks({ run }: { readonly run: OpenRun }) {
  const failed = findFailedClaim(run);
  // On larger screens the Explore button is next to the playback controls.
  const cramped = useMedia(CRAMPED);
  if (failed === null && !cramped) return null;
  return (
    <p className={styles['further']}>
      {failed !== null && <CounterexampleButton claim={failed} />}
      {cramped && <ExploreButton />}
    </p>
  );
}

/** Confirms that the user solved the challenge. */
function Solved({ why }: { readonly why: string }) {
  return (
    <p className={styles['solved']}>
      <HoldsIcon />
      <span>
        <strong>Solved.</strong> <Prose text={why} />
      </span>
    </p>
  );
}
