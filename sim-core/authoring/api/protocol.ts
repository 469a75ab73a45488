/** The entry point of the API for writing protocols. See `docs/reference/protocol-api.md`. */
import { API_VERSION } from '../../conventions/api-version.ts';
import { findCallingFile } from '../program/errors.ts';
import type { AnyMessages } from './node.ts';
import type { Sim } from './sim.ts';

/** A protocol, as the default export of its file. */
export interface Protocol {
  /** The version of the API that the protocol uses. */
  readonly version: number;
  readonly title: string;
  readonly describe: (sim: never) => void;
  /** The file that defines the protocol, as stack traces name it. */
  readonly file: string;
}

/**
 * Defines a protocol. The type argument maps each message type to its body.
 * @param describe declares the roles, faults and claims. It is called once for each variant and
 *   each setting of the parameters.
 */
export function protocol<Messages = AnyMessages>(
  title: string,
  describe: (sim: Sim<Messages>) => void,
): Protocol {
  return { version: API_VERSION, title, describe, file: findCallingFile() };
}
