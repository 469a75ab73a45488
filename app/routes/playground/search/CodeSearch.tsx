/** The search of code that an earlier counterexample no longer fits. One run cannot prove a fix. */
import { useMemo } from 'react';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { useSearch } from '../../explore/counterexample/use-search.ts';
import { describeSearch } from './describe-search.ts';
import styles from '../grader-test/grader-test.module.css';

export function CodeSearch({ run }: { readonly run: OpenRun }) {
  const { scenario, code = '', variant, parameters } = run.spec;
  const request = useMemo(() => {
    const spec = { scenario, code, variant, seed: 1, parameters, interventions: [] };
    return { job: 'check', spec, fixesParameters: true } as const;
  }, [scenario, code, variant, parameters]);
  const { found, is, trouble, stop } = useSearch<'check'>(request);
  const result = is === 'over' && found.rows ? describeSearch(found.rows) : null;
  const progress = is === 'running' ? 'Searching this code…' : 'The search did not finish.';
  return (
    <section className={styles['test']} aria-label="Search of this code">
      <div role="status" className={styles['report']} tabIndex={0}>
        <p data-problem={result?.link ? true : undefined}>
          <SafeText text={trouble ?? result?.sentence ?? progress} />{' '}
          {result?.link && <a href={result.link}>Open this counterexample</a>}
          {is === 'running' && (
            <Button look="link" onClick={stop}>
              Stop the search
            </Button>
          )}
        </p>
      </div>
    </section>
  );
}
