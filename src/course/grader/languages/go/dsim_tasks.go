package main

import (
	dsimErrors "errors"
	dsimRuntime "runtime"
)

// dsimTasks runs functions on goroutines of their own, one at a time. A function gives up its turn only when it waits
// for a condition.
type dsimTasks struct {
	ready   []func()
	waiting []*dsimWaiter
	back    chan bool
	isOver  bool
	// Whether a constructor is running. The tests need its object at once.
	isInstant bool
	// Whether the scheduler is evaluating a condition, which can't wait itself.
	isChecking bool
	// The id of the tests' call that the running function serves, or 0.
	call int
}

// dsimBlocked ends the evaluation of a condition that would have to wait, as for a mutex. It doesn't hold yet.
type dsimBlocked struct{}

type dsimWaiter struct {
	condition func() bool
	// True gives the function its turn, and false only asks for its places.
	turn     chan bool
	call     int
	hasTimer bool
	places   []any
}

func dsimNewTasks() *dsimTasks { return &dsimTasks{back: make(chan bool)} }

func (t *dsimTasks) start(work func()) { t.ready = append(t.ready, work) }

// run goes on until everything waits.
func (t *dsimTasks) run() {
	for {
		if len(t.ready) > 0 {
			next := t.ready[0]
			t.ready = t.ready[1:]
			t.call = 0
			go func() {
				defer func() { t.back <- true }()
				next()
			}()
			<-t.back
			continue
		}
		able := -1
		t.isChecking = true
		for index, each := range t.waiting {
			if each.condition() {
				able = index
				break
			}
		}
		t.isChecking = false
		if able < 0 {
			return
		}
		next := t.waiting[able]
		t.waiting = append(t.waiting[:able:able], t.waiting[able+1:]...)
		next.turn <- true
		<-t.back
	}
}

func (t *dsimTasks) await(condition func() bool, hasTimer bool) {
	if t.isOver {
		dsimRuntime.Goexit()
	}
	if condition() {
		return
	}
	if t.isChecking {
		panic(dsimBlocked{})
	}
	if t.isInstant {
		panic(dsimErrors.New("a constructor can't wait: start what takes time with Go"))
	}
	self := &dsimWaiter{condition: condition, turn: make(chan bool), call: t.call, hasTimer: hasTimer}
	t.waiting = append(t.waiting, self)
	t.back <- true
	for !<-self.turn {
		self.places = dsimPlaces()
		t.back <- true
	}
	t.call = self.call
	if t.isOver {
		dsimRuntime.Goexit()
	}
}

// listStacks describes where each function waits, in the form that the tests receive.
func (t *dsimTasks) listStacks() []any {
	stacks := []any{}
	for _, each := range t.waiting {
		each.turn <- false
		<-t.back
		stacks = append(stacks, map[string]any{"call": each.call, "frames": each.places, "timer": each.hasTimer})
	}
	return stacks
}

// end ends all functions. Anything that they still do has no effect.
func (t *dsimTasks) end() {
	t.isOver = true
	t.ready = nil
	for len(t.waiting) > 0 {
		next := t.waiting[0]
		t.waiting = t.waiting[1:]
		next.turn <- true
		<-t.back
	}
}
