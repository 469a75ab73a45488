/**
 * Lazy-loaded components that render as soon as their code arrives. `React.lazy` delays a component
 * by 300 ms if it resolves soon after another, which on a first visit affects all of them.
 */
import { useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { load, wait } from '../page/loads.ts';
import { Fetching } from './Fetching.tsx';

type Came<Props> = { readonly part: ComponentType<Props> } | { readonly thrown: unknown };

/** @param meanwhile rendered while the component loads */
export function fetched<Props extends object>(
  fetch: () => Promise<ComponentType<Props>>,
  meanwhile: ReactNode = <Fetching />,
): ComponentType<Props> {
  const get = load(fetch);
  let known: Came<Props> | null = null;
  return function Fetched(props: Props) {
    const [came, setCame] = useState(known);
    useEffect(() => {
      if (came) return;
      // The page is not idle until the component mounts. Its key handlers are not active yet.
      const isOver = wait();
      const tell = (now: Came<Props>): void => {
        if ('part' in now) known = now;
        setCame(now);
      };
      get().then(
        (part) => tell({ part }),
        (thrown: unknown) => tell({ thrown }),
      );
      return isOver;
    }, [came]);
    if (!came) return <>{meanwhile}</>;
    // The enclosing section reports the load failure.
    if ('thrown' in came) throw came.thrown;
    return <came.part {...props} />;
  };
}
