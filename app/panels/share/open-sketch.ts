/** Opens a sketch file on the sketch screen, which also shows any mistake in it. */
import { START_BYTES } from '../../../sim-core/formats/open/find-input.ts';
import { toInputFile } from '../../../sim-core/formats/imports/given.ts';
import { findCandidate } from '../../../sim-core/sketches/files/candidate.ts';
import { isSketch } from '../../../sim-core/sketches/files/recognise.ts';
import type { ImportOptions } from '../../../sim-core/formats/imports/source.ts';
import { stampReading, writeSketchLink } from '../../../sim-core/sketches/notation/link.ts';
import { splitRows } from '../../../sim-core/sketches/notation/rows.ts';
import { current, showProblem } from '../../session/current.ts';

/** A longer text is refused at once, instead of opening for the user to shorten it. */
const MAX_EDITED_LENGTH = 65_536;

/** Resolves to false if the file is not a sketch. */
export async function openSketch(file: File, options: ImportOptions): Promise<boolean> {
  const bytes = new Uint8Array(await file.slice(0, START_BYTES).arrayBuffer());
  const candidate = findCandidate([toInputFile(file.name, bytes)], options);
  if (candidate === null || !isSketch(candidate.text)) return false;
  const split = splitRows(candidate.text);
  if (!split.ok && candidate.text.length > MAX_EDITED_LENGTH) {
    current.setState(showProblem({ sentence: split.error, links: [] }));
    return true;
  }
  location.hash = writeSketchLink({ text: candidate.text, ...stampReading(candidate.text) });
  return true;
}
