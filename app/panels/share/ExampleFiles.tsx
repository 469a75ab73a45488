/** The example files in the Open menu. They load when the menu opens. */
import { EXAMPLE_FILES, openExample } from './example-files.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

export function ExampleFiles({ onChoose }: { readonly onChoose: () => void }) {
  return (
    <div role="group" aria-labelledby="example-files" className={styles['examples']}>
      <p id="example-files" className={controls['heading']}>
        Examples: transactions on PostgreSQL
      </p>
      {EXAMPLE_FILES.map((example) => (
        <button
          key={example.level}
          type="button"
          onClick={() => {
            onChoose();
            openExample(example);
          }}
        >
          {example.title} <small>{example.about}</small>
        </button>
      ))}
    </div>
  );
}
