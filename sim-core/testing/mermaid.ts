/** Mermaid's own parser, for tests of the export. Parsing a sequence diagram needs no DOM. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { runInNewContext } from 'node:vm';

export interface ParsedDiagram {
  readonly participants: readonly string[];
  /** The arrows and notes. Their texts are undecoded; see `toShownText`. */
  readonly statements: readonly { from: string; to: string; message: string; wrap: boolean }[];
  readonly config: object;
}

interface Database {
  getActors(): Map<string, { readonly description: string }>;
  getMessages(): ParsedDiagram['statements'];
}

interface Mermaid {
  parse(text: string): Promise<{ readonly config: object }>;
  readonly mermaidAPI: { getDiagramFromText(text: string): Promise<{ readonly db: Database }> };
}

const path = createRequire(import.meta.url).resolve('@mermaid-js/tiny/dist/mermaid.tiny.js');
const source = `${readFileSync(path, 'utf8')}\n;globalThis.mermaid`;
const mermaid: Mermaid = runInNewContext(source, { structuredClone, console });

/** Rejects if the text is not a diagram. */
export async function parseMermaid(text: string): Promise<ParsedDiagram> {
  const { config } = await mermaid.parse(text);
  const { db } = await mermaid.mermaidAPI.getDiagramFromText(text);
  return {
    participants: [...db.getActors().values()].map(({ description }) => description),
    statements: db.getMessages().filter(({ from }) => from !== undefined),
    config: { ...config },
  };
}

/** Decodes the placeholders that Mermaid keeps for entity codes until it has drawn the diagram. */
export function toShownText(parsed: string): string {
  return parsed.replace(/\ufb02°°(\d+)¶ß/g, (_, code: string) => String.fromCharCode(Number(code)));
}
