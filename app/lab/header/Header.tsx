/** The lab's head: what is being run, in which variant, under which luck, and how it ended. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Lesson } from '../../../sim-core/run/lesson.ts';
import { stepsOf } from '../../../sim-core/run/steps.ts';
import { Breadcrumb } from '../../controls/Breadcrumb.tsx';
import { themeTitle } from '../../session/themes.ts';
import { current } from '../../session/current.ts';
import type { OpenRun } from '../../run/open-run.ts';
import { Share } from '../../share/Share.tsx';
import { ThemeSwitch } from '../../controls/ThemeSwitch.tsx';
import { AfterPicture } from '../../controls/AfterPicture.tsx';
import { ChangesChip } from './ChangesChip.tsx';
import { Help } from '../keys/Help.tsx';
import { Parameters } from './Parameters.tsx';
import { SeedField } from './SeedField.tsx';
import { useMedia } from '../../page/use-media.ts';
import { VariantSwitch } from './VariantSwitch.tsx';
import { VerdictChip } from '../../panels/verdicts/VerdictChip.tsx';
import styles from './header.module.css';

export function Header({ run }: { readonly run: OpenRun }) {
  const { lesson, spec } = run;
  const replayed = useStore(current, (state) => state.replay?.same === true);
  const said =
    (spec.interventions.length > 0 ? CHANGES : 0) +
    (replayed ? REPLAYED : 0) +
    (run.solved === null ? 0 : SOLVED) +
    Math.max(0, LETTER * longestVerdict(run) - VERDICT);
  // A smallest configuration has none.
  const hasParameters = lesson.parameters.length > 0 && !stepsOf(spec)?.smallest;
  const room = useMemo(() => roomFor(lesson, said), [lesson, said]);
  const [tight, folded] = [useMedia(room.inOneRow), useMedia(room.sideBySide)];
  return (
    <header className={styles['header']} data-tight={tight || undefined}>
      <Breadcrumb>
        <a href="#/">{themeTitle(lesson.theme)}</a>
      </Breadcrumb>
      <h1>{lesson.title}</h1>
      <div className={styles['turns']}>
        <AfterPicture>
          <VariantSwitch lesson={lesson} variant={spec.variant} folded={folded} />
          <SeedField seed={spec.seed} />
          {hasParameters && <Parameters lesson={lesson} spec={spec} />}
        </AfterPicture>
      </div>
      <span className={styles['space']} />
      <div className={styles['came']}>
        <ChangesChip run={run} />
        <Replayed />
        <VerdictChip run={run} />
      </div>
      <AfterPicture>
        <Help />
        <ThemeSwitch />
        <Share run={run} />
      </AfterPicture>
    </header>
  );
}

/** In letters, of all that may happen in its lesson: what can be turned stays in its row. */
function longestVerdict({ lesson, trace }: OpenRun): number {
  const { happened = {} } = trace.data.guide ?? {};
  return Math.max(0, ...lesson.claims.map(({ name }) => happened[name]?.length ?? 0));
}

interface Room {
  /** Too little for what can be turned between the title and the verdict: it gets a second row. */
  readonly inOneRow: MediaQueryList;
  /** Too little for all variants in a row of their own. */
  readonly sideBySide: MediaQueryList;
}

/** @param said how wide what is said of this run is, beside its verdict */
function roomFor({ title, variants, parameters }: Lesson, said: number): Room {
  const words = variants.map((variant) => variant.title).join('');
  const turned = BUTTON * variants.length + LETTER * words.length;
  const others = parameters.length > 0 ? SEED + PARAMETERS : SEED;
  const firstRow = FURNITURE + LETTER * title.length + said;
  return {
    inOneRow: matchMedia(`(width < ${firstRow + turned + others}px)`),
    sideBySide: matchMedia(`(width < ${turned + others}px)`),
  };
}

/** In pixels, about: all that is always in the first row, a button without its words, a letter. */
const FURNITURE = 690;
/** So much of that is for the words of a verdict. */
const VERDICT = 150;
const BUTTON = 22;
const LETTER = 6.8;
/** With the air about them. */
const SEED = 160;
const PARAMETERS = 52;
const CHANGES = 180;
const REPLAYED = 110;
const SOLVED = 56;

/** A quiet word, where the link said what its maker saw and this is it. */
function Replayed() {
  const replay = useStore(current, (state) => state.replay);
  if (replay?.same !== true) return null;
  return (
    <span className={styles['replayed']} title={replay.sentence}>
      replayed exactly
    </span>
  );
}
