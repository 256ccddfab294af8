"""Starts the driver. With `python -m`, a learner's queue.py in the working folder would hide the standard module."""

import os
import sys

sys.path[0] = os.path.dirname(sys.path[0])

import dsim_driver.__main__
