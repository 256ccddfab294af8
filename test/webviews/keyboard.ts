/** Operates a panel by keyboard alone, like its users: pressing Tab until the focus is in the right place. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';

const MAX_PRESSES = 60;

/** Whether the element or a part of it has the focus. */
export function isFocused(target: Locator): Promise<boolean> {
  return target.evaluate((element) => element.matches(':focus, :focus-within'));
}

/** Presses Tab until `target` has the focus. */
export async function tabTo(target: Locator): Promise<void> {
  for (let presses = 0; !(await isFocused(target)); presses += 1) {
    assert.ok(presses < MAX_PRESSES, 'Tab does not reach it.');
    await target.page().keyboard.press('Tab');
  }
}

/** Reaches `target` with Tab, and presses a key there. */
export async function useByKeyboard(target: Locator, key = 'Enter'): Promise<void> {
  await tabTo(target);
  await target.page().keyboard.press(key);
}
