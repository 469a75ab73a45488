/** The forms in which the library takes a user's protocol. */
import type { Protocol } from '../sim-core/authoring/api/protocol.ts';
import { decodeFileText } from '../sim-core/base/text/file-text.ts';
import { InputError } from './input-error.ts';

/** A protocol's source text. Its code runs directly, with all the rights of the caller. */
export interface ProtocolSource {
  readonly source: string;
  /** The file's name, for error messages. */
  readonly file?: string | undefined;
}

/** An imported protocol, or its source. Only source gives links with code, and every guard. */
export type ProtocolInput = Protocol | ProtocolSource;

/** A path, a `file:` URL, or the source text itself. */
export type ProtocolLocation = string | { readonly href: string };

/** The parts of the host that reading a file needs. The library assumes no host's types. */
interface Host {
  readonly URL: new (url: string) => object;
  readonly process?: {
    getBuiltinModule?(id: string): { readFile(file: string | object): Promise<Uint8Array> };
  };
}

export function isProtocolInput(input: unknown): input is ProtocolInput {
  return typeof input === 'object' && input !== null && ('describe' in input || 'source' in input);
}

export async function readProtocolSource(location: ProtocolLocation): Promise<ProtocolSource> {
  const name: unknown = typeof location === 'string' ? location : location?.href;
  if (typeof name !== 'string') {
    throw new InputError('loadProtocol needs a path, a file URL or source text.');
  }
  if (/\n|\bexport default\b/.test(name)) return { source: name };
  // An import of node:fs would break a bundle for browsers. Every host has URL.
  const { process, URL } = globalThis as unknown as Host;
  const files = process?.getBuiltinModule?.('node:fs/promises');
  if (!files) throw new InputError('Only Node can read a protocol’s file. Pass its source text.');
  const bytes = await files
    .readFile(name.startsWith('file:') ? new URL(name) : name)
    .catch(({ code }: { readonly code?: string }) => {
      const problem = READ_ERRORS[code ?? ''] ?? `The file cannot be read (${code}).`;
      throw new InputError(`${name}: ${problem}`);
    });
  const text = decodeFileText(bytes);
  if (!text.ok) throw new InputError(`${name}: ${text.error}`);
  const { bundleImports } = await import('../cli/bundler/bundle.ts');
  const bundle = bundleImports(text.value.replace(/\r\n?/g, '\n'), name);
  if (!bundle.ok) throw new InputError(`${name}: ${bundle.error}`, bundle);
  return { source: bundle.value.source, file: name };
}

const READ_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: 'The file does not exist.',
  EISDIR: 'This is a folder, not a file.',
};
