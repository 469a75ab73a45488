/** What a sketch's figure is asked to show, and the parts of it that the user can choose. */
import type { Focus } from '../../../../../sim-core/sketches/notation/answer-key.ts';
import type { Box } from '../../../../model/canvas/geometry.ts';

/** A part of the figure that the user can choose. */
export interface PictureRegion {
  readonly box: Box;
  /** The id of the cell that explains this part. */
  readonly cell: string;
  /** Text alternative. */
  readonly text: string;
}

export interface PictureView {
  /** If false, neither the drawing nor its title reveals an answer, and `focus` is null. */
  readonly showsAnswers: boolean;
  /** True to reveal no more than the focus needs. */
  readonly isStep?: boolean;
  readonly focus: Focus | null;
}
