/** Python's driver loads a solution once, unless its modules may hold state. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { inProject } from '../../../../scripts/lib/project.ts';
import { python } from '../../../../src/course/grader/languages/language.ts';
import { findInstallation } from '../../../../src/course/grader/languages/toolchain.ts';
import { Disk } from '../../../transcripts/kit/disk.ts';
import { needs } from './needs.ts';

const FROZEN = 'from dataclasses import dataclass\n@dataclass(frozen=True)\nclass Step:\n    name: object\n';
const LOGGER = 'import logging\nlog = logging.getLogger(__name__)\n';

const SHARED = {
  'enums of plain constants': `import enum
class Role(str, enum.Enum):
    LEADER = "leader"
    def is_leader(self): return self is Role.LEADER
class Step(enum.Enum):
    PAY = ("pay", 1)
    def __init__(self, label, order): self.label, self.order = label, order
class Mode(enum.Flag):
    READ = enum.auto()`,
  'a named tuple': 'from typing import NamedTuple\nclass Point(NamedTuple):\n    x: int = 0\nORIGIN = Point()',
  'objects that set each other’s fields': `from dataclasses import dataclass, field
@dataclass
class Entry:
    term: int = 0
    votes: list = field(default_factory=list)
class A:
    def __init__(self): super().__init__(); self.count = 0
    @property
    def twice(self): return 2 * self.count
def f(entry, a): entry.term = a.count = 1`,
  'a logger and a pattern': `${LOGGER}import re\nKEY = re.compile("a")`,
  'a list of frozen dataclasses': `${FROZEN}STEPS = [Step("a")]\ndef f(): return [s for s in STEPS], STEPS[0], len(STEPS)`,
  'nested tables that are only read': 'NEXT = {"a": {"b"}}\ndef f(a, b): return b in NEXT[a] or b in NEXT.get(a, ())',
  "a class's table": 'class A:\n    T = {"a": 1}\n    def f(self): return self.T["a"]',
};

const LOADED_AGAIN = {
  'a list that grows': 'T = []\ndef f(): T.append(1)',
  'a table whose item is set': 'T = {}\ndef f(): T["a"] = 1',
  'a table that is handed on': 'T = {}\nclass A:\n    def __init__(self): self.t = T',
  'a table whose inner list is handed on': 'T = {"a": []}\ndef f(): return T["a"]',
  "a class's list that grows by +=": 'class A:\n    T = []\n    def f(self): self.T += [1]',
  "a class's private list": 'class A:\n    __t = []\n    def f(self): self.__t.append(1)',
  "a class's counter": `${LOGGER}import itertools\nclass A:\n    ids = itertools.count()`,
  'a frozen dataclass with a list': `${FROZEN}STEP = Step([])`,
  'a closure that counts': `def make():\n    n = 0\n    def f():\n        nonlocal n\n        n += 1\n    return f\nf = make()`,
  'a logger and a random id': `${LOGGER}import uuid\nID = uuid.uuid4().hex`,
  'a logger and the time': `${LOGGER}import time\nSTART = time.time()`,
  'a logger and a greeting': `${LOGGER}print("hello")`,
};

/** Notes each load in a place that outlasts modules. */
const COUNTING =
  '\n__import__("sys").argv.append("loaded")\ndef loads(): return __import__("sys").argv.count("loaded")\n';

describe("a Python solution's modules", () => {
  before(needs(python));
  let interpreter: string;
  before(async () => (interpreter = (await findInstallation(python)).programs!['python3']));

  function countLoadsInTwoLives(text: string): number {
    const disk = new Disk();
    disk.write({ 'solution.py': text + COUNTING });
    const call = { do: 'call', now: 0, id: 1, name: 'loads', values: [], begin: { seed: 1, store: {} } };
    const input = [1, 2].map((life) => `${JSON.stringify({ ...call, life })}\n`).join('');
    const driver = inProject('src/course/grader/languages/python/dsim_driver/start.py');
    const options = { input, env: { ...process.env, ...python.env }, encoding: 'utf8' } as const;
    const output = execFileSync(interpreter, ['-S', driver, disk.folder, 'solution.py'], options);
    disk.remove();
    return JSON.parse(output.trim().split('\n')[1]).value;
  }

  for (const [what, text] of Object.entries(SHARED))
    it(`are shared with ${what}`, () => assert.equal(countLoadsInTwoLives(text), 1));

  for (const [what, text] of Object.entries(LOADED_AGAIN))
    it(`are loaded in each life with ${what}`, () => assert.equal(countLoadsInTwoLives(text), 2));
});
