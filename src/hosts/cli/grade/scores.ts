/** Reads the scores in a gradebook. */
import type { CsvCell } from './csv.ts';

const PLAIN = /^-?\d*[.,]?\d+$/;
/** Digits in groups of three, and perhaps decimals after another mark: `1,000.50`, `1.000,50`, `1 000` or `1'000`. */
const GROUPED = /^(-?[1-9]\d{0,2}([.,\s'’])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/;

/** The numbers that a cell may mean. A word has none, and `1,000` has two, because its comma may be a decimal one. */
export function readingsOf(cell: CsvCell): readonly number[] {
  const text = String(cell).trim();
  const [, whole, , decimals = '0'] = GROUPED.exec(text) ?? [];
  return [
    ...(PLAIN.test(text) ? [Number(text.replace(',', '.'))] : []),
    ...(whole === undefined ? [] : [Number(`${whole.replace(/[^\d-]/g, '')}.${decimals}`)]),
  ];
}

/** Whether a cell has no grade. Moodle's gradebook writes a hyphen for that. */
export function isBlank(cell: CsvCell): boolean {
  return ['', '-'].includes(String(cell).trim());
}
