/**
 * Vite plugin that renders the manual at build time. Each page is a module of its own, and so is
 * the text for the search. `app/routes/docs/markdown.d.ts` declares the modules.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { Plugin } from 'vite';
import type { PageGroup } from '../../app/routes/docs/manual.ts';
import { CONTENTS_FILE, listPages, toPagePath } from './contents.ts';
import { renderPage, type RenderedPage } from './render.ts';

export function renderManual(): Plugin {
  let root = '';
  const rendered = new Map<string, RenderedPage>();
  return {
    name: 'lightcone:manual',
    enforce: 'pre',
    configResolved: (config) => void (root = config.root),
    watchChange: (id) => void rendered.delete(posix.relative(root, id)),
    load: {
      filter: { id: /\.md\?(?:contents|passages|page)$/ },
      handler(id) {
        const read = (file: string): string => readFileSync(posix.join(root, file), 'utf8');
        const render = (file: string): RenderedPage => {
          this.addWatchFile(posix.join(root, file));
          const page = rendered.get(file) ?? renderPage(file, read);
          rendered.set(file, page);
          return page;
        };
        const [path = '', query] = id.split('?');
        const code =
          query === 'page'
            ? writePage(render(posix.relative(root, path)))
            : (query === 'contents' ? writeContents : writePassages)(root, render);
        return { code, moduleType: 'js' };
      },
    },
  };
}

type Render = (file: string) => RenderedPage;

function writePage({ page, files }: RenderedPage): string {
  const imports = files.map((file, index) => `import file${index} from '/${file}?url';\n`);
  const data = JSON.stringify(page).replace(/"(href|src)":"file:(\d+)"/g, '$1:file$2');
  return `${imports.join('')}export default ${data};`;
}

function writeContents(root: string, render: Render): string {
  const pages = listPages(root);
  const groups = [...new Set(pages.map(({ group }) => group))].map((title): PageGroup => {
    const listed = pages.filter(({ group }) => group === title);
    return {
      title,
      pages: listed.map(({ file, label }) => {
        return { path: toPagePath(file), label, summary: render(file).summary };
      }),
    };
  });
  const loaders = pages.map(({ file }) => `['${toPagePath(file)}', () => import('/${file}?page')]`);
  return `export const INTRODUCTION = ${JSON.stringify(render(CONTENTS_FILE).passages[0]?.text)};
export const GROUPS = ${JSON.stringify(groups)};
export const LOADERS = new Map([${loaders.join()}]);`;
}

function writePassages(root: string, render: Render): string {
  const passages = listPages(root).flatMap(({ file }) => render(file).passages);
  return `export const PASSAGES = ${JSON.stringify(passages)};`;
}
