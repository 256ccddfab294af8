//go:build !go1.20

package context

type cancelCauseFunc = func(cause error)
