/** Export of a recording in a named format, for the terminal and the library. */
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { err, ok, type Result } from '../base/result.ts';
import type { Recording } from './exchange/recording/recording.ts';
import { writeRecording } from './exchange/recording/write.ts';
import type { Imported } from './open/open.ts';
import { writeEdn } from './exports/edn/write.ts';
import type { Exported } from './exports/exported.ts';
import {
  findFailure,
  hasWitness,
  writeMermaid,
  type DiagramScope,
} from './exports/mermaid/write.ts';

export const EXPORT_FORMATS = ['recording', 'mermaid', 'edn'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

/** What a Mermaid diagram shows. The default is the first failure's witness, or else the view. */
export interface DiagramOptions {
  readonly claim?: string | undefined;
  readonly view?: boolean | undefined;
  /** The names of the view's nodes. */
  readonly lanes?: readonly string[] | undefined;
  /** The view's stretch of time, in microseconds. */
  readonly from?: number | undefined;
  readonly until?: number | undefined;
}

export function findExportFormat(name = 'recording'): Result<ExportFormat> {
  const format = EXPORT_FORMATS.find((one) => one === name);
  const names = EXPORT_FORMATS.join(', ');
  return format ? ok(format) : err(`There is no format ${quoted(name)}. Use one of: ${names}.`);
}

export function exportRecording(
  { recording, choices, original }: Imported,
  format: ExportFormat,
  options: DiagramOptions = {},
): Result<Exported> {
  if (format === 'edn') return writeEdn(recording, choices, original);
  if (format === 'recording') {
    const text = writeRecording(recording);
    return text.ok ? ok({ text: text.value, notes: [] }) : text;
  }
  // An import with a stretch has been cut already, and its times count from the cut.
  const uncut = choices.stretch
    ? {}
    : { from: options.from ?? 0, until: options.until ?? Infinity };
  const scope = chooseScope(recording, options, uncut);
  return scope.ok ? ok(writeMermaid(recording, scope.value)) : scope;
}

function chooseScope(
  recording: Recording,
  { claim, view, lanes, from, until }: DiagramOptions,
  stretch: { readonly from?: number; readonly until?: number },
): Result<DiagramScope> {
  if (claim !== undefined) {
    const verdicts = recording.verdicts.filter(hasWitness);
    const verdict = verdicts.find((one) => one.claim === claim);
    const claims = verdicts.map((one) => one.claim);
    const hint = claims.length === 0 ? 'No verdict has one.' : suggest(claim, claims);
    return verdict ? ok({ verdict }) : err(`There is no witness for ${quoted(claim)}. ${hint}`);
  }
  const failure = findFailure(recording);
  if (failure && !view && (lanes ?? from ?? until) === undefined) return ok({ verdict: failure });
  const names = recording.trace.nodes.map(({ name }) => name);
  const unknown = lanes?.find((name) => !names.includes(name));
  if (unknown !== undefined)
    return err(`There is no lane ${quoted(unknown)}. ${suggest(unknown, names)}`);
  return ok({ view: { ...stretch, lanes: (lanes ?? names).map((name) => names.indexOf(name)) } });
}
