/**
 * Pointer capture. A synthetic event from an extension or a test has no active pointer, so
 * capturing fails. The event still counts as a press.
 * @returns true if the pointer was captured
 */
export function capturePointer(element: Element, pointerId: number): boolean {
  try {
    element.setPointerCapture(pointerId);
    return true;
  } catch (thrown) {
    if (!(thrown instanceof DOMException)) throw thrown;
    return false;
  }
}

/**
 * Cancels synthetic presses on controls that capture the pointer themselves, like Radix sliders.
 */
export function ignoreSyntheticPress(event: React.PointerEvent<HTMLElement>): void {
  if (!capturePointer(event.currentTarget, event.pointerId)) event.preventDefault();
}
