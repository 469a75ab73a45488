/** Buttons that open the Explore page. */
import { explore } from '../../session/visit.ts';
import controls from '../../ui/style/controls.module.css';

export function ExploreButton() {
  return (
    <button
      type="button"
      className={controls['button']}
      title="Reorderings, other seeds and model checking"
      onClick={() => explore()}
    >
      Explore
    </button>
  );
}

/** Opens the minimal counterexample for a violated claim. */
export function CounterexampleButton({ claim }: { readonly claim: string }) {
  return (
    <button type="button" className={controls['button']} onClick={() => explore(claim)}>
      Minimal counterexample
    </button>
  );
}
