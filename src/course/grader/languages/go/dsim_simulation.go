package main

// Connects the package that the rewritten solution calls. Learners don't get this file, because only the grader's builds
// have that package.

import dsimSimulation "dsim/simulation"

func init() {
	dsimBoot = dsimSimulation.Boot
	dsimConnect = func(life *dsimLife, seed int64, node int) (enter func()) {
		simulated := dsimSimulation.NewLife(dsimDriver{life}, seed, node)
		return func() { dsimSimulation.Enter(simulated) }
	}
}

type dsimDriver struct{ life *dsimLife }

func (d dsimDriver) Milliseconds() float64 { return d.life.now }

func (d dsimDriver) Start(work func()) { d.life.start(work, d.life.reportUncaught) }

func (d dsimDriver) Await(condition func() bool, hasTimer bool) {
	d.life.tasks.await(condition, hasTimer)
}

func (d dsimDriver) SetTimer(milliseconds float64, due func()) func() {
	timer := d.life.setTimer(milliseconds, due)
	return func() { d.life.cancelTimer(timer) }
}

func (d dsimDriver) IsInspecting() bool { return d.life.tasks.running.isInspecting }

// NoteRecovered lets the tests name the panic if one of them fails.
func (d dsimDriver) NoteRecovered(thrown any) {
	if thrown == (dsimBlocked{}) {
		return
	}
	failure := dsimDescribe(thrown, true)
	// The deferred function runs on top of the one that has panicked.
	if places := failure["frames"].([]any); len(places) > 1 {
		failure["frames"] = places[1:]
	}
	d.life.did("caught", failure)
}
