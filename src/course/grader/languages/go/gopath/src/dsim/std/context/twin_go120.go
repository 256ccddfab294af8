//go:build go1.20

package context

import "context"

type cancelCauseFunc = context.CancelCauseFunc
