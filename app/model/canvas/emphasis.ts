/** Mark emphasis and opacity. */
/**
 * Emphasis of a mark: `lit` is highlighted as evidence, and `dim` is irrelevant to the evidence.
 */
export type Emphasis = 'plain' | 'lit' | 'dim';

export const OPACITY: Readonly<Record<Emphasis, number>> = { plain: 1, lit: 1, dim: 0.28 };
