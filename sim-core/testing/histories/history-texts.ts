/** Builders of histories as text, and their way through `judge` and `convert`. */
import { strToU8 } from 'fflate';
import type { Fields } from '../../base/text/fields.ts';
import type { Result } from '../../base/result.ts';
import { toInputFile } from '../../formats/imports/given.ts';
import { judgeInput, readForJudging, type InputVerdict } from '../../formats/open/judge-files.ts';
import { openFiles, type Imported } from '../../formats/open/open.ts';
import type { ImportOptions, InputFile } from '../../formats/imports/source.ts';

type Edn = string | number;

/** One history, or the files of a run by name. */
export type Files = string | Readonly<Record<string, string>>;

export function entry(process: number, type: string, f: string, value: Edn): string {
  return `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
}

export function call(f: string, input: Edn, output = input, process = 0): string {
  return entry(process, 'invoke', f, input) + entry(process, 'ok', f, output);
}

export function fail(f: string, input: Edn, error: string): string {
  return entry(3, 'invoke', f, input) + entry(3, 'fail', f, `${input}, :error ${error}`);
}

export const write = (input: Edn, output = input): string => call('write', input, output);
export const read = (value: Edn, process = 1): string => call('read', 'nil', value, process);
export const txn = (steps: string, process = 0): string => call('txn', steps, steps, process);
export const add = (value: Edn): string => call('add', value);
export const pay = (amount: number): string =>
  call('transfer', `{:from 0, :to 1, :amount ${amount}}`);

export function final(value: Edn, process = 1): string {
  return read(value, process).replaceAll('}\n', ', :final? true}\n');
}

export function send(output = '[0 5]'): string {
  return call('send', '[[:send "k" 5]]', `[[:send "k" ${output}]]`);
}

/** Returns calls of one process in Lightcone's format. */
export function own(model: string, ...calls: (readonly [string, Fields, Fields?])[]): string {
  const events = calls.flatMap(([operation, args, end]) => [
    { process: 'A', type: 'invoke', operation, args },
    { process: 'A', type: 'ok', ...end },
  ]);
  return [{ model }, ...events].map((one) => `${JSON.stringify(one)}\n`).join('');
}

export function toLines(text: string): string {
  return text.replace(/\{:process (\d), :type (\S+), :f (\S+), :value (.*)\}/g, '$1 $2 $3 $4');
}

/** Gives each entry a field, with the next of the values that spaces separate. */
export function stamp(text: string, field: string, values: string): string {
  const left = values.split(' ');
  return text.replace(/\}\n/g, () => `, ${field} ${left.shift()}}\n`);
}

export function judge(files: Files, options: ImportOptions = {}): InputVerdict {
  return judgeInput(unwrap(readForJudging(toFiles(files), options)), options);
}

export function convert(files: Files, options: ImportOptions = {}): Imported {
  return unwrap(unwrap(openFiles(toFiles(files))).convert(options));
}

function toFiles(files: Files): InputFile[] {
  const texts = typeof files === 'string' ? { history: files } : files;
  return Object.entries(texts).map(([name, text]) => toInputFile(`run/${name}`, strToU8(text)));
}

export function unwrap<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
