/** Error screen for an embedded run. */
import type { PageProblem } from '../../session/current.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { RecoveryLinks } from '../../panels/notices/Banners.tsx';
import styles from './embedded-problem.module.css';

/** Shows the error and links to the full page. An embed never falls back to the gallery. */
export function EmbeddedProblem({ problem }: { readonly problem: PageProblem }) {
  return (
    <main>
      <div className={styles['problem']} role="alert">
        <p>
          <SafeText text={problem.sentence} />
        </p>
        <p className={styles['ways']}>
          <RecoveryLinks problem={problem} framed />
        </p>
      </div>
    </main>
  );
}

/** True if a hash asks for an embed. Works on links that cannot be parsed. */
export function isEmbedded(hash: string): boolean {
  return /[?&;]embed(?:[=&]|$)/.test(hash);
}
