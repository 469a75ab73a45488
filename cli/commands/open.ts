/**
 * `lightcone open`: serves the page with the user's files. The playground gets a protocol after
 * each save. Other files are served unchanged, so that the page can convert them with any options.
 */
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { basename } from 'node:path';
import { ok, type Result } from '../../sim-core/base/result.ts';
import { toInputFile } from '../../sim-core/formats/imports/given.ts';
import { stampReading, writeSketchLink } from '../../sim-core/sketches/notation/link.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import { readArguments, readCount } from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { inputError, type CommandResult } from '../terminal/command-result.ts';
import { describeImport, findOnlyRun, importFiles, listInput } from '../input/import-files.ts';
import type { ImportedFiles } from '../input/import-files.ts';
import type { InputStream } from '../input/input.ts';
import { catchReadError, describeSource } from '../input/input-files.ts';
import { HIGHEST_PORT } from '../server/listen.ts';
import { servePage, type PageServer } from '../server/page-server.ts';
import { readMainFile } from '../protocol/read-source.ts';
import { ProtocolWatcher } from '../protocol/watcher.ts';
import { DEFAULT_PORT, serveUntilStopped } from './serve.ts';
import type { Terminal } from '../terminal/terminal.ts';

const PROTOCOL_FILE = /\.m?[jt]s$/i;

export async function open(
  args: readonly string[],
  standard: InputStream,
  terminal: Terminal,
): Promise<CommandResult> {
  const read = readArguments(args, getOptions('open'));
  if (!read.ok) return inputError(read);
  const { names, switches, values } = read.value;
  const [file, more] = names;
  if (file === undefined)
    return inputError('Name a protocol, such as ./mine.ts, or files to draw.');
  const port = readCount(read.value, 'port', HIGHEST_PORT, DEFAULT_PORT);
  if (!port.ok) return inputError(port);
  const warn = (message: string): void => void process.stderr.write(`${message}\n`);
  const source = more === undefined ? describeSource(file) : 'The diagram';
  const serve = (server: Result<PageServer>, query: string, subject = source) => {
    if (!server.ok) return inputError(server);
    const greeting = `${subject} is at ${server.value.address}${query} until you press Ctrl+C.`;
    return serveUntilStopped(server.value, port.value, greeting);
  };
  const flag = [...switches, ...values.keys()].find((one) => one !== 'port');
  const run = await findOnlyRun(names);
  if (run) {
    if (!run.ok) return inputError(run);
    if (flag !== undefined) return inputError(`--${flag} does not apply to a run.`);
    return serve(await servePage(port.value), writeLink(run.value), 'The run');
  }
  if (names.some((name) => PROTOCOL_FILE.test(name))) {
    if (more !== undefined) return inputError('Name one protocol file to open, such as ./mine.ts.');
    if (flag !== undefined) return inputError(`--${flag} does not apply to a protocol.`);
    return serve(await serveProtocol(file, port.value, warn), '?watch#/playground');
  }
  const listed = await listInput(read.value, standard);
  if (!listed.ok) return inputError(listed);
  const { sketch } = listed.value;
  if (sketch) {
    if (flag !== undefined) return inputError(`--${flag} does not apply to a sketch.`);
    const link = writeSketchLink({ text: sketch.text, ...stampReading(sketch.text) });
    return serve(await servePage(port.value), link, 'The sketch');
  }
  const imported = importFiles(listed.value, terminal);
  if (!imported.ok) return inputError(imported);
  describeImport(imported.value).forEach(warn);
  return serve(await serveFiles(imported.value, port.value), '?files');
}

/** Serves a recording until Ctrl+C, and writes its address to the stream. */
export async function serveRecording(
  text: string,
  stream: NodeJS.WritableStream,
): Promise<CommandResult> {
  const files = [toInputFile('recording.json', new TextEncoder().encode(text))];
  const server = await serveFiles({ files, options: {} }, DEFAULT_PORT);
  if (!server.ok) return inputError(server);
  const greeting = `The figure is at ${server.value.address}?files until you press Ctrl+C.`;
  return serveUntilStopped(server.value, server.value.port, greeting, stream);
}

/**
 * Serves the page on loopback, with the files' names and options at `/files` and their bytes at
 * `/files/0`, `/files/1` and so on.
 * @param folder the folder of the page's build
 */
export function serveFiles(
  { files, options }: Pick<ImportedFiles, 'files' | 'options'>,
  port: number,
  folder?: string,
): Promise<Result<PageServer>> {
  const toRoute =
    (read: () => Uint8Array | string): RequestListener =>
    (request, response) => {
      if (!isFromOwnPage(request)) return void response.writeHead(403).end();
      const body = catchReadError(() => ok(read()));
      response.writeHead(body.ok ? 200 : 404, FILE_HEADERS).end(body.ok ? body.value : '');
    };
  const routes = files.map((file, index) => [
    `/files/${index}`,
    toRoute(() => file.read(file.size)),
  ]);
  return servePage(port, folder, 'localhost', {
    '/files': toRoute(() => JSON.stringify({ names: files.map(({ name }) => name), options })),
    ...Object.fromEntries(routes),
  });
}

/** A browser must not render a user's file, and another site must not embed it. */
const FILE_HEADERS = {
  'content-type': 'application/octet-stream',
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
  'cache-control': 'no-store',
};

/**
 * Serves the page on loopback, with the file's saves as server-sent events at `/saves`.
 * @param warn is told when the file can no longer be read
 * @param folder the folder of the page's build
 */
export async function serveProtocol(
  file: string,
  port: number,
  warn: (message: string) => void,
  folder?: string,
): Promise<Result<PageServer>> {
  const first = readMainFile(file);
  if (!first.ok) return first;
  const listeners = new Set<ServerResponse>();
  const send = (response: ServerResponse): void =>
    void response.write(`data: ${JSON.stringify({ name: basename(file), ...watcher.saved })}\n\n`);
  const watcher = new ProtocolWatcher(file, first.value, () => listeners.forEach(send), warn);
  const server = await servePage(port, folder, 'localhost', {
    '/saves'(request, response) {
      if (!isFromOwnPage(request)) return void response.writeHead(403).end();
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
      listeners.add(response.on('close', () => listeners.delete(response)));
      send(response);
    },
  });
  if (!server.ok) {
    watcher.stop();
    return server;
  }
  const close = (): Promise<void> => {
    watcher.stop();
    return server.value.close();
  };
  return ok({ ...server.value, close });
}

/** Another site can point its name at 127.0.0.1 (DNS rebinding), but Host then shows it. */
function isFromOwnPage({ headers: { host = '', origin } }: IncomingMessage): boolean {
  const isLoopback = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i.test(host);
  return isLoopback && (origin === undefined || origin === `http://${host}`);
}
