/** The Share dialog of a sketch: links, an image, an embed and a worksheet. */
import { useMemo, useState } from 'react';
import { MAX_SEED } from '../../../sim-core/base/random/rng.ts';
import {
  stateAnswer,
  type AnswerKey,
  type Cell,
} from '../../../sim-core/sketches/notation/answer-key.ts';
import { generateSketch } from '../../../sim-core/sketches/generate.ts';
import { writeSketchLink, type SketchLink } from '../../../sim-core/sketches/notation/link.ts';
import { Choice } from '../../panels/share/Choice.tsx';
import { CopyField } from '../../panels/share/CopyField.tsx';
import { buildSnippet } from '../../panels/share/EmbedTab.tsx';
import { readPalette, readPaperPalette } from '../../panels/share/image/colors.ts';
import { layOutText } from '../../panels/share/image/image-text.ts';
import { toImage } from '../../panels/share/image/image.ts';
import { ImageButtons } from '../../panels/share/ImageButtons.tsx';
import { ImagePreview } from '../../panels/share/ImagePreview.tsx';
import { LocalAddress } from '../../panels/share/LocalAddress.tsx';
import styles from '../../panels/share/share.module.css';
import { ShareMethods } from '../../panels/share/ShareTabs.tsx';
import { toFullUrl } from '../../session/build-link.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useTheme } from '../../ui/controls/theme.ts';
import { layOutSketch } from '../../panels/sketch/figure/lay-out.ts';
import { KIND_NAMES } from './kinds.ts';
import { noteShownSketch } from '../../session/answers/shown-sketches.ts';
import type { Exercise } from './use-exercise.ts';
import { printWorksheet } from '../../panels/sketch/worksheet/print-worksheet.ts';

interface TabProps {
  readonly exercise: Exercise;
}

export function ShareSketch({ exercise }: TabProps) {
  return (
    <ShareMethods
      methods={[
        { title: 'Link', content: <LinkTab exercise={exercise} /> },
        { title: 'Image', content: <ImageTab exercise={exercise} /> },
        { title: 'Embed', content: <EmbedTab exercise={exercise} /> },
        { title: 'Print', content: <PrintTab exercise={exercise} /> },
      ]}
    />
  );
}

/** A shared link belongs to no course. */
function buildUrl(
  { link: { text, reading, kind, level, seed } }: Exercise,
  view: SketchLink,
): string {
  return toFullUrl(writeSketchLink({ text, reading, kind, level, seed, ...view }));
}

function LinkTab({ exercise }: TabProps) {
  return (
    <>
      <CopyField
        name="Link"
        text={buildUrl(exercise, { cell: exercise.chosen?.id })}
        hint="Shows the text, the figure and the answers."
      />
      <CopyField
        name="Question"
        text={buildUrl(exercise, { ask: true })}
        hint="Asks for the answers first. A reader can still choose to see them."
      />
      <LocalAddress />
    </>
  );
}

const CONTENTS = { question: 'The question', answers: 'The answers' } as const;
const THEMES = { light: 'Light', dark: 'Dark', paper: 'Paper' } as const;

function useContent(exercise: Exercise) {
  const { isAsking } = exercise;
  const [content, setContent] = useState<keyof typeof CONTENTS>(isAsking ? 'question' : 'answers');
  const choose = (chosen: keyof typeof CONTENTS): void => {
    if (chosen === 'answers') noteShownSketch(exercise);
    setContent(chosen);
  };
  const choice = <Choice name="Shows" words={CONTENTS} value={content} onChange={choose} />;
  return { showsAnswers: content === 'answers', choice };
}

function ImageTab({ exercise }: TabProps) {
  const { sketch, key, chosen } = exercise;
  const { showsAnswers, choice } = useContent(exercise);
  const [theme, setTheme] = useState<keyof typeof THEMES>(useTheme());
  const colors = useMemo(
    () => (theme === 'paper' ? readPaperPalette() : readPalette(theme)),
    [theme],
  );
  const image = useMemo(() => {
    const cell = showsAnswers ? chosen : null;
    const { title, width, height, draw } = layOutSketch(sketch, {
      showsAnswers,
      focus: cell?.focus ?? null,
    });
    return toImage(title, width, [
      layOutText(sketch.caption.join(' '), 'sentence', width),
      { height, paint: draw },
      ...(showsAnswers ? listConclusions(key, cell) : []).map((text) =>
        layOutText(text, 'note', width),
      ),
    ]);
  }, [sketch, key, showsAnswers, chosen]);
  const name = ['sketch', sketch.kind, showsAnswers ? 'answers' : 'question'];
  return (
    <>
      <div className={styles['choices']}>
        {choice}
        <Choice name="Theme" words={THEMES} value={theme} onChange={setTheme} />
      </div>
      <ImagePreview image={image} colors={colors} />
      <ImageButtons name={name} image={image} colors={colors} createSteps={null} />
    </>
  );
}

/** The chosen answer, or else those that the figure does not write beside each of its rows. */
function listConclusions({ questions }: AnswerKey, chosen: Cell | null): string[] {
  if (chosen) return [`${stateAnswer(chosen)} ${chosen.reason}`];
  const brief = questions.filter(({ listsReasons, rows }) => listsReasons || rows.length === 1);
  return brief.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells.map(stateAnswer)));
}

const FRAME = { width: 960, height: 560 } as const;

function EmbedTab({ exercise }: TabProps) {
  const { showsAnswers, choice } = useContent(exercise);
  const view = showsAnswers ? { cell: exercise.chosen?.id } : { ask: true };
  const snippet = buildSnippet(
    buildUrl(exercise, { ...view, embed: true }),
    'Lightcone: sketch',
    FRAME,
  );
  return (
    <>
      <div className={styles['choices']}>{choice}</div>
      <CopyField name="Embed" text={snippet} hint="For slides, web pages and courses." rows={4} />
      <LocalAddress />
    </>
  );
}

const COUNTS = { 1: 'Only this one', 4: '4', 8: '8', 12: '12' } as const;

/** A generated sketch can be printed with those that _Another one_ would draw next. */
function PrintTab({ exercise: { link, sketch } }: TabProps) {
  const [count, setCount] = useState('1');
  const { kind, text } = sketch;
  const { level = 1, seed } = link;
  const print = (part: 'questions' | 'solutions'): void => {
    const texts = Array.from({ length: Number(count) }, (_, n) =>
      n === 0 || seed === undefined
        ? text
        : generateSketch({ kind, level, seed: (seed + n) % (MAX_SEED + 1) }),
    );
    printWorksheet({ title: KIND_NAMES[kind], texts, part });
  };
  return (
    <div className={styles['choices']}>
      {seed !== undefined && (
        <Choice<string> name="Sketches" words={COUNTS} value={count} onChange={setCount} />
      )}
      <Button onClick={() => print('questions')}>Print the worksheet</Button>
      <Button onClick={() => print('solutions')}>Print the solutions</Button>
    </div>
  );
}
