/** One page of the manual, with its sections and its neighbours. */
import { useEffect } from 'react';
import { openFiles } from '../../panels/share/open-file.ts';
import { noteShown } from '../../session/answers/shown-answers.ts';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { toManualHash } from '../../ui/page/manual-address.ts';
import { PAGES } from './Contents.tsx';
import { usePage } from './load-page.ts';
import { Markdown } from './Markdown.tsx';
import type { ManualRoute } from './route.ts';
import { useArrival } from './use-arrival.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './docs.module.css';

export function Article({ route }: { readonly route: ManualRoute }) {
  const { path, example } = route;
  const page = usePage(path);
  useArrival(page && route);
  useEffect(() => void (page && (document.title = `${page.title} · Lightcone`)), [page, route]);
  useEffect(() => void (page && noteShown(page.lessons)), [page]);
  useEffect(() => {
    const found = Object.entries(page?.examples ?? {}).find(([name]) => name === example);
    if (found) void openFiles([new File([found[1]], found[0])]);
  }, [page, example]);
  if (!page) return <Fetching />;
  const index = PAGES.findIndex((one) => one.path === path);
  const previous = PAGES[index - 1];
  const next = PAGES[index + 1];
  return (
    <article>
      <h1 tabIndex={-1}>{page.title}</h1>
      {page.headings.length > 2 && (
        <nav className={styles['sections']} aria-label="On this page">
          {page.headings.map(({ id, text }) => (
            <a key={id} href={toManualHash(`${path}#${id}`)}>
              {text}
            </a>
          ))}
        </nav>
      )}
      <Markdown path={path} tree={page.tree} renderStep={renderStepLink} />
      <nav className={styles['neighbours']} aria-label="Neighbouring pages">
        {previous && <a href={toManualHash(previous.path)}>{`Previous: ${previous.label}`}</a>}
        {next && <a href={toManualHash(next.path)}>{`Next: ${next.label}`}</a>}
      </nav>
    </article>
  );
}

function renderStepLink(step: number) {
  return (
    <a className={controls['primary']} href={`#/playground?tutorial=${step}`}>
      {`Open step ${step} in the playground`}
    </a>
  );
}
