- because: Every seed gives an equally good hash function.
  changes: |
    add: hash32(item, 0) → hash32(item, 1)

- because: It only matters if all other bits of a hash are 0, and then the register adds next to nothing to the sum either way.
  changes: |
    add: Math.min(Math.clz32(bits << this.#precision), 32 - this.#precision) → Math.clz32(bits << this.#precision)

- because: Both estimates are good at the threshold itself, which a raw estimate never hits exactly.
  changes: |
    estimate: raw <= 2.5 * size → raw < 2.5 * size

- because: All rows of a sketch have the same width.
  changes: |
    merge: counters.some → counters.every
