/** What reaches a program in each language, what comes back, and how its mistakes are named. */
import { exerciseOf } from './kit/exercise.ts';
import { inTerminal } from './kit/terminal.ts';
import { transcripts } from './kit/transcript.ts';

/** An exercise that fails on purpose, so that the result is printed. */
const EXERCISE = exerciseOf('parcel', ['repack'], {
  travels: {
    code: `t.expect.equal(t.learner.call('repack', {
      weight: 0.5,
      label: 'Zoë "Z"',
      byShelf: { 10: 'top', 9: 'low' },
      byName: { a: [1, -2], b: [] },
      items: [{ productName: 'tea', count: 3 }],
      state: 'sent',
    }), null, 'This is what comes back.')`,
  },
});

interface Programs {
  /** A solution that prints what it gets, with its types, and returns it. */
  readonly solution: readonly [file: string, code: string];
  /** A broken program for a node, with a file name of its own. */
  readonly broken: readonly [file: string, code: string];
}

const PROGRAMS: Readonly<Record<string, Programs>> = {
  python: {
    solution: [
      'solution.py',
      `from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

class State(Enum):
    SENT = "sent"

class Item(NamedTuple):
    product_name: str
    count: int

@dataclass
class Parcel:
    weight: float
    label: str
    by_shelf: dict[int, str]
    by_name: dict[str, tuple[int, ...]]
    items: list[Item]
    state: State
    note: str | None

def repack(parcel: Parcel) -> Parcel:
    print(parcel)
    return parcel
`,
    ],
    broken: [
      'my server.py',
      'class Server:\n    def __init__(self, context):\n        raise ValueError("no port")\n\n    def on_message(self, sender, message):\n        pass\n',
    ],
  },
  java: {
    solution: [
      'Solution.java',
      `import java.util.*;

enum State { SENT }
record Item(String productName, int count) {}
record Parcel(double weight, String label, Map<Integer, String> byShelf, Map<String, List<Long>> byName, List<Item> items, State state, String note) {}

public class Solution {
  static Parcel repack(Parcel parcel) {
    System.out.println(parcel + " " + parcel.byShelf().get(10));
    return parcel;
  }
}
`,
    ],
    broken: ['Server.java', 'class Server {\n  int port = 1\n}\n'],
  },
  go: {
    solution: [
      'solution.go',
      `package main

import "fmt"

type Item struct {
	ProductName string
	Count       int
}

type Parcel struct {
	Weight  float64
	Label   string
	ByShelf map[int]string
	ByName  map[string][]int
	Items   []Item
	State   string
	Note    *string
}

func Repack(parcel Parcel) Parcel {
	fmt.Printf("%#v\\n", parcel)
	return parcel
}

func main() { Run(Repack) }
`,
    ],
    broken: ['server.go', 'package main\n\nfunc main() { listen() }\n'],
  },
};

transcripts('./languages', Object.keys(PROGRAMS), (language) =>
  inTerminal(async function* (terminal) {
    const { solution, broken } = PROGRAMS[language]!;
    terminal.disk.write({
      ...EXERCISE,
      [`mine/${solution[0]}`]: solution[1],
      [broken[0]]: broken[1],
      'try.dsim': `scenario "Try"\nsystem "./${broken[0]}"\nuntil 1s\n`,
    });
    yield* terminal.runs('repeat parcel mine travels');
    yield* terminal.runs('run try.dsim --no-run');
  }),
);
