/**
 * Binary search from `first` up to, but not including, `end`.
 * @param holds false up to some index, and true from there on
 * @returns that index; `end` if there is none
 */
export function findFirstIndex(first: number, end: number, holds: (index: number) => boolean): number {
  let low = first;
  for (let high = end; low < high;) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
