import { expect, it, onTestFinished, vi } from 'vitest';
import { jsxDEV } from './jsx-dev-runtime.ts';

it('joins an element’s static texts without an error from React', () => {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => error.mockRestore());
  const element = jsxDEV('p', { children: [3, ' lanes hidden'] }, undefined, true);
  expect(element.props).toEqual({ children: '3 lanes hidden' });
  expect(error).not.toHaveBeenCalled();
});
