// Package sync takes the place of the standard one in solutions. Only one goroutine runs at a time, so one that waited
// for a real lock would never give the lock's holder a turn.
package sync

import (
	"dsim/simulation"
	standard "sync"
)

func waitUntil(condition func() bool) {
	if !condition() {
		simulation.Present.Await(condition, false)
	}
}

type (
	Locker = standard.Locker
	Pool   = standard.Pool
)

type WaitGroup struct{ count int }

func (g *WaitGroup) Add(delta int) {
	if g.count += delta; g.count < 0 {
		panic("sync: negative WaitGroup counter")
	}
}

func (g *WaitGroup) Done() { g.Add(-1) }

func (g *WaitGroup) Go(work func()) {
	g.Add(1)
	simulation.Start(func() {
		defer g.Done()
		work()
	})
}

func (g *WaitGroup) Wait() { waitUntil(func() bool { return g.count == 0 }) }

// Cond wakes goroutines in the order in which they began to wait.
type Cond struct {
	L               Locker
	tickets, called int
}

func NewCond(lock Locker) *Cond { return &Cond{L: lock} }

func (c *Cond) Wait() {
	c.tickets++
	ticket := c.tickets
	c.L.Unlock()
	waitUntil(func() bool { return c.called >= ticket })
	c.L.Lock()
}

func (c *Cond) Signal() {
	if c.called < c.tickets {
		c.called++
	}
}

func (c *Cond) Broadcast() { c.called = c.tickets }

type Once struct {
	mutex    Mutex
	hasBegun bool
}

func (o *Once) Do(work func()) {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if !o.hasBegun {
		// The driver abandons a condition that has to wait, and evaluates it again, so there only finished work counts.
		o.hasBegun = !simulation.Present.IsPassive()
		work()
		o.hasBegun = true
	}
}

// OnceFunc repeats a panic of its function at every later call.
func OnceFunc(work func()) func() {
	var once Once
	var thrown any
	hasReturned := false
	return func() {
		once.Do(func() {
			// Panicking here keeps the function's own lines in the first stack trace.
			defer func() {
				if thrown = recover(); thrown != nil {
					panic(thrown)
				}
			}()
			work()
			hasReturned = true
		})
		if !hasReturned {
			panic(thrown)
		}
	}
}

func OnceValue[T any](compute func() T) func() T {
	var value T
	run := OnceFunc(func() { value = compute() })
	return func() T {
		run()
		return value
	}
}

func OnceValues[A, B any](compute func() (A, B)) func() (A, B) {
	var first A
	var second B
	run := OnceFunc(func() { first, second = compute() })
	return func() (A, B) {
		run()
		return first, second
	}
}
