/** Rules for the requests that the service worker answers. It leaves all others to the browser. */

export type RequestKind = 'page' | 'sandbox' | 'file';

/** Returns the decoded path of a URL within the scope, or null. The folder is `index.html`. */
export function findPath(url: string, scope: string): string | null {
  const [address = ''] = url.split(/[?#]/);
  if (!address.startsWith(scope)) return null;
  try {
    return decodeURIComponent(address.slice(scope.length)) || 'index.html';
  } catch {
    return null;
  }
}

/** @param listed the paths of this build. An older tab may need others in its two folders. */
export function classifyRequest(
  path: string,
  { method, mode }: Pick<Request, 'method' | 'mode'>,
  listed: ReadonlySet<string>,
): RequestKind | null {
  if (method !== 'GET') return null;
  if (mode === 'navigate' && path === 'index.html') return 'page';
  if (mode === 'navigate' && path === 'sandbox.html') return 'sandbox';
  return listed.has(path) || /^(?:assets|courses)\//.test(path) ? 'file' : null;
}

/**
 * True if a tab should get the server's answer to a navigation instead of the saved page. The copy
 * stays in either case, because a captive portal looks like another project.
 * @param build the saved build
 */
export async function prefersServer(
  response: Response,
  build: string,
  isLocal: boolean,
): Promise<boolean> {
  if (response.status >= 500) return false;
  // On this computer, a redirect or a 404 comes from another project. Elsewhere it is a portal, a
  // login or an outage.
  if (!response.ok) return isLocal;
  const served = /<meta name="lightcone-build" content="(\w+)/.exec(await response.clone().text());
  if (!served) return true;
  // The endpoints of `lightcone open` belong to its own build. A static host's new build waits
  // until it has been downloaded whole.
  return served[1] !== build && response.headers.has('x-lightcone-server');
}

/**
 * A frame with the `sandbox` attribute bypasses the service worker. The page therefore omits the
 * attribute, and this header gives the document the same restrictions and an opaque origin.
 */
export function sandboxResponse(saved: Response): Response {
  const headers = new Headers(saved.headers);
  headers.append('content-security-policy', 'sandbox allow-scripts');
  return new Response(saved.body, { headers });
}
