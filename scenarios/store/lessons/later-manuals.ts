/** Footnote for lessons that cite the 2012 manual but use something from a later edition. */
export const UNMATCHED_CONTENT =
  'The manual first documented `unmatched_content`, the error of a failed swap, in 2016.';
