/**
 * HTTP server for the built page. It serves only the files of the build. `sirv` either follows a
 * rebuild or normalises the Unicode of file names, and this server must do both.
 */
import { readdir, readFile } from 'node:fs/promises';
import type { RequestListener, ServerResponse } from 'node:http';
import { extname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { err, type Result } from '../../sim-core/base/result.ts';
import { listen, type Listener } from './listen.ts';
import { PACKAGE_ROOT } from '../input/package-root.ts';

export type PageServer = Listener;

/**
 * The built page. `dist` is beside this file's folder, which is `cli` in a checkout and `lib` in
 * the package.
 */
export const PAGE = fileURLToPath(new URL('dist', PACKAGE_ROOT));

/**
 * @param port the first port to try; 0 lets the system choose
 * @param folder the folder of the build
 * @param host the name or IP address to listen on; by default, only this machine can connect
 * @param routes handlers for paths that are not files
 */
export async function servePage(
  port: number,
  folder = PAGE,
  host = 'localhost',
  routes: { readonly [path: `/${string}`]: RequestListener } = {},
): Promise<Result<PageServer>> {
  if ((await readBuildFile('index.html', folder)) === null) return err(NOT_BUILT);
  const handle: RequestListener = (request, response) => {
    const { url = '/' } = request;
    const route = url.startsWith('/') ? routes[`/${url.slice(1)}`] : undefined;
    if (route) route(request, response);
    else void respond(url, response, folder);
  };
  return listen(handle, host, port);
}

async function respond(url: string, response: ServerResponse, folder: string): Promise<void> {
  const send = (status: number, extension: string, body: Buffer | string): void => {
    const type = TYPES[extension] ?? 'application/octet-stream';
    // The browser must not use a cached file after the page is rebuilt.
    response.setHeader('cache-control', 'no-cache');
    // Nor may an offline copy of another build replace it (`app/worker/offline/requests.ts`).
    response.writeHead(status, { 'content-type': type, 'x-lightcone-server': '1' }).end(body);
  };
  const run = findEncodedFragment(url);
  if (run !== null) return void response.writeHead(302, { location: `/#${run}` }).end();
  const name = decodeFileName(url);
  if (name === null) return send(400, '.txt', 'The path has a malformed percent escape.\n');
  const content = await readBuildFile(name, folder);
  if (content === null) return send(404, '.txt', 'File not found.');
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

/** Recovers the fragment of a link whose # was encoded as %23, as some chat apps do. */
function findEncodedFragment(url: string): string | null {
  return /^\/%(?:25)*23((?:\/|%).*)$/i.exec(url)?.[1] ?? null;
}

export const NOT_BUILT = 'The page has not been built. Run “npm run build” in Lightcone’s folder.';

/**
 * Returns null for a file outside the build. The name is looked up in a listing of the folder, so
 * it cannot escape the folder.
 */
async function readBuildFile(name: string, folder: string): Promise<Buffer | null> {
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
