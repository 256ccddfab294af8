package main

// Connects the simulated package sync. Learners don't get this file, because only the grader's builds have that package.

import dsimSync "dsim/sync"

func init() { dsimSync.Await, dsimSync.Start = Await, Go }
