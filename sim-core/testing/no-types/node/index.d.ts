/**
 * A stand-in for Node's types. csv-parse refers to them, which would otherwise let the
 * engine compile with `setTimeout`, `console` and `fetch`.
 */
type NoNodeTypes = never;
