/** Loads a protocol's source directly or in QuickJS, and imports only the loader that it uses. */
import type { Result } from '../sim-core/base/result.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';

/** @param onFallback gets the reason if trusted code has to run in QuickJS */
export async function loadProtocolSource(
  source: string,
  code: string | undefined,
  isTrusted: boolean,
  onFallback?: (reason: string) => void,
): Promise<Result<Scenario>> {
  if (isTrusted) {
    const { loadTrustedScenario, whyQuickJS } =
      await import('../sim-core/authoring/source/load-trusted.ts');
    const reason = whyQuickJS(source, code);
    if (reason === null) return loadTrustedScenario(source, code);
    onFallback?.(reason);
  }
  const { DEFAULT_LIMITS, loadIsolatedScenario } = await import('./load.ts');
  const { loadAssets } = await import('./assets.ts');
  const limits = isTrusted ? { ...DEFAULT_LIMITS, total: Infinity } : DEFAULT_LIMITS;
  return loadIsolatedScenario(await loadAssets(), source, code, limits);
}
