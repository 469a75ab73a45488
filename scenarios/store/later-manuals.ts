/** Footnote for lessons that cite the 2012 manual but use something from a later edition. */
export const UNMATCHED_CONTENT =
  'The manual has included the error `unmatched_content` only since 2016.';
