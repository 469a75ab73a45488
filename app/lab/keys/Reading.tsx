/** What the help says: how to read the picture, then what the keys do. Fetched when it is asked. */
import { Example } from '../../timeline/Example.tsx';
import { fetched } from '../../controls/fetched.tsx';
import { openExample } from './example.ts';
import { KEYS, type Key } from './keys.ts';
import styles from './help.module.css';
import controls from '../../style/controls.module.css';

const Picture = fetched(async () => {
  const { trace, spans } = await openExample();
  const isArrival = (event: number) => trace.kind(event) === 'deliver';
  const selection = [...Array(trace.length).keys()].findIndex(isArrival);
  return () => <Example trace={trace} spans={spans} selection={selection} />;
});

/** @param keys those that do something here */
export function Reading({ keys = KEYS }: { readonly keys?: readonly Key[] }) {
  return (
    <>
      <h3 className={controls['heading']}>How to read the picture</h3>
      <Picture />
      <p className={styles['words']}>
        Every mark that is on the screen is explained under the picture. Drag to pan, wheel or pinch
        to zoom, click an event to select it. Whatever is in the picture is also in the tables below
        it.
      </p>
      <h3 className={controls['heading']}>What the keys do</h3>
      <dl className={styles['keys']}>
        {keys.map(({ shown, words }) => (
          <div key={shown}>
            <dt>
              <kbd>{shown}</kbd>
            </dt>
            <dd>{words}</dd>
          </div>
        ))}
      </dl>
      <p className={styles['words']}>
        On a keyboard with other letters, such as Greek or Cyrillic ones, press the key that has W
        or N on an English one. Signs such as [ are typed as you always type them.
      </p>
    </>
  );
}
