/** Full-page error screen. Shows the error and the link that reproduces it. */
import type { ReactNode } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { showsUserCode, USER_CODE_HINT } from './ui/failures/page-error.ts';
import { FetchError, FETCH_ERROR_HINT } from './ui/page/loads.ts';
import styles from './app.module.css';
import { Button } from './ui/controls/Button.tsx';
import controls from './ui/style/controls.module.css';

/** Outermost error boundary. Catches errors that no section has caught. */
export function RootErrorBoundary({ children }: { readonly children: ReactNode }) {
  return (
    <ErrorBoundary fallbackRender={({ error }) => <ErrorPage error={error} />}>
      {children}
    </ErrorBoundary>
  );
}

export function ErrorPage({ error }: { readonly error: unknown }) {
  return (
    <main>
      <div className={styles['page']} role="alert">
        {error instanceof FetchError ? <LoadError /> : <InternalError error={error} />}
        <p className={styles['ways']}>
          {/* A link without # reloads the page, which discards possibly corrupt state. */}
          <a className={controls['primary']} href={location.pathname + location.search}>
            See all lessons
          </a>
          <Button onClick={() => location.reload()}>Reload this link</Button>
        </p>
      </div>
    </main>
  );
}

function InternalError({ error }: { readonly error: unknown }) {
  const cause = showsUserCode() ? USER_CODE_HINT : 'This is a bug in Lightcone.';
  return (
    <>
      <h1>{showsUserCode() ? 'This run could not be shown' : 'Lightcone hit an internal error'}</h1>
      <p>
        <code>{error instanceof Error ? error.message : String(error)}</code>
      </p>
      <p>{`${cause} This link reproduces it:`}</p>
      <p className={styles['address']}>
        <code>{location.href}</code>
      </p>
    </>
  );
}

function LoadError() {
  return (
    <>
      <h1>Part of Lightcone failed to load</h1>
      <p>{`${FETCH_ERROR_HINT} The link contains your run, so reloading restores it.`}</p>
    </>
  );
}
