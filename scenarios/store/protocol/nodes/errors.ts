/**
 * Error codes of the C API from 0.7 to 1.x, by name without the prefix (`wrpme_e_`, later
 * `qdb_e_`). Most do not occur in a simulation. `docs/systems/wrpme.md` lists those that do.
 */
export const ERRORS = {
  ok: 0,
  system: 1,
  internal: 2,
  no_memory: 3,
  invalid_protocol: 4,
  host_not_found: 5,
  invalid_option: 6,
  alias_too_long: 7,
  alias_not_found: 8,
  alias_already_exists: 9,
  timeout: 10,
  buffer_too_small: 11,
  invalid_command: 12,
  invalid_input: 13,
  connection_refused: 14,
  connection_reset: 15,
  unexpected_reply: 16,
  not_implemented: 17,
  /** The node is joining or looking for a neighbour. Called `unstable_cluster` since 2.0. */
  unstable_hive: 18,
  protocol_error: 19,
  /** Never returned here. It means the same to a client as `wrong_peer`. */
  outdated_topology: 20,
  /** "Wrong node". The entry belongs to another node. */
  wrong_peer: 21,
  invalid_version: 22,
  try_again: 23,
  invalid_argument: 24,
  out_of_bounds: 25,
  conflict: 26,
  not_connected: 27,
  invalid_handle: 28,
  reserved_alias: 29,
  /** The entry does not match the comparand. The manual has included this error only since 2016. */
  unmatched_content: 30,
  invalid_iterator: 31,
  prefix_too_short: 32,
  skipped: 33,
} as const;

export type ErrorName = keyof typeof ERRORS;
