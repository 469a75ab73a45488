/**
 * Stack traces in terms of the program's own sources. A trace has only the program's frames, with
 * paths from the main file's folder, so it is the same on every machine.
 */
import { SourceMap } from 'node:module';
import { join, sep } from 'node:path';
import type { JavaScriptProgram } from './compile.ts';

export const SCRIPT_NAME = 'lightcone:program';

/** esbuild names the wrapper of a module after its path. */
const WRAPPER_NAME = /[/.]|^__require/;

export class StackMapper {
  private readonly program: JavaScriptProgram;
  private map: SourceMap | undefined;

  constructor(program: JavaScriptProgram) {
    this.program = program;
  }

  formatFrames(frames: readonly NodeJS.CallSite[]): string {
    let text = '';
    for (const frame of frames) {
      // The host's frames decide whether the limit leaves room for the asynchronous frames.
      if (frame.getFileName() !== SCRIPT_NAME || frame.isAsync()) continue;
      const place = this.findPlace(frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1);
      if (place === null) continue;
      const name = nameFrame(frame);
      text += name ? `\n    at ${name} (${place})` : `\n    at ${place}`;
    }
    return text;
  }

  /** Returns the innermost place outside packages, as a path from the working directory. */
  locate(stack: string): string | undefined {
    const frames = [...stack.matchAll(/^ {4}at (?:.*? \()?(.+):(\d+):\d+\)?$/gm)];
    const [, file, line] = frames.find(([text]) => !text.includes('node_modules/')) ?? [];
    return file && `${join(this.program.folder, file).replaceAll(sep, '/')}:${line}`;
  }

  private findPlace(line: number, column: number): string | null {
    this.map ??= new SourceMap(JSON.parse(this.program.sourceMap));
    const entry = this.map.findEntry(line - 1, column - 1);
    if (!('originalSource' in entry) || entry.generatedLine !== line - 1) return null;
    if (/^(?:builtin:|<stdin>)/.test(entry.originalSource)) return null;
    return `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
}

function nameFrame(frame: NodeJS.CallSite): string {
  const name = frame.getFunctionName() ?? '';
  if (name === '' || WRAPPER_NAME.test(name)) return '';
  if (frame.isConstructor()) return `new ${name}`;
  const type = frame.isToplevel() ? null : frame.getTypeName();
  return type ? `${type}.${name}` : name;
}
