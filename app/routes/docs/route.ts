/** Reads an address of the manual. A file's path, with `.md#section`, works too. */

export interface ManualRoute {
  /** '' for the contents. */
  readonly path: string;
  readonly section: string | null;
  /** The name of an example file to open. */
  readonly example: string | null;
}

/** @param address the text after `#/docs/` */
export function parseManualRoute(address: string): ManualRoute {
  const [, file = '', anchor, query] = /^(.*?)(?:(?:#|%23)(.*?))?(?:\?(.*))?$/s.exec(address) ?? [];
  const fields = new URLSearchParams(query);
  const path = file.replace(/(?:\.md)?[/.,)]*$/, '');
  return { path, section: fields.get('section') ?? anchor ?? null, example: fields.get('example') };
}
