/** Reading of a protocol's file with its imports. Only a command that has a file loads this. */
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { findPackingError, packCode } from '../../sim-core/spec/protocol-code.ts';
import { MAX_BUNDLE_BYTES } from '../../sim-core/spec/protocol-source.ts';
import { bundleImports } from '../bundler/bundle.ts';
import { readSmallFile } from '../input/input.ts';
import { locateError, type ProtocolOrigin } from './load.ts';

export function readProtocolFile(file: string): Result<ProtocolOrigin> {
  const source = readSource(file);
  return source.ok ? ok({ code: packCode(source.value), isTrusted: true, file }) : source;
}

/** Returns the user's own file with the code that it imports. */
export function readSource(file: string): Result<string> {
  const main = readMainFile(file);
  if (!main.ok) return main;
  const bundle = bundleImports(main.value, file);
  if (bundle.ok) return ok(bundle.value.source);
  return err(locateError(bundle, { code: packCode(main.value), isTrusted: true, file }), bundle);
}

/** Line ends become LF, so that a file gives the same links on every system. */
export function readMainFile(file: string): Result<string> {
  const text = readSmallFile(file, MAX_BUNDLE_BYTES);
  if (!text.ok) return err(`${printable(file)}: ${text.error}`);
  const source = text.value.replace(/\r\n?/g, '\n');
  const error = findPackingError(source);
  return error === null ? ok(source) : err(`${printable(file)}: ${error}`);
}
