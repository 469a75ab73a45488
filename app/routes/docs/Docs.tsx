/** The manual's route: the contents, a page, or the results of a search. */
import { useEffect, useMemo, useRef, useState, type FormEvent, type MouseEvent } from 'react';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Brand } from '../../ui/controls/Brand.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { toManualHash } from '../../ui/page/manual-address.ts';
import { listenForSearchKey } from '../../ui/page/search-key.ts';
import { Article } from './Article.tsx';
import { Contents, Navigation, PAGES } from './Contents.tsx';
import { parseManualRoute, type ManualRoute } from './route.ts';
import { showSection, useArrival } from './use-arrival.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './docs.module.css';

/** @param address the text after `#/docs/` */
export function Docs({ address }: { readonly address: string }) {
  const route = useMemo(() => parseManualRoute(address), [address]);
  const [typed, setTyped] = useState<Query | null>(null);
  // A search belongs to its history entry, so Back returns to the results.
  const words = typed?.from === route ? typed.words : String(history.state?.manualSearch ?? '');
  const isSearching = words.trim() !== '';
  const main = useRef<HTMLElement>(null);
  useEffect(() => listenForSearchKey(FIELD_ID), []);
  useEffect(() => void (isSearching && scrollTo(0, 0)), [isSearching, words]);
  const search = (text: string) => {
    if (history.state?.manualSearch) history.replaceState(null, '');
    setTyped({ words: text, from: route });
  };
  const openFirst = (event: FormEvent) => {
    event.preventDefault();
    if (isSearching) main.current?.querySelector('a')?.click();
  };
  // A click is the last moment at which this history entry is the current one.
  const saveEntry = ({ target }: MouseEvent) => {
    const link = target instanceof Element ? target.closest('a') : null;
    if (!link?.getAttribute('href')?.startsWith('#/')) return;
    const isHere = link.href === location.href.replace(/\/$/, '');
    const entry = isSearching ? { manualSearch: words } : { manualScroll: scrollY };
    history.replaceState(isHere ? null : entry, '');
    if (!isHere) return;
    setTyped({ words: '', from: route });
    showSection(route.section);
  };
  return (
    <div className={styles['docs']} onClick={saveEntry}>
      <header>
        <Brand />
        <a href={toManualHash()}>Manual</a>
        <form role="search" onSubmit={openFirst}>
          <input
            id={FIELD_ID}
            type="search"
            className={controls['field']}
            aria-label="Search the manual"
            placeholder="Search the manual"
            value={words}
            onFocus={SearchResults.preload}
            onChange={({ target }) => search(target.value)}
          />
        </form>
        <ThemeSwitch />
      </header>
      <Banners />
      <div className={styles['columns']}>
        <Navigation current={route.path} />
        <main ref={main}>
          <Section name="The manual" about={route}>
            {isSearching ? <SearchResults query={words} /> : <Page route={route} />}
          </Section>
        </main>
      </div>
    </div>
  );
}

interface Query {
  readonly words: string;
  readonly from: ManualRoute;
}

const FIELD_ID = 'search-manual';

const SearchResults = lazyComponent(
  async () => (await import('./SearchResults.tsx')).SearchResults,
);

function Page({ route }: { readonly route: ManualRoute }) {
  const exists = PAGES.some(({ path }) => path === route.path);
  useArrival(exists ? null : route);
  return exists ? <Article route={route} /> : <Contents missing={route.path} />;
}
