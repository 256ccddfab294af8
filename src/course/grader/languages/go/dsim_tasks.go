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
}

// dsimBlocked ends the evaluation of a condition that would have to wait, as for a mutex. It doesn't hold yet.
type dsimBlocked struct{}

type dsimWaiter struct {
	condition func() bool
	turn      chan bool
}

func dsimNewTasks() *dsimTasks { return &dsimTasks{back: make(chan bool)} }

func (t *dsimTasks) start(work func()) { t.ready = append(t.ready, work) }

// run goes on until everything waits.
func (t *dsimTasks) run() {
	for {
		if len(t.ready) > 0 {
			next := t.ready[0]
			t.ready = t.ready[1:]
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

func (t *dsimTasks) await(condition func() bool) {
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
	self := &dsimWaiter{condition, make(chan bool)}
	t.waiting = append(t.waiting, self)
	t.back <- true
	<-self.turn
	if t.isOver {
		dsimRuntime.Goexit()
	}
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
