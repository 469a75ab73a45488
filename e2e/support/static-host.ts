/** A plain file server. Like a static host, it knows nothing about the app. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

export async function serve(folder: string, base: string, port = 0): Promise<Server> {
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', 'http://host').pathname;
    const name = path === base ? 'index.html' : path.replace(base, '');
    // No file changes during a test, so a reload or a new Web Worker needs no request.
    response.setHeader('cache-control', 'max-age=3600');
    readFile(join(folder, name)).then(
      (content) => response.setHeader('content-type', TYPES[extname(name)] ?? '').end(content),
      () => response.writeHead(404).end(),
    );
  });
  // By default, Node closes an idle connection after 5 s, which resets a request that is under way.
  server.keepAliveTimeout = 0;
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

/** A host that a test can redeploy, stop and start. The browser may cache nothing from it. */
export class ChangingHost {
  /** Returns a file's content, or an error status. `path` has no leading slash. */
  read: (path: string) => Buffer | string | number;
  private port = 0;
  private readonly server = createServer(({ url = '/' }, response) => {
    const path = new URL(url, 'http://host').pathname.replace(/\/$/, '/index.html').slice(1);
    const found = this.read(path);
    const headers = { 'content-type': TYPES[extname(path)] ?? '', 'cache-control': 'no-store' };
    if (typeof found === 'number') response.writeHead(found).end();
    else response.writeHead(200, headers).end(found);
  });

  constructor(read: ChangingHost['read']) {
    this.read = read;
    this.server.keepAliveTimeout = 0;
  }

  /** Returns the origin, which stays the same after a restart. */
  async start(): Promise<string> {
    await once(this.server.listen(this.port, '127.0.0.1'), 'listening');
    this.port = (this.server.address() as AddressInfo).port;
    return `http://127.0.0.1:${this.port}`;
  }

  stop(): void {
    this.server.close();
    this.server.closeAllConnections();
  }
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.wasm': 'application/wasm',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};
