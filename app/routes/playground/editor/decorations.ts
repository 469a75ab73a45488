/** Line decorations: the selected event's line, error messages, and the indent of wrapped lines. */
import { StateEffect, StateField, type Extension, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

export interface LineMark {
  readonly line: number;
  readonly attributes: Readonly<Record<string, string>>;
}

/** Replaces all marks. A mark on a line that does not exist is left out. */
export const setLineMarks = StateEffect.define<readonly LineMark[]>();

const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    for (const effect of effects)
      if (effect.is(setLineMarks)) return decorate(newDoc, effect.value);
    return marks.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

const hangingIndents = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const marks = [...doc.iterLines()].map((text, index) => {
    const indent = Math.min(text.search(/[^ ]|$/), MAX_INDENT) + HANGING_INDENT;
    return { line: index + 1, attributes: { style: `--indent: ${indent}ch` } };
  });
  return decorate(doc, marks);
});

export const decorations: Extension = [lineMarks, hangingIndents, EditorView.lineWrapping];

/** In characters. */
const HANGING_INDENT = 4;
const MAX_INDENT = 12;

function decorate(doc: Text, marks: readonly LineMark[]): DecorationSet {
  const ranges = marks
    .filter(({ line }) => line >= 1 && line <= doc.lines)
    .map(({ line, attributes }) => Decoration.line({ attributes }).range(doc.line(line).from));
  return Decoration.set(ranges, true);
}
