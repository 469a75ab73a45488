/** The manual's contents: as its first page, and as the navigation beside every page. */
import { useEffect, useRef } from 'react';
import { GROUPS, INTRODUCTION } from '../../../docs/README.md?contents';
import { nearest } from '../../../sim-core/base/text/nearest.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { toManualHash } from '../../ui/page/manual-address.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './docs.module.css';

export const PAGES = GROUPS.flatMap(({ pages }) => pages);

/** @param missing the path of a page that does not exist, or '' */
export function Contents({ missing }: { readonly missing: string }) {
  useEffect(() => void (document.title = 'Manual · Lightcone'), []);
  return (
    <>
      {missing !== '' && <MissingPage path={missing} />}
      <h1>Manual</h1>
      <p className={styles['lead']}>{INTRODUCTION}</p>
      {GROUPS.map(({ title, pages }) => (
        <section key={title} className={styles['group']}>
          <h2>{title}</h2>
          <ul>
            {pages.map(({ path, label, summary }) => (
              <li key={path}>
                <a href={toManualHash(path)}>{label}</a>
                <p>{summary}</p>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function MissingPage({ path }: { readonly path: string }) {
  const getName = (typed: string) => typed.split('/').at(-1) ?? '';
  const names = PAGES.map((page) => getName(page.path));
  const near = PAGES[names.indexOf(nearest(getName(path), names) ?? '')];
  return (
    <p role="alert" className={styles['missing']}>
      <SafeText text={`The manual has no page ${quoted(path)}. `} />
      {near && <a href={toManualHash(near.path)}>{`Open “${near.label}”`}</a>}
    </p>
  );
}

export function Navigation({ current }: { readonly current: string }) {
  const nav = useRef<HTMLElement>(null);
  useEffect(() => {
    nav.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <nav ref={nav} className={styles['pages']} aria-label="Manual">
      {GROUPS.map(({ title, pages }) => (
        <div key={title}>
          <p className={controls['heading']}>{title}</p>
          {pages.map(({ path, label }) => (
            <a key={path} href={toManualHash(path)} aria-current={path === current && 'page'}>
              {label}
            </a>
          ))}
        </div>
      ))}
    </nav>
  );
}
