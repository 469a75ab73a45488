/** Assignments page. Shows the list of coding assignments, or the selected one. */
import { ASSIGNMENTS } from '../../../../scenarios/assignments/all.ts?data';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { ThemeSwitch } from '../../../ui/controls/ThemeSwitch.tsx';
import { Banners } from '../../../panels/notices/Banners.tsx';
import { Brand } from '../../../ui/controls/Brand.tsx';
import styles from './assignments.module.css';

const Assignment = lazyComponent(async () => (await import('./Assignment.tsx')).Assignment);

export function Assignments({ query }: { readonly query: string }) {
  const fields = new URLSearchParams(query);
  if (!fields.has('open') && !fields.has('code')) return <List problem={null} />;
  return <Assignment query={query} refuse={(problem) => <List problem={problem} />} />;
}

function List({ problem }: { readonly problem: string | null }) {
  return (
    <div className={styles['page']}>
      <header className={styles['top']}>
        <Brand />
        <a href="#/assignments">Assignments</a>
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        <h1>Coding assignments</h1>
        {problem !== null && (
          <p role="alert" className={styles['problem']}>
            <SafeText text={problem} />
          </p>
        )}
        <p>
          Each assignment is a protocol with a missing or wrong handler. Write the handler, and
          Lightcone tests it with seeded runs and model checking.
        </p>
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
        <p>
          For lecturers: <a href="#/teach?grade">grade a class</a>.
        </p>
      </main>
    </div>
  );
}
