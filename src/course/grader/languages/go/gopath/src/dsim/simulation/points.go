package simulation

// The hooks that dsim/rewrite puts around shared data, for tests that preempt goroutines. They do nothing in other lives.

import (
	"reflect"
	"unsafe"
)

// Step is one thing that a goroutine does to what others may see.
type Step struct {
	// Kind is in the words of the protocol, and Label is what the learner reads.
	Kind, Label string
	Target      unsafe.Pointer
	// The type of the variable at Target, or nil for a call or a map.
	Type     reflect.Type
	Exposure Exposure
}

// Exposure says what follows a hook, with nothing in between that could synchronize.
type Exposure int

const (
	// Unknown is for a step that may synchronize before it touches its target.
	Unknown Exposure = iota
	Atomic
	Plain
)

// mostCells limits how much of a large array counts as touched.
const mostCells = 1_000

// Cells lists the addresses that a step touches. A struct or an array has one for each of its fields or elements.
func (s Step) Cells() []unsafe.Pointer { return appendCells(nil, s.Target, s.Type) }

func appendCells(cells []unsafe.Pointer, at unsafe.Pointer, kind reflect.Type) []unsafe.Pointer {
	switch {
	case kind == nil:
		return append(cells, at)
	case kind.Size() == 0:
		return cells
	case kind.Kind() == reflect.Struct:
		for index := 0; index < kind.NumField(); index++ {
			cells = appendCells(cells, unsafe.Add(at, kind.Field(index).Offset), kind.Field(index).Type)
		}
		return cells
	case kind.Kind() == reflect.Array:
		for index := 0; index < kind.Len() && len(cells) < mostCells; index++ {
			cells = appendCells(cells, unsafe.Add(at, uintptr(index)*kind.Elem().Size()), kind.Elem())
		}
		return cells
	}
	return append(cells, at)
}

// LacksHooks says that a package could only be compiled without them.
var LacksHooks bool

func (l *Life) Take(step Step) {
	if l.OnStep != nil && !l.IsPassive() {
		l.OnStep(step)
	}
}

// A variable without a size may have its neighbor's address.
func access[T any](kind string, variable *T, label string, exposure Exposure) {
	if Present.OnStep != nil && variable != nil && unsafe.Sizeof(*variable) > 0 {
		Present.Take(Step{kind, label, unsafe.Pointer(variable), reflect.TypeOf(variable).Elem(), exposure})
	}
}

func Load[T any](variable *T, label string) T {
	access("read", variable, label, Plain)
	return *variable
}

// Read leaves the load to the compiler, which puts it after the calls that follow in the same statement.
func Read[T any](variable *T, label string) *T {
	access("read", variable, label, Unknown)
	return variable
}

// Write is the last operand of an assignment, which is evaluated right before the variable changes.
func Write[T any](variable *T, label string) bool {
	access("write", variable, label, Plain)
	return true
}

// Modify splits an operation such as ++ into a read and a write, by undoing what others have written in between.
func Modify[T any](variable *T, label string, exposure Exposure) *T {
	if Present.OnStep != nil && variable != nil {
		access("read", variable, label, exposure)
		seen := *variable
		access("write", variable, label, exposure)
		*variable = seen
	}
	return variable
}

func Map[M any](entries M, kind, label string, exposure Exposure) M {
	if Present.OnStep != nil && !reflect.ValueOf(entries).IsNil() {
		Present.Take(Step{kind, label, reflect.ValueOf(entries).UnsafePointer(), nil, exposure})
	}
	return entries
}

// receiver passes from Receiver to the Call around it.
var receiver unsafe.Pointer

// Receiver notes the pointer whose method is about to be passed to Call.
func Receiver[P any](pointer P) P {
	if Present.OnStep != nil {
		receiver = pointerIn(reflect.ValueOf(pointer))
	}
	return pointer
}

// Call returns a function that takes a step once its arguments have been evaluated. Without a receiver, the step's target
// is the first argument.
func Call[F any](function F, kind, label string, exposure Exposure) F {
	if Present.OnStep == nil {
		return function
	}
	step := Step{kind, label, receiver, nil, exposure}
	receiver = nil
	// A mutex remembers only a few of its callers, and reflection would use them up.
	if plain, ok := any(function).(func()); ok {
		return any(func() { Present.Take(step); plain() }).(F)
	}
	value := reflect.ValueOf(function)
	return reflect.MakeFunc(value.Type(), func(arguments []reflect.Value) []reflect.Value {
		if step.Target == nil && len(arguments) > 0 {
			step.Target = pointerIn(arguments[0])
		}
		Present.Take(step)
		return value.Call(arguments)
	}).Interface().(F)
}

func pointerIn(value reflect.Value) unsafe.Pointer {
	if value.Kind() != reflect.Pointer {
		return nil
	}
	return value.UnsafePointer()
}
