/** Assignments page. Shows the list of coding assignments, or the selected one. */
import { ASSIGNMENTS } from '../../../scenarios/assignments/all.ts?data';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Brand } from '../../ui/controls/Brand.tsx';
import styles from './assignments.module.css';

const Assignment = lazyComponent(async () => (await import('./Assignment.tsx')).Assignment);

export function Assignments({ query }: { readonly query: string }) {
  const requestedId = new URLSearchParams(query).get('open');
  const card = ASSIGNMENTS.find(({ id }) => id === requestedId);
  return (
    <div className={styles['page']}>
      <header className={styles['top']}>
        <Brand />
        <a href="#/assignments">Assignments</a>
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        {card ? (
          <Assignment key={card.id} card={card} />
        ) : (
          <List isMissing={requestedId !== null} />
        )}
      </main>
    </div>
  );
}

function List({ isMissing }: { readonly isMissing: boolean }) {
  return (
    <>
      <h1>Coding assignments</h1>
      <p>
        Each assignment is a protocol with a missing or wrong handler. Write the handler, and
        Lightcone tests it with seeded runs and model checking.
      </p>
      {isMissing && <p role="alert">That assignment does not exist. Choose one of these.</p>}
      <ul className={styles['cards']}>
        {ASSIGNMENTS.map(({ id, title, task }) => (
          <li key={id}>
            <h2>
              <a href={`#/assignments?open=${id}`}>{title}</a>
            </h2>
            <p>{task}</p>
          </li>
        ))}
      </ul>
    </>
  );
}
