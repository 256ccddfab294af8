/**
 * The delimiters that models use for TeX. A single dollar sign follows Pandoc's rule, so that prices stay text: no
 * space on its inner side, and nothing alphanumeric after the closing one. The first two groups are displayed formulas.
 */
export const FORMULA =
  /\$\$([^$`]+)\$\$|\\\[([^`]+?)\\\]|\\\(([^`]+?)\\\)|\$(?!\s)((?:\\.|[^$`\\\n])+)(?<![\s(])\$(?![\p{L}\d])/gu;
