/**
 * Lazy-loaded components that render as soon as their code arrives. `React.lazy` delays a component
 * by 300 ms if it resolves soon after another one. On a first visit, that delay would affect every
 * component.
 */
import { useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { load, trackPending } from '../page/loads.ts';
import { Fetching } from './Fetching.tsx';

type LoadResult<Props> = { readonly part: ComponentType<Props> } | { readonly thrown: unknown };

export type LazyComponent<Props> = ComponentType<Props> & {
  /** Loads the component before it is needed. A failure is reported only when it is rendered. */
  readonly preload: () => void;
};

/** @param fallback rendered while the component loads */
export function lazyComponent<Props extends object>(
  fetch: () => Promise<ComponentType<Props>>,
  fallback: ReactNode = <Fetching />,
): LazyComponent<Props> {
  const get = load(fetch);
  let cached: LoadResult<Props> | null = null;
  const preload = (): void => {
    if (cached) return;
    get().then(
      (part) => (cached = { part }),
      () => {},
    );
  };
  return Object.assign(Loader, { preload });

  function Loader(props: Props) {
    const [result, setResult] = useState(cached);
    useEffect(() => {
      if (result) return;
      // The page is not idle until the component mounts. Its key handlers are not active yet.
      const release = trackPending();
      const finish = (loaded: LoadResult<Props>): void => {
        if ('part' in loaded) cached = loaded;
        setResult(loaded);
      };
      get().then(
        (part) => finish({ part }),
        (thrown: unknown) => finish({ thrown }),
      );
      return release;
    }, [result]);
    if (!result) return <>{fallback}</>;
    // The enclosing section reports the load failure.
    if ('thrown' in result) throw result.thrown;
    return <result.part {...props} />;
  }
}
