/**
 * Error boundary for one section of the page. An error in rendering, layout or loading is shown
 * inside the section, and the rest of the page keeps working. Asynchronous errors reach the
 * boundary through `useReportError`.
 */
import type { ReactNode } from 'react';
import { ErrorBoundary, useErrorBoundary, type FallbackProps } from 'react-error-boundary';
import { FetchError, FETCH_ERROR_HINT } from '../page/loads.ts';
import styles from './section.module.css';
import controls from '../style/controls.module.css';
import { reportPageError, showsUserCode, USER_CODE_HINT } from './page-error.ts';

export interface SectionProps {
  /** The section's name as the subject of a sentence, such as “The diagram”. */
  readonly name: string;
  /**
   * The section is rendered again when this value changes, since the next event may render fine.
   */
  readonly about?: unknown;
  readonly children: ReactNode;
}

export function Section({ name, about, children }: SectionProps) {
  return (
    <ErrorBoundary
      resetKeys={[about]}
      fallbackRender={(failure) => <SectionError name={name} {...failure} />}
    >
      {children}
    </ErrorBoundary>
  );
}

export interface OverlayBoundaryProps {
  readonly about?: unknown;
  /** Rendered after an error. */
  readonly instead?: ReactNode;
  readonly onFail?: () => void;
  readonly children: ReactNode;
}

/**
 * Error boundary for menus and other overlays. They have no room for an error message, so the error
 * is shown in the banner above the run.
 */
export function OverlayBoundary({ about, instead = null, onFail, children }: OverlayBoundaryProps) {
  const fail = (thrown: unknown): void => {
    reportPageError(thrown);
    onFail?.();
  };
  return (
    <ErrorBoundary resetKeys={[about]} fallback={instead} onError={fail}>
      {children}
    </ErrorBoundary>
  );
}

/** Returns a function that reports an error from outside rendering to the enclosing section. */
export function useReportError(): (thrown: unknown) => void {
  return useErrorBoundary().showBoundary;
}

interface SectionErrorProps extends FallbackProps {
  readonly name: string;
}

function SectionError({ name, error, resetErrorBoundary }: SectionErrorProps) {
  const isLoadFailure = error instanceof FetchError;
  const cause = showsUserCode() ? `. ${USER_CODE_HINT}` : ' because of a bug in Lightcone.';
  return (
    <div role="alert" className={styles['failed']}>
      {isLoadFailure ? (
        <p>{`${name} failed to load. ${FETCH_ERROR_HINT}`}</p>
      ) : (
        <>
          <p>{`${name} could not be shown${cause} The rest still works.`}</p>
          <code>{error instanceof Error ? error.message : String(error)}</code>
        </>
      )}
      <button
        type="button"
        className={controls['button']}
        onClick={isLoadFailure ? () => location.reload() : resetErrorBoundary}
      >
        {isLoadFailure ? 'Reload the page' : 'Try again'}
      </button>
    </div>
  );
}
