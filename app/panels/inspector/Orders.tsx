/**
 * Evidence for a verdict: an order of the operations, and the operation that cannot come next. The
 * diagram draws the same order.
 */
import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { EvidenceOrder } from '../../../sim-core/checkers/claims/evidence.ts';
import { goToEvidence, player, showOrder } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { BackIcon, CloseIcon, ForwardIcon } from '../../ui/controls/icons.tsx';
import { getFirstListed, formatOrderHeading } from '../../model/text/order-text.ts';
import type { DisplayVerdict } from '../../model/text/tone.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './orders.module.css';
import controls from '../../ui/style/controls.module.css';

export interface OrdersProps {
  readonly run: OpenRecording;
  readonly verdict: DisplayVerdict;
}

export function Orders({ run, verdict: { claim, outcome, evidence, title } }: OrdersProps) {
  const { key = '', orders = [] } = evidence ?? {};
  const index = useStore(player, (state) => Math.min(state.order, orders.length - 1));
  const order = orders[index];
  if (!order) return null;
  return (
    <div
      role="group"
      aria-label="Order of operations"
      className={styles['orders']}
      data-outcome={outcome}
    >
      <h3 className={controls['heading']}>
        {order.title ?? formatOrderHeading(outcome, title ? '' : key)}
      </h3>
      {orders.length > 1 && <Stepper index={index} of={orders.length} />}
      <Steps key={`${run.fingerprint ?? run.title} ${claim} ${index}`} run={run} order={order} />
    </div>
  );
}

/** Steps through the alternative orders, which are about equally long. */
function Stepper({ index, of }: { readonly index: number; readonly of: number }) {
  const go = (to: number) => () => player.setState(showOrder(to));
  return (
    <p className={styles['stepper']}>
      <Button
        look="icon"
        aria-label="Previous order"
        aria-disabled={index === 0}
        onClick={go(Math.max(0, index - 1))}
      >
        <BackIcon />
      </Button>
      <span aria-live="polite">
        order {index + 1} of {of}
      </span>
      <Button
        look="icon"
        aria-label="Next order"
        aria-disabled={index === of - 1}
        onClick={go(Math.min(of - 1, index + 1))}
      >
        <ForwardIcon />
      </Button>
    </p>
  );
}

interface StepsProps {
  readonly run: OpenRecording;
  readonly order: EvidenceOrder;
}

/** Lists the last steps of a long order, which matter most. Earlier steps are shown on request. */
function Steps({ run, order: { steps, stuck } }: StepsProps) {
  const [expansions, setExpansions] = useState(0);
  const first = getFirstListed(steps.length, expansions);
  return (
    <>
      {first > 0 && (
        <Button look="link" onClick={() => setExpansions(expansions + 1)}>
          … {first} earlier
        </Button>
      )}
      <ol className={styles['steps']}>
        {steps.slice(first).map(({ begun, words, leaves }, index) => (
          <li key={begun} value={first + index + 1}>
            <StepButton run={run} begun={begun}>
              <b>{first + index + 1}</b>{' '}
              <span>
                {words} <i>— {leaves}</i>
              </span>
            </StepButton>
          </li>
        ))}
        {stuck && (
          <li data-stuck>
            <StepButton run={run} begun={stuck.begun}>
              <CloseIcon />
              <span>
                {stuck.words} <strong>cannot come next: {stuck.because}</strong>
              </span>
            </StepButton>
          </li>
        )}
      </ol>
    </>
  );
}

interface StepButtonProps {
  readonly run: OpenRecording;
  readonly begun: number;
  readonly children: ReactNode;
}

function StepButton({ run: { trace }, begun, children }: StepButtonProps) {
  const isSelected = useStore(player, ({ selected }) => selected === begun);
  return (
    <button
      type="button"
      aria-current={isSelected || undefined}
      onClick={() => player.setState(goToEvidence(begun, trace))}
    >
      {children}
    </button>
  );
}
