/** The wording of marked sketches, and the cells that a class got wrong. */
import { writeSketchLink } from '../../sim-core/sketches/notation/link.ts';
import type { SketchMark, WrongCell } from '../../sim-core/teaching/mark-sketches.ts';
import type { GradedClass } from './graded-class.ts';

/** A cell that some students got wrong or left empty. */
export interface MissedCell {
  /** The numbers of the question and of its sketch, from 1. */
  readonly question: number;
  readonly sketch: number;
  readonly cell: string;
  readonly name: string;
  readonly right: string;
  /** The number of students who missed the cell, and of those who answered this text. */
  readonly students: number;
  readonly of: number;
  /** Opens the sketch at the cell's explanation. */
  readonly link: string;
}

/** A table or a page shows this many cells of each question. */
const MAX_SHOWN_CELLS = 5;

export function hasSketches({ asked }: GradedClass): boolean {
  return asked.some(({ sketches }) => sketches !== undefined);
}

export function describeCells(sketch: SketchMark | null): string {
  if (sketch === null) return 'not answered';
  if (sketch.of === 0) return 'refused';
  return `${sketch.right} of ${sketch.of} ${sketch.of === 1 ? 'cell' : 'cells'}`;
}

export function describeWrongCell({ name, said, right }: WrongCell): string {
  return `${toLabel(name)} ${said ? `“${said}”` : 'empty'}, instead of “${right}”`;
}

/** Lists the missed cells by question, with the most missed first. */
export function listMissedCells({ asked, students }: GradedClass): readonly MissedCell[] {
  return asked.flatMap(({ sketches = 0 }, column) => {
    const cells = Array.from({ length: sketches }, (_, index) => {
      const answered = students.flatMap(({ marks }) => marks[column]?.sketches?.[index] ?? []);
      return countMisses(answered).map((one) => ({
        question: column + 1,
        sketch: index + 1,
        ...one,
      }));
    });
    return cells.flat().toSorted((a, b) => b.students - a.students);
  });
}

export interface MissedCellText {
  readonly who: string;
  readonly words: string;
  readonly link: string;
}

/** Describes the most missed cells of each question. */
export function describeMissedCells(graded: GradedClass): readonly MissedCellText[] {
  const all = listMissedCells(graded);
  return graded.asked.flatMap(({ sketches }, column) => {
    const shown = all.filter(({ question }) => question === column + 1).slice(0, MAX_SHOWN_CELLS);
    return shown.map(({ question, sketch, name, right, students, of, link }) => {
      const where = `Question ${question}${sketches === 1 ? '' : `, sketch ${sketch}`}`;
      return {
        who: `${students} of ${of} wrong`,
        words: `${where}. ${toLabel(name)} ${right}`,
        link,
      };
    });
  });
}

function toLabel(name: string): string {
  return name.endsWith('?') ? name : `${name}:`;
}

/** Cells of different texts are different cells, even if their ids are equal. */
function countMisses(answered: readonly SketchMark[]): Omit<MissedCell, 'question' | 'sketch'>[] {
  return [...new Set(answered.map(({ text }) => text))].flatMap((text) => {
    const alike = answered.filter((one) => one.text === text && one.of > 0);
    const misses = new Map<string, WrongCell & { readonly students: number }>();
    for (const cell of alike.flatMap(({ wrong }) => wrong)) {
      misses.set(cell.id, { ...cell, students: (misses.get(cell.id)?.students ?? 0) + 1 });
    }
    return [...misses.values()].map(({ id: cell, name, right, students }) => {
      const link = writeSketchLink({ cell, text, reading: alike[0]?.reading });
      return { cell, name, right, students, of: alike.length, link };
    });
  });
}
