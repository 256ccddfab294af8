"""The solution's modules. Each life gets its own, unless they hold no state that lives could share."""

from __future__ import annotations

import ast
import dataclasses
import functools
import importlib
import os
import random
import sys
import types
from importlib.machinery import ModuleSpec

import dsim

from . import wire
from .imports import Imports
from .state import Uses, is_stateless


@functools.cache
def _compile(source: str) -> types.CodeType:
    return compile(source, "<string>", "exec", dont_inherit=True)


# A dataclass writes and compiles its methods, which takes most of the time when a module is loaded again.
dataclasses.exec = lambda source, *scopes: exec(_compile(source), *scopes)


class Program:
    def __init__(self, folder: str, entry: str):
        self.folder = os.path.abspath(folder)
        self.imports = Imports(self.folder, entry)
        self.codes: dict[str, types.CodeType] = {}
        self.specs: dict[str, ModuleSpec] = {}
        self.shared: types.ModuleType | None = None
        self.printed: list[str] = []
        """What the shared module has printed while it was loaded, which every life shows."""
        self.uses = Uses()
        self.may_share = True
        self.has_read_life = False
        """Whether code has read the time or the seed of its life."""
        sys.meta_path.insert(0, self)

    def load(self) -> types.ModuleType:
        if self.shared:
            for effect in self.printed:
                wire.did_json(effect)
            return self.shared
        for name in self.specs:
            sys.modules.pop(name, None)
        if not self.may_share:
            return importlib.import_module(self.imports.entry)
        self.has_read_life = False
        before = (random.getstate(), wire.count_effects())
        module = importlib.import_module(self.imports.entry)
        self.printed = wire.list_prints(before[1])
        depends_on_life = self.has_read_life or before != (random.getstate(), wire.count_effects())
        modules = [sys.modules.get(name) for name in self.codes]
        self.may_share = None not in modules and is_stateless(modules, self.uses, only_simple=depends_on_life)
        self.shared = module if self.may_share else None
        return module

    # Python's import system calls these.

    def find_spec(self, name, path=None, target=None):
        if name not in self.specs:
            found = ModuleSpec(name, None) if name.endswith(".dsim") else self.imports.find(name, path)
            if found is None:
                return None
            self.specs[name] = ModuleSpec(name, self, origin=found.origin)
            if found.submodule_search_locations is not None:
                self.specs[name].submodule_search_locations = list(found.submodule_search_locations)
        return self.specs[name]

    def create_module(self, spec):
        return None

    def exec_module(self, module):
        name, file = module.__name__, module.__spec__.origin
        if name.endswith(".dsim"):  # The learner has moved their copy of dsim.py into a package.
            sys.modules[name] = dsim
        if file is None:
            return
        module.__file__ = file
        self.imports.prepare(module)
        if name not in self.codes:
            with open(file, "rb") as source:
                tree = ast.parse(source.read(), file)
            self.uses.add(tree)
            if self.shared:  # A function imports this module, which may hold state.
                self.shared, self.may_share = None, False
            self.codes[name] = compile(tree, file, "exec", dont_inherit=True)
        exec(self.codes[name], module.__dict__)
