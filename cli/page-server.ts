/** An HTTP server for the built page: the files of the build, and nothing else. */
import { readdir, readFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { extname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { wrong, type Result } from '../sim-core/base/result.ts';
import { listen, type Listener } from './listen.ts';

export type PageServer = Listener;

/** Beside the folder that this file is in: `cli` among the sources, `lib` in a package. */
const PAGE = fileURLToPath(new URL('../dist', import.meta.url));

/**
 * @param port the one to take, or else the next that is free; 0: one that is free
 * @param folder the build
 * @param host the name or IP address to listen on; by default, only this machine can connect
 */
export async function servePage(
  port: number,
  folder = PAGE,
  host = 'localhost',
): Promise<Result<PageServer>> {
  if ((await contentOf('index.html', folder)) === null) return wrong(NOT_BUILT);
  return listen(({ url = '/' }, response) => void respond(url, response, folder), host, port);
}

async function respond(url: string, response: ServerResponse, folder: string): Promise<void> {
  const send = (status: number, extension: string, body: Buffer | string): void => {
    const type = TYPES[extension] ?? 'application/octet-stream';
    // The browser must not keep a file after the page is rebuilt.
    response.writeHead(status, { 'content-type': type, 'cache-control': 'no-cache' }).end(body);
  };
  const run = afterSign(url);
  if (run !== null) return void response.writeHead(302, { location: `/#${run}` }).end();
  const name = decodeFileName(url);
  if (name === null) return send(400, '.txt', 'The path has a malformed percent escape.\n');
  const content = await contentOf(name, folder);
  if (content === null) return send(404, '.txt', 'The page has no such file.\n');
  send(200, extname(name), content);
}

/** Returns null if the path is not percent-encoded UTF-8. */
function decodeFileName(url: string): string | null {
  const [path = ''] = url.split('?');
  try {
    return path === '/' ? 'index.html' : decodeURIComponent(path.slice(1));
  } catch {
    return null;
  }
}

/** A chat that writes %23 for the # of a link makes a path of what says which run is meant. */
function afterSign(url: string): string | null {
  return /^\/%(?:25)*23((?:\/|%).*)$/i.exec(url)?.[1] ?? null;
}

const NOT_BUILT =
  'The page has not been built: in Lightcone’s own folder, “npm run build” does it.';

/** Null for what is not in the build: a path is looked up there, and never followed. */
async function contentOf(name: string, folder: string): Promise<Buffer | null> {
  try {
    const listed = await readdir(folder, { recursive: true });
    const files = listed.map((one) => one.replaceAll(sep, '/'));
    // A file from macOS may spell “ü” as “u” and a combining mark, while a link has one character.
    const file = files.includes(name)
      ? name
      : files.find((one) => one.normalize() === name.normalize());
    return file === undefined ? null : await readFile(join(folder, file));
  } catch {
    return null; // There is no build, or it is being replaced, or this is a folder.
  }
}

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};
