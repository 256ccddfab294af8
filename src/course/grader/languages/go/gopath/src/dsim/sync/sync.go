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

// isExempt says whether the running code ignores locks. The tests look at a node after every event, even while one of
// its goroutines holds a lock and waits for the disk.
func isExempt() bool { return simulation.Present.IsInspecting() }

type (
	Locker = standard.Locker
	Map    = standard.Map
	Pool   = standard.Pool
)

type Mutex struct{ isLocked bool }

func (m *Mutex) Lock() {
	if isExempt() {
		return
	}
	waitUntil(func() bool { return !m.isLocked })
	m.isLocked = true
}

func (m *Mutex) TryLock() bool {
	if m.isLocked && !isExempt() {
		return false
	}
	m.Lock()
	return true
}

func (m *Mutex) Unlock() {
	if isExempt() {
		return
	}
	if !m.isLocked {
		panic("sync: unlock of unlocked mutex")
	}
	m.isLocked = false
}

// RWMutex keeps new readers out while a writer waits, as the standard one does.
type RWMutex struct {
	writer  Mutex
	readers int
}

func (m *RWMutex) Lock() {
	if isExempt() {
		return
	}
	m.writer.Lock()
	// A wait can be abandoned, when it is part of a condition.
	defer func() { m.writer.isLocked = m.readers == 0 }()
	waitUntil(func() bool { return m.readers == 0 })
}

func (m *RWMutex) TryLock() bool { return m.readers == 0 && m.writer.TryLock() }

func (m *RWMutex) Unlock() { m.writer.Unlock() }

func (m *RWMutex) RLock() {
	if isExempt() {
		return
	}
	waitUntil(func() bool { return !m.writer.isLocked })
	m.readers++
}

func (m *RWMutex) TryRLock() bool {
	if m.writer.isLocked && !isExempt() {
		return false
	}
	m.RLock()
	return true
}

func (m *RWMutex) RUnlock() {
	if isExempt() {
		return
	}
	if m.readers == 0 {
		panic("sync: RUnlock of unlocked RWMutex")
	}
	m.readers--
}

func (m *RWMutex) RLocker() Locker { return reader{m} }

type reader struct{ mutex *RWMutex }

func (r reader) Lock() { r.mutex.RLock() }

func (r reader) Unlock() { r.mutex.RUnlock() }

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
		o.hasBegun = true
		work()
	}
}

func OnceFunc(work func()) func() {
	var once Once
	return func() { once.Do(work) }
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
