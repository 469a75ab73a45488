/** A link to the manual. It opens a new tab, because an open file or a form is not in the URL. */
import type { ReactNode } from 'react';
import { toManualHash } from '../page/manual-address.ts';

export interface ManualLinkProps {
  /** A page, optionally with a section: `guide/live#actions`. The default is the contents. */
  readonly to?: string;
  readonly children?: ReactNode;
}

export function ManualLink({ to, children = 'Read the manual' }: ManualLinkProps) {
  // A query would make the new tab follow the file of `lightcone open`.
  return (
    <a
      href={(location.search && location.pathname) + toManualHash(to)}
      target="_blank"
      rel="noopener"
    >
      {children}
    </a>
  );
}
