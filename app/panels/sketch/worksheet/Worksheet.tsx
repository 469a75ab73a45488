/** A worksheet: numbered sketches, each with its figure, and its questions or their answers. */
import { readSketch } from '../../../../sim-core/sketches/read.ts';
import type { Sketch } from '../../../../sim-core/sketches/notation/sketch.ts';
import { solveSketch } from '../../../../sim-core/sketches/solve.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import type { RunImage } from '../../share/image/image.ts';
import { createImageElement } from '../../share/image/print.ts';
import { layOutSketch } from '../figure/lay-out.ts';
import { PaperQuestion } from './PaperQuestion.tsx';
import styles from './worksheet.module.css';

export interface WorksheetContent {
  readonly title: string;
  readonly texts: readonly string[];
  readonly part: 'questions' | 'solutions';
}

export function Worksheet(props: WorksheetContent & { readonly colors: Palette }) {
  const { title, texts, part, colors } = props;
  const showsAnswers = part === 'solutions';
  return (
    <article className={styles['sheet']}>
      <header>
        <h1>{showsAnswers ? `${title}: solutions` : title}</h1>
        {!showsAnswers && <p className={styles['name']}>Name</p>}
      </header>
      {texts.map((text, index) => {
        const read = readSketch(text);
        return (
          <section key={index}>
            <h2>{index + 1}</h2>
            {read.ok ? (
              <Exercise sketch={read.value} {...{ title, showsAnswers, colors }} />
            ) : (
              <p>{read.error}</p>
            )}
          </section>
        );
      })}
    </article>
  );
}

interface ExerciseProps {
  readonly sketch: Sketch;
  /** The worksheet's title, which may be a row of the caption. */
  readonly title: string;
  readonly showsAnswers: boolean;
  readonly colors: Palette;
}

/** At a scale of 0.8, a figure's 14 px text has 8.4 pt. A tall one is smaller, so that two fit. */
function choosePrintedWidth({ width, height }: RunImage): number {
  return (height > 340 ? 0.66 : 0.8) * width;
}

function Exercise({ sketch, title, showsAnswers, colors }: ExerciseProps) {
  const { givens, questions, notes } = solveSketch(sketch);
  const picture = layOutSketch(sketch, { showsAnswers, focus: null });
  const strips = cutIntoStrips(picture);
  const caption = sketch.caption.filter((row) => row !== title);
  return (
    <div className={styles['exercise']}>
      {caption.length > 0 && <p className={styles['caption']}>{caption.join('\n')}</p>}
      <div
        className={styles['figure']}
        style={{ width: choosePrintedWidth(picture) }}
        ref={(host) =>
          host?.replaceChildren(...strips.map((one) => createImageElement(one, colors)))
        }
      />
      {givens.length > 0 && <p className={styles['remarks']}>{givens.join(' ')}</p>}
      {questions.map((question, index) => (
        <PaperQuestion key={index} question={question} showsAnswers={showsAnswers} />
      ))}
      {showsAnswers && notes.length > 0 && <p className={styles['remarks']}>{notes.join(' ')}</p>}
    </div>
  );
}

/** A wider figure would shrink until its text had less than 6 pt. */
const MAX_STRIP_WIDTH = 1200;

/** Cuts a wide figure into strips of equal width, which are printed below each other. */
function cutIntoStrips(image: RunImage): RunImage[] {
  const length = Math.ceil(image.width / MAX_STRIP_WIDTH);
  const width = image.width / length;
  return Array.from({ length }, (_, strip) => ({
    ...image,
    width,
    draw(brush, colors) {
      brush.translate(-strip * width, 0);
      image.draw(brush, colors);
    },
  }));
}
