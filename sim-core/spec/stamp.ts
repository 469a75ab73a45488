/**
 * Version stamps. A link, a run file and a course step record the engine's format and the revision
 * of the lessons in one number: 4002 is revision 4 in format 2. Release 0.3.0 opens a run with any
 * such number, but rejects a link with an unknown field.
 */
import { ENGINE_FORMAT } from '../base/engine-format.ts';

export interface Stamp {
  /** The engine's format. Another format may give a different fingerprint. */
  readonly format?: number;
  /** The number of earlier releases, whose corrections the run has. Absent before 0.4.0. */
  readonly revision?: number;
}

export const CURRENT_STAMP = { format: ENGINE_FORMAT, revision: 4 } as const;

const FORMATS_PER_REVISION = 1000;

export function packStamp({ format, revision = 0 }: Stamp): number | undefined {
  return format === undefined ? undefined : revision * FORMATS_PER_REVISION + format;
}

export function unpackStamp(packed: number | undefined): Stamp {
  if (packed === undefined) return {};
  const revision = Math.floor(packed / FORMATS_PER_REVISION);
  return { format: packed % FORMATS_PER_REVISION, ...(revision > 0 && { revision }) };
}

/** True if a lesson may have been corrected since the stamp was written. */
export function mayBeOutdated({ revision = 0 }: Stamp): boolean {
  return revision < CURRENT_STAMP.revision;
}
