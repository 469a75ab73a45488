/** Reader of a sketch file, for `open`, `convert` and `judge`. */
import { err, ok, type Result } from '../../base/result.ts';
import { recordDiagram } from '../diagram/recording.ts';
import { readSketch } from '../read.ts';
import type { Sketch } from '../notation/sketch.ts';
import { IGNORE_PROGRESS } from '../../formats/open/find-input.ts';
import type { JudgeInput } from '../../formats/open/judge-files.ts';
import { convertSource, type Imported } from '../../formats/open/open.ts';
import type { ImportOptions, TextFile } from '../../formats/imports/source.ts';
import { toSource } from './draw.ts';
import { describeDoubt, judgeInEveryEditor } from './other-editors.ts';
import { isSketch } from './recognise.ts';

export interface SketchFile {
  readonly text: string;
  convert(options: ImportOptions): Result<Imported>;
  prepareJudging(options: ImportOptions): Result<JudgeInput>;
}

/** Returns null if the text is not meant to be a sketch. */
export function readSketchFile({ name, text }: TextFile): Result<SketchFile> | null {
  if (!isSketch(text)) return null;
  const read = readSketch(text);
  // The message starts with the row and the column.
  if (!read.ok) return err(read.error);
  const sketch = read.value;
  return ok({
    text,
    convert(options) {
      if (sketch.kind === 'logs') return refuse(sketch, 'have no events to convert');
      // The converted file has only one order, whichever consistency model is checked later.
      const doubt = sketch.kind === 'history' ? describeDoubt(sketch, {}) : null;
      if (doubt !== null) return err(doubt);
      const title = sketch.caption[0] ?? name;
      const source =
        sketch.kind === 'history' ? toSource(sketch) : ok(recordDiagram(sketch, title));
      if (!source.ok) return source;
      return convertSource(source.value, title, options, { report: IGNORE_PROGRESS });
    },
    prepareJudging(options) {
      if (sketch.kind === 'history') return judgeInEveryEditor(sketch, options);
      return refuse(sketch, `${sketch.kind === 'logs' ? 'have' : 'has'} no calls to check`);
    },
  });
}

function refuse({ kind }: Sketch, lack: string): Result<never> {
  const subject = kind === 'logs' ? 'Raft logs' : 'a diagram';
  return err(`This is a sketch of ${subject}, which ${lack}. “lightcone open” shows its answers.`);
}
