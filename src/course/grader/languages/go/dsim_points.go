package main

// Counts the points at which a life's goroutines could be preempted, and pauses one at the point that the tests have
// named. Learners don't get this file.

import (
	dsimSimulation "dsim/simulation"
	dsimFmt "fmt"
	dsimRuntime "runtime"
	dsimStrings "strings"
	dsimUnsafe "unsafe"
)

const (
	// A goroutine's later visits of one place are no points, or a loop would use up all runs.
	dsimMostVisits = 8
	// After this many visits, a goroutine may be spinning until the paused one goes on, or else until time passes.
	dsimSpinsInPause = 1_000
	dsimSpins        = 100_000
)

type dsimPoints struct {
	life *dsimLife
	// The point to pause at, from 1. It's 0 for none, and negative while points aren't counted.
	pauseAt  int
	pauseFor float64
	runners  map[int]*dsimRunner
	cells    map[dsimUnsafe.Pointer]int

	calls, ownGoroutines, points, steps int
	// The step before which a goroutine is paused.
	paused  *dsimSimulation.Step
	hasRace bool
}

type dsimRunner struct {
	// From 1 for the tests' calls, and from -1 down for the solution's own goroutines.
	number int
	visits map[dsimVisit]int
}

type dsimVisit struct {
	callers [8]uintptr
	kind    string
}

func dsimNewPoints(life *dsimLife) *dsimPoints {
	return &dsimPoints{life: life, pauseAt: -1, runners: map[int]*dsimRunner{}, cells: map[dsimUnsafe.Pointer]int{}}
}

func (d *dsimDriver) beginEvent(pause []any) {
	if p := d.points; p != nil && pause == nil {
		p.pauseAt = -1
	} else if p != nil {
		p.pauseAt, p.pauseFor = dsimInt(pause[0]), pause[1].(float64)
	}
}

func (d *dsimDriver) beginCall() {
	p := d.points
	if p == nil || p.pauseAt < 0 {
		return
	}
	if dsimSimulation.LacksHooks {
		dsimGiveUp("The tests can't preempt the goroutines of this code.")
	}
	p.calls++
	p.runners[d.life.tasks.running.id] = &dsimRunner{p.calls, map[dsimVisit]int{}}
}

// takeStep is for calls of the store and of the tests.
func (d *dsimDriver) takeStep(kind, label string) {
	d.simulated.Take(dsimSimulation.Step{Kind: kind, Label: label, Target: dsimUnsafe.Pointer(d)})
}

func (p *dsimPoints) reach(step dsimSimulation.Step) {
	task := p.life.tasks.running
	if p.pauseAt < 0 || task.instant != "" {
		return
	}
	runner := p.runners[task.id]
	if runner == nil {
		p.ownGoroutines++
		runner = &dsimRunner{-p.ownGoroutines, map[dsimVisit]int{}}
		p.runners[task.id] = runner
	}
	visit := dsimVisit{kind: step.Kind}
	dsimRuntime.Callers(3, visit.callers[:])
	runner.visits[visit]++
	if visits := runner.visits[visit]; visits > dsimMostVisits {
		p.yieldIfSpinning(visits)
		return
	}
	point := 0
	if dsimCanPause() {
		p.points++
		if point = p.points; point == p.pauseAt {
			p.pause(runner, step)
		}
	}
	p.checkRace(step)
	p.steps++
	if dsimIsTracing {
		p.life.did("step", runner.number, step.Kind, p.nameCells(step), step.Label, point, dsimPlaces())
	}
}

// nameCells numbers addresses as they are first used, because they differ from run to run.
func (p *dsimPoints) nameCells(step dsimSimulation.Step) (names []any) {
	for _, cell := range step.Cells() {
		if p.cells[cell] == 0 {
			p.cells[cell] = len(p.cells) + 1
		}
		names = append(names, dsimFmt.Sprint(p.cells[cell]))
	}
	return names
}

func (p *dsimPoints) pause(runner *dsimRunner, step dsimSimulation.Step) {
	p.life.did("paused", runner.number)
	p.paused = &step
	p.life.sleep(p.pauseFor)
	p.paused = nil
	p.life.did("resumed")
}

func (p *dsimPoints) yieldIfSpinning(visits int) {
	if p.paused != nil && visits%dsimSpinsInPause == 0 && dsimCanPause() {
		p.life.tasks.await(func() bool { return p.paused == nil }, true)
	} else if visits%dsimSpins == 0 && dsimCanPause() {
		p.life.sleep(1)
	}
}

// checkRace reports a data race as Go's memory model defines it: one goroutine stands right before an access, so
// nothing orders that and another one's access, one of the two is a write, and they aren't both atomic.
func (p *dsimPoints) checkRace(step dsimSimulation.Step) {
	paused := p.paused
	if paused == nil || p.hasRace || paused.Kind != "write" && step.Kind != "write" || !dsimIsUnordered(*paused, step) {
		return
	}
	if p.hasRace = dsimOverlap(*paused, step); p.hasRace {
		// A field says more than the struct around it, and a variable more than a function of sync/atomic.
		if step.Exposure == dsimSimulation.Atomic || paused.Exposure == dsimSimulation.Plain && len(paused.Cells()) < len(step.Cells()) {
			step = *paused
		}
		subject := step.Label
		if dsimStrings.HasSuffix(subject, "()") {
			subject = subject[:dsimStrings.LastIndexByte(subject, '.')]
		}
		p.life.did("race", "Two goroutines use "+subject+" at once, and one of them changes it. That is a data race.", p.steps)
	}
}

func dsimIsUnordered(one, other dsimSimulation.Step) bool {
	return one.Exposure == dsimSimulation.Plain && other.Exposure != dsimSimulation.Unknown ||
		other.Exposure == dsimSimulation.Plain && one.Exposure != dsimSimulation.Unknown
}

func dsimOverlap(one, other dsimSimulation.Step) bool {
	others := other.Cells()
	for _, cell := range one.Cells() {
		for _, each := range others {
			if each == cell {
				return true
			}
		}
	}
	return false
}

// dsimCanPause says whether the solution's code is running on a task of its own, and not in a callback of the standard
// library, which may hold a real lock.
func dsimCanPause() bool {
	callers := make([]uintptr, 100)
	frames := dsimRuntime.CallersFrames(callers[:dsimRuntime.Callers(2, callers)])
	hasOwn, isCalledBack := false, false
	for more := true; more; {
		var frame dsimRuntime.Frame
		frame, more = frames.Next()
		owner, _, _ := dsimStrings.Cut(frame.Function, ".")
		switch {
		case dsimIsDriver(frame.File):
			if dsimStrings.HasSuffix(frame.Function, ".dsimServe") {
				return false
			}
		case dsimIsOwn(frame.Function):
			if isCalledBack {
				return false
			}
			hasOwn = true
		case hasOwn && owner != "reflect" && owner != "runtime" && !dsimStrings.HasPrefix(owner, "dsim/"):
			isCalledBack = true
		}
	}
	return hasOwn
}
