// Package runtime lets a goroutine give up its turn.
package runtime

import "dsim/simulation"

func Gosched() {
	isAwaited := false
	simulation.Start(func() { isAwaited = true })
	simulation.Present.Await(func() bool { return isAwaited }, false)
}
